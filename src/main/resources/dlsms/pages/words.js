/**
 * Provides the UI strings in the user's language. The folder texts/ has the files for each language, and the build
 * checks for missing strings.
 */

import { texts as booking } from './texts/en-booking.js';
import { texts as refusals } from './texts/en-refusals.js';
import { texts as student } from './texts/en-student.js';

/** @typedef {keyof typeof import('./texts/en-all.js').texts} Text */
/** @typedef {Record<string, string | number>} Values */
/** @typedef {{texts: Partial<Record<Text, string>>}} Texts */

/**
 * The UI string loaders by language. Student pages load only their own strings, because phones may be slow.
 * @type {Record<string, () => Promise<Texts>>}
 */
const files = document.documentElement.dataset.texts === 'all'
  ? {
    en: () => import('./texts/en-all.js'),
    de: () => import('./texts/de-all.js'),
    zh: () => import('./texts/zh-all.js'),
  }
  : { de: () => import('./texts/de.js'), zh: () => import('./texts/zh.js') };

/** The native name of each language. */
export const languages = { en: 'English', de: 'Deutsch', zh: '中文' };

const chosen = 'dlsms.language';
const wanted = [localStorage.getItem(chosen) ?? '', ...navigator.languages];

/** The user's locale, such as `en-GB`. The country determines the date format. */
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

/**
 * Replaces each `{name}` placeholder with its value.
 * @param {string} text
 * @param {Values} [values]
 */
export const fillIn = (text, values = {}) => text.replace(/\{(\w+)\}/g, (all, name) => String(values[name] ?? all));

/**
 * Returns the translated text for a key, with its placeholders filled in.
 * @param {Text} text
 * @param {Values} [values]
 */
export function say(text, values = {}) {
  return fillIn(texts[text] ?? text, values);
}

/** Compares names in natural order (floor 2 before floor 10), ignoring case and accents. */
export const byName = new Intl.Collator(locale, { numeric: true, sensitivity: 'base' }).compare;

/**
 * Replacements for the letters that Unicode normalisation does not decompose.
 * @type {Record<string, string>}
 */
const letters = { ß: 'ss', ı: 'i', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', þ: 'th', æ: 'ae', œ: 'oe' };

/**
 * Normalises a string for searching: lower case, without accents.
 * @param {string} text
 */
export const plain = (text) => text.normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f]+/g, '')
  .replace(/[ßıøđðłħþæœ]/g, (letter) => letters[letter]).trim();

const plural = new Intl.PluralRules(locale);

/**
 * Returns the singular or plural message for a count, with `{count}` filled in.
 * @param {Text} one
 * @param {Text} many
 * @param {number} count
 * @param {Values} [values]
 */
export const count = (one, many, count, values = {}) =>
  say(plural.select(count) === 'one' ? one : many, { count, ...values });
