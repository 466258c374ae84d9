/** Loads the UI strings for loans and allocations, and formats places, dates and times. */

import { calendarDay, deadline, time, zoneNow } from '../../times.js';
import { loadTexts, locale } from '../../words.js';

/** @typedef {import('../../words.js').TextOf<'loans'>} Text */

export const tell = await loadTexts('loans');

/**
 * Returns a place's name, such as “Locker 12”.
 * @param {import('dlsms/api').components['schemas']['LoanPlace'] | undefined} place
 */
export const placeName = (place) =>
  place ? tell(`place-${/** @type {'LOCKER'} */ (place.kind)}`, { label: place.label }) : '';

/** @param {{first_day: string, last_day: string}} period */
export const daysOf = (period) => `${calendarDay(period.first_day)} – ${calendarDay(period.last_day)}`;

/**
 * Formats a date and time, including the year.
 * @param {string | undefined} text
 * @param {string} [timeZone] the branch's time zone
 */
export const momentName = (text, timeZone = zoneNow()) =>
  new Date(text ?? 0).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short', timeZone });

/** @param {string | undefined} text @param {string} [timeZone] the branch's time zone */
export const deadlineName = (text, timeZone) => momentName(deadline(time(text), timeZone).toISOString(), timeZone);

/** @param {number} number @param {'hour' | 'day'} unit */
export const amount = (number, unit) => number.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' });
