/** Shows an allocation's announced terms and its history. */

import { html, nothing } from '../lib/lit-html.js';
import { locale } from '../shared/base/words.js';
import { copyableText } from '../shared/ui/copy.js';
import { decidingSource, isFrozenAfter } from './list.js';
import { applicationDeadline, formatNumber, formatDateTime, loanPeriodText, sourceLink, drawText } from './words.js';

/** @typedef {import('./list.js').Allocation} Allocation */

/** @param {string[]} parts */
const formatList = (parts) => new Intl.ListFormat(locale, { style: 'narrow' }).format(parts);

/** @param {Allocation} allocation */
export function announcementSection(allocation) {
  const { terms, time_zone: zone } = allocation;
  const source = (/** @type {import('./list.js').NumberSource} */ each) => html`${sourceLink(each)}
    <small>${formatDateTime(each.time, zone)} ·
      ${drawText(each.count ? 'terms.whole' : 'terms.hex', { count: each.count })}</small>`;
  const weights = terms.weights.map(({ group, weight }) => drawText('terms.weight', { group, weight }));
  /** @type {[import('./words.js').Text, unknown][]} */
  const facts = [
    ['terms.places', formatNumber(allocation.place_count)],
    ['terms.period', loanPeriodText(allocation)],
    ['terms.apply-until', formatDateTime(applicationDeadline(allocation), zone)],
    [
      'terms.who',
      html`${terms.groups.length ? formatList(terms.groups) : drawText('terms.everybody')}
      <small>${drawText(terms.unconfirmed_accounts ? 'terms.all-accounts' : 'terms.confirmed')}</small>`,
    ],
    [
      'terms.weights',
      weights.length
        ? html`${formatList(weights)}<small>${drawText('terms.weights-mean')}</small>`
        : drawText('terms.no-weights'),
    ],
    ['terms.number', source(terms.number)],
    ['terms.substitute', html`${source(terms.substitute)}<small>${drawText('terms.substitute-counts')}</small>`],
    ['terms.answer', formatNumber(terms.answer_hours)],
    ['terms.extension', terms.extension_days ? formatNumber(terms.extension_days) : drawText('terms.no-extension')],
  ];
  return html`
    <section class="card" id="terms" aria-labelledby="terms-title">
      <h2 id="terms-title">${drawText('terms.title')}</h2>
      ${terms.note ? html`<p class="note">${terms.note}</p>` : nothing}
      <dl>${facts.map(([name, value]) => html`<dt>${drawText(name)}</dt><dd>${value}</dd>`)}</dl>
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
export function historySection(allocation) {
  const steps = [
    { at: allocation.create_time, what: drawText('history.announced') },
    ...listSteps(allocation),
    ...numberSteps(allocation),
    ...(allocation.cancel_time ? [{ at: allocation.cancel_time, what: cancellationNote(allocation) }] : []),
  ];
  return html`
    <section class="card" id="history" aria-labelledby="history-title">
      <h2 id="history-title">${drawText('history.title')}</h2>
      <ol class="steps">${steps.map(
        (/** @type {Step} */ { at, what: description, isAhead }) => html`
        <li class=${isAhead ? 'ahead' : ''}><small>${formatDateTime(
          at,
          allocation.time_zone,
        )}</small>${description}</li>`,
      )}</ol>
      ${
        allocation.mismatch_count
          ? html`<p>${drawText('history.mismatches', {
              count: formatNumber(allocation.mismatch_count),
              quantity: allocation.mismatch_count,
            })}</p>`
          : nothing
      }
      <small>${drawText('history.zone', { zone: allocation.time_zone })}</small>
    </section>`;
}

/** @param {Allocation} allocation */
export const cancellationNote = ({ cancel_reason: reason }) =>
  html`${drawText('history.cancelled')} ${reasonNote(reason)}`;

/** @param {string} reason */
export const reasonNote = (reason) =>
  html`<span class="reason">${reason ? drawText('changes.reason', { reason }) : drawText('changes.no-reason')}</span>`;

/** @param {Allocation} allocation @returns {Step[]} */
function listSteps(allocation) {
  const { terms, freeze_time: at, cancel_time: cancelTime, ticket_count: count, list_sha256: hash } = allocation;
  if (!at) {
    return cancelTime
      ? []
      : [{ at: applicationDeadline(allocation), what: drawText('history.will-freeze'), isAhead: true }];
  }
  const lateWarningKey = isFrozenAfter(allocation, terms.substitute)
    ? 'history.frozen-too-late'
    : 'history.frozen-late';
  const description = html`${drawText('history.frozen', {
    count: formatNumber(count),
    quantity: count,
  })}${copyableText(hash, 'sha256')}
    ${isFrozenAfter(allocation, terms.number) ? html`<p class="warning">${drawText(lateWarningKey)}</p>` : nothing}`;
  return [{ at, what: description }];
}

/** @param {Allocation} allocation @returns {Step[]} */
function numberSteps(allocation) {
  const { terms, substituted, draw_time: drawTime } = allocation;
  const source = decidingSource(allocation);
  const substitutionSteps =
    substituted && !isFrozenAfter(allocation, terms.number)
      ? [
          {
            at: terms.substitute.time,
            what: html`${drawText('history.substituted')} ${sourceLink(terms.number)}`,
          },
        ]
      : [];
  if (drawTime) {
    const description = html`${drawText('history.drawn')} ${sourceLink(source)}${copyableText(
      allocation.number,
      'number',
    )}`;
    return [...substitutionSteps, { at: drawTime, what: description }];
  }
  if (!['OPEN', 'FROZEN', 'AWAITS_NUMBER'].includes(allocation.stage) || isFrozenAfter(allocation, source)) {
    return substitutionSteps;
  }
  const isAhead = allocation.stage !== 'AWAITS_NUMBER';
  const description = html`${drawText(isAhead ? 'history.will-come' : 'history.awaited')} ${sourceLink(source)}`;
  const fallback = { at: terms.substitute.time, what: drawText('history.will-substitute'), isAhead: true };
  return [
    ...substitutionSteps,
    { at: source.time, what: description, isAhead },
    ...(isAhead || substituted ? [] : [fallback]),
  ];
}
