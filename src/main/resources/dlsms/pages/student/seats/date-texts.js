/** The texts of the calendar and the series sheet. */

import { loadGroupSection } from '../../shared/base/language.js';
import { toInstant } from '../../shared/base/times.js';
import { translatorOf } from '../../shared/base/words.js';

/** @type {import('../../shared/base/words.js').Translator<'dates'>} */
export const datesText = translatorOf(await loadGroupSection('dates'));

/** Returns a moment that lies on a local date, for formatting. @param {string} date */
export const noonOf = (date) => toInstant(date, '12:00');
