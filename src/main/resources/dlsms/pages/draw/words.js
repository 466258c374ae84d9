/** UI strings, number formats and time formats for the public draw page. */

import { html } from '../lib/lit-html.js';
import { formatDate, shownDeadline, parseTime } from '../shared/base/times.js';
import { loadTexts, locale } from '../shared/base/words.js';

/** @typedef {import('../shared/base/words.js').TextOf<'draw'>} Text */

export const drawText = await loadTexts('draw');

export const formatNumber = new Intl.NumberFormat(locale).format;

/**
 * Formats a date and time, including the year.
 * @param {string | undefined} at
 * @param {string} zone
 */
export const formatDateTime = (at, zone) =>
  parseTime(at).toLocaleString(locale, { timeZone: zone || undefined, dateStyle: 'medium', timeStyle: 'short' });

/** Returns the application deadline as it is displayed. @param {import('./list.js').Allocation} allocation */
export const applicationDeadline = ({ terms, time_zone: zone }) =>
  shownDeadline(parseTime(terms.apply_until_time), zone || undefined).toISOString();

/** @param {import('./list.js').Allocation} allocation */
export const loanPeriodText = ({ terms }) => `${formatDate(terms.first_day)} – ${formatDate(terms.last_day)}`;

/** @param {import('./list.js').Allocation} allocation */
export const stageText = ({ stage }) => drawText(/** @type {Text} */ (`stage.${stage}`));

/**
 * Renders a link to the site that publishes the public number.
 * @param {import('./list.js').NumberSource} source
 */
export const sourceLink = ({ name, url }) =>
  /^https:\/\//i.test(url)
    ? html`<a href=${url} rel="noopener noreferrer" target="_blank">${name}</a> (${url.split('/')[2]})`
    : name;
