/** Formats lists of dates, such as `2026-12-24`. */

import { formatShortDay, toInstant } from '../../shared/base/times.js';
import { daysAfter } from '../../shared/domain/slots.js';

/** The most days that one form changes. */
export const periodDaysMax = 366;

/** @param {string} first @param {string} last */
export function datesBetween(first, last) {
  const dates = [];
  for (let date = first; date <= last; date = daysAfter(date, 1)) {
    dates.push(date);
  }
  return dates;
}

/** Formats consecutive dates as periods, such as “Mon 18 Jan – Fri 22 Jan, Mon 25 Jan”. @param {string[]} dates */
export function formatDates(dates) {
  const firstDates = dates.filter((date, at) => dates[at - 1] !== daysAfter(date, -1));
  const lastDates = dates.filter((date, at) => dates[at + 1] !== daysAfter(date, 1));
  const format = (/** @type {string} */ date) => formatShortDay(toInstant(date, '12:00'));
  return firstDates.map((first, at) => [...new Set([first, lastDates[at]])].map(format).join(' – ')).join(', ');
}
