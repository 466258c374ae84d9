/** Calculates and formats lists of dates, such as `2026-12-24`. */

import { dayMillis, formatShortDay, toInstant } from '../../shared/base/times.js';

/** @param {string} date @param {number} days */
export const addDays = (date, days) => new Date(Date.parse(date) + days * dayMillis).toISOString().slice(0, 10);

/** Formats consecutive dates as periods, such as “Mon 18 Jan – Fri 22 Jan, Mon 25 Jan”. @param {string[]} dates */
export function formatDates(dates) {
  const firstDates = dates.filter((date, at) => dates[at - 1] !== addDays(date, -1));
  const lastDates = dates.filter((date, at) => dates[at + 1] !== addDays(date, 1));
  const format = (/** @type {string} */ date) => formatShortDay(toInstant(date, '12:00'));
  return firstDates.map((first, at) => [...new Set([first, lastDates[at]])].map(format).join(' – ')).join(', ');
}
