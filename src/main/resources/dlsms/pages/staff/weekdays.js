/** The weekdays as API constants, and the localised names of weekdays and times of day. */

import { locale } from '../words.js';

export { weekdays } from '../times.js';

/**
 * Returns the localised name of a weekday. The reference date, 21 December 2026, is a Monday.
 * @param {number} at 0 for Monday
 * @param {'long' | 'short'} [length]
 */
export const weekdayName = (at, length = 'long') =>
  new Date(Date.UTC(2026, 11, 21 + at)).toLocaleDateString(locale, { weekday: length, timeZone: 'UTC' });

/** @param {string} time such as `08:30` or `24:00` */
export const formatTimeOfDay = (time) =>
  new Date(`2026-12-21T${time.padStart(5, '0')}Z`).toLocaleTimeString(locale, {
    hour: 'numeric',
    minute: '2-digit',
    timeZone: 'UTC',
  });
