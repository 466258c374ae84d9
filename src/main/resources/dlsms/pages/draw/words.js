/** UI strings, number formats and time formats for the public draw page. */

import { html } from '../lib/lit-html.js';
import { calendarDay, time } from '../times.js';
import { language, locale } from '../words.js';

/** @typedef {keyof typeof import('../texts/en-draw.js').texts} Text */

/** @type {{texts: Record<Text, string>}} */
const { texts } = await import(`../texts/${language}-draw.js`);

/** @param {Text} text @param {import('../words.js').Values} [values] */
export const tell = (text, values = {}) =>
  texts[text].replace(/\{(\w+)\}/g, (all, name) => String(values[name] ?? all));

export const figure = new Intl.NumberFormat(locale).format;

/**
 * Formats a date and time, including the year.
 * @param {string | undefined} at
 * @param {string} zone
 */
export const moment = (at, zone) =>
  time(at).toLocaleString(locale, { timeZone: zone || undefined, dateStyle: 'medium', timeStyle: 'short' });

/** @param {import('./list.js').Allocation} allocation */
export const periodOf = ({ terms }) => `${calendarDay(terms.first_day)} – ${calendarDay(terms.last_day)}`;

/** @param {import('./list.js').Allocation} allocation */
export const stageOf = ({ stage }) => tell(/** @type {Text} */ (`stage.${stage}`));

/**
 * Renders a link to the site that publishes the public number.
 * @param {import('./list.js').NumberSource} source
 */
export const sourceLink = ({ name, url }) => (/^https:\/\//i.test(url)
  ? html`<a href=${url} rel="noopener noreferrer" target="_blank">${name}</a> (${url.split('/')[2]})` : name);
