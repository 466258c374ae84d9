/** The weekdays as API constants and as localised names. */

import { locale } from '../words.js';

export const weekdays = /** @type {const} */ (
  ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY', 'SUNDAY']);

/**
 * Returns the localised name of a weekday. The reference date, 21 December 2026, is a Monday.
 * @param {number} at 0 for Monday
 * @param {'long' | 'short'} [how]
 */
export const weekdayName = (at, how = 'long') =>
  new Date(Date.UTC(2026, 11, 21 + at)).toLocaleDateString(locale, { weekday: how, timeZone: 'UTC' });
