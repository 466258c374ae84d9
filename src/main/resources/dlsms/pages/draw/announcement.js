/** Shows an allocation's announced terms and its history. */

import { html, nothing } from '../lib/lit-html.js';
import { copyable } from '../copy.js';
import { locale } from '../words.js';
import { decidingSource, isFrozenAfter } from './list.js';
import { applyBy, figure, moment, periodOf, sourceLink, tell } from './words.js';

/** @typedef {import('./list.js').Allocation} Allocation */

/** @param {string[]} parts */
const joined = (parts) => new Intl.ListFormat(locale, { style: 'narrow' }).format(parts);

/** @param {Allocation} allocation */
export function announcement(allocation) {
  const { terms, time_zone: zone } = allocation;
  const source = (/** @type {import('./list.js').NumberSource} */ each) => html`${sourceLink(each)}
    <small>${moment(each.time, zone)} ·
      ${tell(each.count ? 'terms.whole' : 'terms.hex', { count: each.count })}</small>`;
  const weights = terms.weights.map(({ group, weight }) => tell('terms.weight', { group, weight }));
  /** @type {[import('./words.js').Text, unknown][]} */
  const facts = [
    ['terms.places', figure(allocation.place_count)],
    ['terms.period', periodOf(allocation)],
    ['terms.apply-until', moment(applyBy(allocation), zone)],
    [
      'terms.who',
      html`${terms.groups.length ? joined(terms.groups) : tell('terms.everybody')}
      <small>${tell(terms.unconfirmed_accounts ? 'terms.all-accounts' : 'terms.confirmed')}</small>`,
    ],
    [
      'terms.weights',
      weights.length ? html`${joined(weights)}<small>${tell('terms.weights-mean')}</small>` : tell('terms.no-weights'),
    ],
    ['terms.number', source(terms.number)],
    ['terms.substitute', html`${source(terms.substitute)}<small>${tell('terms.substitute-counts')}</small>`],
    ['terms.answer', figure(terms.answer_hours)],
    ['terms.extension', terms.extension_days ? figure(terms.extension_days) : tell('terms.no-extension')],
  ];
  return html`
    <section class="card" id="terms" aria-labelledby="terms-title">
      <h2 id="terms-title">${tell('terms.title')}</h2>
      ${terms.note ? html`<p class="note">${terms.note}</p>` : nothing}
      <dl>${facts.map(([name, value]) => html`<dt>${tell(name)}</dt><dd>${value}</dd>`)}</dl>
    </section>`;
}

/**
 * A past or upcoming event in an allocation's history.
 * @typedef {object} Step
 * @property {string | undefined} at
 * @property {unknown} what
 * @property {boolean} [isAhead]
 */

/** @param {Allocation} allocation */
export function history(allocation) {
  const steps = [
    { at: allocation.create_time, what: tell('history.announced') },
    ...listSteps(allocation),
    ...numberSteps(allocation),
    ...(allocation.cancel_time ? [{ at: allocation.cancel_time, what: cancellation(allocation) }] : []),
  ];
  return html`
    <section class="card" id="history" aria-labelledby="history-title">
      <h2 id="history-title">${tell('history.title')}</h2>
      <ol class="steps">${steps.map(
        (/** @type {Step} */ { at, what, isAhead }) => html`
        <li class=${isAhead ? 'ahead' : ''}><small>${moment(at, allocation.time_zone)}</small>${what}</li>`,
      )}</ol>
      ${
        allocation.mismatch_count
          ? html`<p>${tell('history.mismatches', {
              count: figure(allocation.mismatch_count),
              quantity: allocation.mismatch_count,
            })}</p>`
          : nothing
      }
      <small>${tell('history.zone', { zone: allocation.time_zone })}</small>
    </section>`;
}

/** @param {Allocation} allocation */
export const cancellation = ({ cancel_reason: reason }) => html`${tell('history.cancelled')} ${reasonOf(reason)}`;

/** @param {string} reason */
export const reasonOf = (reason) =>
  html`<span class="reason">${reason ? tell('changes.reason', { reason }) : tell('changes.no-reason')}</span>`;

/** @param {Allocation} allocation @returns {Step[]} */
function listSteps(allocation) {
  const { terms, freeze_time: at, cancel_time: cancelled, ticket_count: count, list_sha256: hash } = allocation;
  if (!at) {
    return cancelled ? [] : [{ at: applyBy(allocation), what: tell('history.will-freeze'), isAhead: true }];
  }
  const late = isFrozenAfter(allocation, terms.substitute) ? 'history.frozen-too-late' : 'history.frozen-late';
  const what = html`${tell('history.frozen', { count: figure(count), quantity: count })}${copyable(hash, 'sha256')}
    ${isFrozenAfter(allocation, terms.number) ? html`<p class="warning">${tell(late)}</p>` : nothing}`;
  return [{ at, what }];
}

/** @param {Allocation} allocation @returns {Step[]} */
function numberSteps(allocation) {
  const { terms, substituted, draw_time: drawn } = allocation;
  const source = decidingSource(allocation);
  const missed =
    substituted && !isFrozenAfter(allocation, terms.number)
      ? [
          {
            at: terms.substitute.time,
            what: html`${tell('history.substituted')} ${sourceLink(terms.number)}`,
          },
        ]
      : [];
  if (drawn) {
    const what = html`${tell('history.drawn')} ${sourceLink(source)}${copyable(allocation.number, 'number')}`;
    return [...missed, { at: drawn, what }];
  }
  if (!['OPEN', 'FROZEN', 'AWAITS_NUMBER'].includes(allocation.stage) || isFrozenAfter(allocation, source)) {
    return missed;
  }
  const isAhead = allocation.stage !== 'AWAITS_NUMBER';
  const what = html`${tell(isAhead ? 'history.will-come' : 'history.awaited')} ${sourceLink(source)}`;
  const fallback = { at: terms.substitute.time, what: tell('history.will-substitute'), isAhead: true };
  return [...missed, { at: source.time, what, isAhead }, ...(isAhead || substituted ? [] : [fallback])];
}
