/**
 * The texts of the pages in the reader's language. The folder texts/ has files for each language, and the checks find
 * missing texts.
 */

import { texts as booking } from './texts/en-booking.js';
import { texts as refusals } from './texts/en-refusals.js';
import { texts as student } from './texts/en-student.js';

/** @typedef {keyof typeof import('./texts/en-all.js').texts} Text */
/** @typedef {Record<string, string | number>} Values */
/** @typedef {{texts: Partial<Record<Text, string>>}} Texts */

/**
 * Pages for students load only their own texts, because phones may be slow.
 *
 * @type {Record<string, () => Promise<Texts>>}
 */
const files = document.documentElement.dataset.texts === 'all'
  ? {
    en: () => import('./texts/en-all.js'),
    de: () => import('./texts/de-all.js'),
    zh: () => import('./texts/zh-all.js'),
  }
  : { de: () => import('./texts/de.js'), zh: () => import('./texts/zh.js') };

/** The name of each language in that language. */
export const languages = { en: 'English', de: 'Deutsch', zh: '中文' };

const chosen = 'dlsms.language';
const wanted = [localStorage.getItem(chosen) ?? '', ...navigator.languages];

/** The reader's locale, such as `en-GB`. The country decides how dates are written. */
export const locale = wanted.find((each) => each.slice(0, 2) in languages) ?? 'en';

export const language = locale.slice(0, 2);

/** @type {Partial<Record<Text, string>>} */
const texts = language in files ? (await files[language]()).texts : { ...student, ...booking, ...refusals };
document.documentElement.lang = locale;

/** @param {keyof typeof languages} next */
export function speak(next) {
  localStorage.setItem(chosen, next);
  location.reload();
}

/** Replaces the names in braces by their values. @param {string} text @param {Values} [values] */
export const fillIn = (text, values = {}) => text.replace(/\{(\w+)\}/g, (all, name) => String(values[name] ?? all));

/**
 * Returns a text in which the names in braces are replaced by their values.
 *
 * @param {Text} text
 * @param {Values} [values]
 */
export function say(text, values = {}) {
  return fillIn(texts[text] ?? text, values);
}

/** Compares names: floor 2 comes before floor 10, and case and accents don't matter. */
export const byName = new Intl.Collator(locale, { numeric: true, sensitivity: 'base' }).compare;

/** Letters that Unicode does not decompose. @type {Record<string, string>} */
const letters = { ß: 'ss', ı: 'i', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', þ: 'th', æ: 'ae', œ: 'oe' };

/** The form in which texts are compared for searching: lower case, without accents. @param {string} text */
export const plain = (text) => text.normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f]+/g, '')
  .replace(/[ßıøđðłħþæœ]/g, (letter) => letters[letter]).trim();

const plural = new Intl.PluralRules(locale);

/**
 * Returns the text for a number of things, in the singular or plural. The number is the value `count`.
 *
 * @param {Text} one
 * @param {Text} many
 * @param {number} count
 * @param {Values} [values]
 */
export const count = (one, many, count, values = {}) =>
  say(plural.select(count) === 'one' ? one : many, { count, ...values });
