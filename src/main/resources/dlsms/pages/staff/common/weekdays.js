/** The weekdays as API constants, and their localised names. */

import { locale } from '../../shared/base/words.js';

export { weekdays } from '../../shared/base/times.js';

/**
 * Returns the localised name of a weekday. The reference date, 21 December 2026, is a Monday.
 * @param {number} at 0 for Monday
 * @param {'long' | 'short'} [length]
 */
export const weekdayName = (at, length = 'long') =>
  new Date(Date.UTC(2026, 11, 21 + at)).toLocaleDateString(locale, { weekday: length, timeZone: 'UTC' });
