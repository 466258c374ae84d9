/** Provides the texts in the user's language. See docs/contributing/translating.md. */

import { loadSection, pageSections, preferredLanguages } from './language.js';

export { switchLanguage } from './language.js';

/** @typedef {typeof import('../../../languages/en.json')} English */
/**
 * A key without its plural suffix.
 * @template Key
 * @typedef {Key extends `${infer Stem}_${'one' | 'other'}` ? Stem : Key} Stem
 */
/**
 * The keys of a section.
 * @template {keyof English} Name
 * @typedef {Stem<keyof English[Name]>} TextOf
 */
/** @typedef {TextOf<'student'> | TextOf<'refusals'> | TextOf<'hall'> | TextOf<'staff'>} Text */
/** @typedef {Record<string, string | number>} Values */

const sections = await pageSections;

export const { language, languages } = sections[0];

/**
 * The page's texts by key, with unfilled placeholders.
 * @type {Record<string, string>}
 */
export const texts = Object.assign({}, ...sections.map((each) => each.texts));

/** The locale for dates and numbers: the language as it is used in the browser's region, such as `en-GB`. */
export const locale = regionalLocale() ?? sections[0].formats;

Object.assign(document.documentElement, { lang: language, dir: sections[0].direction });

function regionalLocale() {
  try {
    const region =
      new Intl.Locale(preferredLanguages[0]).region ?? new Intl.Locale(navigator.language).maximize().region;
    const regionalTag = `${new Intl.Locale(language, { region })}`;
    return new Intl.DateTimeFormat(regionalTag).resolvedOptions().locale === regionalTag ? regionalTag : undefined;
  } catch {
    return undefined; // some browsers report a system locale that is not a language tag
  }
}

const englishPlurals = sections.flatMap((each) => each.englishPlurals);
const pluralRules = new Intl.PluralRules(language);
const englishPluralRules = new Intl.PluralRules('en');

/**
 * Keeps a right-to-left sentence from reordering the parts of a value, such as the ticket 42-AB.
 * @param {string | number} value
 */
const isolateBidi = (value) => (sections[0].direction === 'rtl' ? `\u2068${value}\u2069` : `${value}`);

/** The language's words for a seat and a room. */
const nouns = ['seats.seat', 'staff.seat-named', 'kiosk-seat']
  .flatMap((key) => [key, `${key}_room`])
  .filter((key) => texts[key])
  .map((key) => texts[key].split(' {{')[0].toLowerCase());

/**
 * Omits "Seat" or "Room" before a label that already contains such a word, to avoid “Room Study Room 2”.
 * @param {string} text
 * @param {string} label
 */
const withoutRepeatedNoun = (text, label) =>
  text.replace(/(\S+) (?=\{\{(?:seat|label)\}\})/g, (match, word) =>
    nouns.includes(word.toLowerCase()) && nouns.some((noun) => label.toLowerCase().includes(noun)) ? '' : match,
  );

/** The placeholders whose digits are grouped. Other numbers may be ids or years. */
const quantityNames = /^(count|all|used|free|added|changed|unchanged|hours)$/;

/** @param {Record<string, string>} sectionTexts @param {string} key @param {Values} values */
function translate(sectionTexts, key, values, untranslatedKeys = englishPlurals) {
  const plural = untranslatedKeys.includes(key) ? englishPluralRules : pluralRules;
  const text =
    sectionTexts[`${key}_${values.context}`]
    ?? sectionTexts[`${key}_${plural.select(Number(values.quantity ?? values.count))}`]
    ?? sectionTexts[`${key}_other`]
    ?? sectionTexts[key]
    ?? key;
  const label = values.seat ?? values.label;
  return (label ? withoutRepeatedNoun(text, `${label}`) : text).replace(/\{\{(\w+)\}\}/g, (match, name) =>
    isolateBidi((quantityNames.test(name) ? values[name]?.toLocaleString(locale) : values[name]) ?? match),
  );
}

/**
 * Returns the translated text with its placeholders filled in. `values.count` selects the plural form; if it is a
 * formatted string, pass the number as `values.quantity`. `values.context` selects a variant if there is one: 'room'
 * selects the text whose key ends in `_room`.
 * @param {Text} text
 * @param {Values} [values]
 */
export const say = (text, values = {}) => translate(texts, text, values);

/** @param {Text} text @param {number} count @param {Values} [values] */
export const sayCount = (text, count, values = {}) => say(text, { count, ...values });

/**
 * The equivalent of {@link say} for another section.
 * @template {keyof English} Name
 * @typedef {(text: TextOf<Name>, values?: Values) => string} Translator
 */

/** @param {import('./language.js').Section} section @returns {(text: unknown, values?: Values) => string} */
export const translatorOf =
  (section) =>
  (text, values = {}) =>
    translate(section.texts, String(text), values, section.englishPlurals);

/**
 * @template {keyof English} Name
 * @param {Name} name
 * @returns {Promise<Translator<Name>>}
 */
export const loadTexts = async (name) => translatorOf(await loadSection(name));

/**
 * Returns a name or text in the user's language or its base language, if there is one.
 * @param {Record<string, string>} [names]
 * @returns {string | undefined}
 */
export const localName = (names, tag = language) =>
  tag ? (names?.[tag] ?? localName(names, tag.replace(/-?[^-]+$/, ''))) : undefined;

/** Returns a language's name. Accounts store the tag in lower case. */
export const languageName = (tag = '') =>
  Object.entries(languages).find(([each]) => each.toLowerCase() === tag.toLowerCase())?.[1] ?? tag;

/** Compares names in natural order (floor 2 before floor 10), ignoring case and accents. */
export const byName = new Intl.Collator(locale, { numeric: true, sensitivity: 'base' }).compare;

/**
 * Replacements for the letters that Unicode normalisation does not decompose.
 * @type {Record<string, string>}
 */
const letterReplacements = { ß: 'ss', ı: 'i', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', þ: 'th', æ: 'ae', œ: 'oe' };

/**
 * Normalises a string for searching: lower case, without accents, with straight apostrophes.
 * @param {string} text
 */
export const toSearchText = (text) =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]+/g, '')
    .replace(/[‘’ʻʼ]/g, "'")
    .replace(/[ßıøđðłħþæœ]/g, (letter) => letterReplacements[letter])
    .trim();

/**
 * Returns a key for comparing names as the server does. It ignores case, extra spaces and invisible characters, but not
 * accents.
 * @param {string} name
 */
export const comparisonKey = (name) =>
  name
    .normalize('NFKC')
    .replace(/(?![\t-\r])[\p{Cf}\p{Cc}]|[\ufe00-\ufe0f]|\u034f/gu, '')
    .replace(/\s+/g, ' ')
    .trim()
    .toUpperCase()
    .normalize('NFKC');
