/** Requests the texts in the user's language. */

import { readStored } from './storage.js';

/**
 * A section of a language file. The server chooses the language and fills gaps with English.
 * @typedef {object} Section
 * @property {string} language the language's tag, such as `de` or `pt-BR`
 * @property {string} direction `ltr` or `rtl`
 * @property {string} formats the locale for dates and numbers if the language is not used in the browser's region
 * @property {Record<string, string>} languages the native names of all languages, by tag
 * @property {string[]} englishPlurals the keys of untranslated texts, which need the English plural rules
 * @property {Record<string, string>} texts
 */

const storageKey = 'dlsms.language';

/** Unlike the device's choice, the account's language is discarded with the session. */
const accountStorageKey = 'dlsms.account-language';

/** A website that embeds a page chooses its language in the address. */
const deviceLanguage = new URLSearchParams(location.search).get('lang') || readStored('localStorage', storageKey);
const chosenLanguage = deviceLanguage || readStored('localStorage', accountStorageKey);
const preferredLanguagesMax = 10;

/** The language that is chosen in the address or on this device, followed by the browser's languages. */
export const preferredLanguages = [chosenLanguage ?? '', ...navigator.languages, 'en']
  .filter((tag) => /^[a-z]{2,3}(-[a-z0-9]{2,8}){0,3}$/i.test(tag))
  .slice(0, preferredLanguagesMax);

const linkedTextsAddress = document.getElementById('texts')?.getAttribute('href');
const languageOverride = preferredLanguages.find(
  (tag) => tag === chosenLanguage && tag !== document.documentElement.lang,
);

/**
 * The URL of the page's texts. The link in the HTML requests the browser's language. If the user has chosen another
 * language, that language is added to the URL and takes precedence.
 */
export const textsAddress = languageOverride
  ? linkedTextsAddress?.replace(/[^/]+$/, `${languageOverride},$&`)
  : linkedTextsAddress;

/**
 * The page's texts. If the chosen language fails to load, the browser's language is used. This happens when the user
 * switches language while offline.
 */
const texts = textsAddress && import(textsAddress).catch(() => import(linkedTextsAddress ?? ''));

/**
 * Loads a section of the texts. It is requested separately if the page's texts lack it.
 * @param {string} name @returns {Promise<Section>}
 */
export const loadSection = async (name) => (texts && (await texts).default[name]) || importSection(name);

/**
 * Loads a section that is a group of its own. Its address names the release, so during an upgrade a proxy finds a node
 * that has it.
 * @param {string} name @returns {Promise<Section>}
 */
export const loadGroupSection = async (name) =>
  (await import(`${textsAddress}`.replace(/[^/]+(?=\/[^/]+$)/, name))).default[name];

/** Browsers remember a failed import, so a retry needs another URL. */
let retryQuery = '';

/** @param {string} name */
const importSection = (name) =>
  import(`/texts/${preferredLanguages}/${name}.js${retryQuery}`).then(
    (module) => module.default,
    (error) => {
      retryQuery = `?${Date.now()}`;
      throw error;
    },
  );

/** The sections that every page needs, and those that the page names in `data-texts`. */
export const pageSections = Promise.all(
  ['student', 'refusals', ...(document.documentElement.dataset.texts?.split(' ') ?? [])].map(loadSection),
);

/**
 * Reloads the page in the account's language, unless one is chosen on this device. Never resolves if it reloads.
 * @param {string} accountTag may be empty, or name a region or a language that the pages lack
 */
export async function useAccountLanguage(accountTag) {
  const [{ language, languages }] = await pageSections;
  const tag = [accountTag, accountTag.split('-')[0]].find((each) => each in languages);
  if (tag && !deviceLanguage && tag !== language && tag !== chosenLanguage) {
    localStorage.setItem(accountStorageKey, tag);
    await new Promise(() => location.reload());
  }
}

/** @param {string} tag */
export function switchLanguage(tag) {
  localStorage.setItem(storageKey, tag);
  history.replaceState(history.state, '', location.href.replace(/([?&])lang=[^&#]*&?/, '$1'));
  location.reload();
}
