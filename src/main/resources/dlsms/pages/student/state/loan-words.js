/** Loads the UI strings for loans and allocations, and formats places, dates and times. */

import { Problem } from '../../shared/api/api.js';
import { formatDate, shownDeadline, parseTime, currentZone } from '../../shared/base/times.js';
import { loadTexts, locale } from '../../shared/base/words.js';

/** @typedef {import('../../shared/base/words.js').TextOf<'loans'>} Text */

/**
 * Available once the user's loans have been read. Most visits never need these texts.
 * @type {(text: Text, values?: import('../../shared/base/words.js').Values) => string}
 */
export let loanText = () => '';

export async function loadLoanTexts() {
  loanText = await loadTexts('loans').catch(() => Promise.reject(new Problem(0, {})));
}

/**
 * Returns a place's name, such as “Locker 12”.
 * @param {import('dlsms/api').components['schemas']['LoanPlace'] | undefined} place
 */
export const placeName = (place) =>
  place ? loanText(`place-${/** @type {'LOCKER'} */ (place.kind)}`, { label: place.label }) : '';

/** @param {{first_day: string, last_day: string}} period */
export const formatTerm = (period) => `${formatDate(period.first_day)} – ${formatDate(period.last_day)}`;

/**
 * Formats a date and time, including the year.
 * @param {string | undefined} text
 * @param {string} [timeZone] the branch's time zone
 */
export const formatDateTime = (text, timeZone = currentZone()) =>
  new Date(text ?? 0).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short', timeZone });

/** @param {string | undefined} text @param {string} [timeZone] the branch's time zone */
export const formatLoanDeadline = (text, timeZone) =>
  formatDateTime(shownDeadline(parseTime(text), timeZone).toISOString(), timeZone);

/** @param {number} number @param {'hour' | 'day'} unit */
export const formatAmount = (number, unit) =>
  number.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' });
