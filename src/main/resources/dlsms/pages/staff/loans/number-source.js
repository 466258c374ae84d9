/** Lets staff choose the source of a public number: a drand round, which the page computes, or a lottery draw. */

import { html, nothing } from '../../lib/lit-html.js';
import { isoDate, toInstant, isoTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { field, select } from '../common/components.js';
import { formatDateTime, numberField } from './loan-parts.js';

/** @typedef {import('../common/desk.js').Schemas['NumberSource']} Source */

/**
 * The League of Entropy's "default" chain, as described at https://drand.love/developer/http-api/. Round 1 is at the
 * genesis time. The response for a round has the field `randomness`. Neither the pages nor the nodes ever call drand.
 */
const drand = {
  rounds: 'https://api.drand.sh/8990e7a9aaed2ffed73dbd7092123d6f289930540d7651336225dc172e51b2ce/public/',
  genesisMillis: 1_595_431_050_000,
  periodMillis: 30_000,
};

/**
 * The API's minimum and maximum count of lottery numbers.
 * @type {[number, number]}
 */
const lotteryCountRange = [5, 20];

/**
 * Returns the first drand round at or after the given time.
 * @param {Date} earliest
 * @returns {Source}
 */
function drandRound(earliest) {
  const periods = Math.ceil((earliest.getTime() - drand.genesisMillis) / drand.periodMillis);
  const time = new Date(drand.genesisMillis + periods * drand.periodMillis).toISOString();
  return { name: `drand #${periods + 1}`, url: drand.rounds + (periods + 1), time, count: 0 };
}

/**
 * Whether the pasted text is a drand response for a round other than the announced round.
 * @param {Source} source
 */
export function isOtherRound(source, /** @type {string} */ pastedText) {
  const round = pastedText.match(/"round"\s*:\s*(\d+)/)?.[1];
  return Boolean(round) && source.url.startsWith(drand.rounds) && source.url !== drand.rounds + round;
}

/**
 * Parses the value of a `datetime-local` field.
 * @param {string | undefined} text
 */
export const parseDateTime = (text = '') =>
  /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(text) ? toInstant(text.slice(0, 10), text.slice(11, 16)) : undefined;

/** @param {string} label @param {string} name @param {Date | undefined} suggestedTime */
export const dateTimeField = (label, name, suggestedTime) =>
  field(label, name, suggestedTime ? `${isoDate(suggestedTime)}T${isoTime(suggestedTime)}` : '', {
    type: 'datetime-local',
    isNeeded: true,
  });

/**
 * Returns the number source that the form describes.
 * @param {string} name the prefix of the source's field names
 * @param {Record<string, string>} values
 * @param {Date} time
 * @returns {Source}
 */
export const parseSource = (name, values, time) =>
  values[`${name}-from`] === 'lottery'
    ? {
        name: values[`${name}-name`],
        url: values[`${name}-url`],
        time: time.toISOString(),
        count: Number(values[`${name}-count`]),
      }
    : drandRound(time);

/**
 * @param {string} name
 * @param {Record<string, string>} values
 * @param {Date | undefined} suggestedTime the default value of the time field
 */
export function sourceFields(name, values, suggestedTime) {
  const time = parseDateTime(values[`${name}-time`]);
  const choices = [
    { id: 'drand', text: say('lending.from-drand') },
    { id: 'lottery', text: say('lending.from-lottery') },
  ];
  return html`
    <div class="pair">${select(say('lending.source'), `${name}-from`, choices)}
      ${dateTimeField(say('lending.number-time'), `${name}-time`, suggestedTime)}</div>
    ${
      values[`${name}-from`] === 'lottery'
        ? lotteryFields(name)
        : time
          ? html`
      <p class="small" data-round=${name}>${say('lending.drand-round', { name: drandRound(time).name })}</p>`
          : nothing
    }`;
}

/** @param {string} name */
const lotteryFields = (name) => html`
  <p class="small">${say('lending.lottery-how')}</p>
  ${field(say('lending.lottery-name'), `${name}-name`, '', { isNeeded: true, max: 120 })}
  <div class="pair">
    <label class="field">${say('lending.lottery-url')}
      <input name="${name}-url" type="url" required pattern="https://.+" placeholder="https://"></label>
    ${numberField(say('lending.lottery-count'), `${name}-count`, 6, lotteryCountRange)}</div>`;

/** @param {Source} source */
export const sourceLink = (source) => html`
  <a href=${source.url} target="_blank" rel="noopener noreferrer">${source.name}</a>`;

/** @param {Source} source */
export const sourceFact = (source) =>
  html`${sourceLink(source)} · ${formatDateTime(source.time)}${
    source.count ? ` · ${say('lending.numbers', { count: source.count })}` : ''
  }`;
