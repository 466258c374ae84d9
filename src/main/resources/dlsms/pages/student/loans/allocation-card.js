/** An allocation's card: its terms, the user's ticket status and the available actions. */

import { html, nothing } from '../../lib/lit-html.js';
import { copyable } from '../../copy.js';
import { libraryNow } from '../../times.js';
import { locale } from '../../words.js';
import { confirmingButton, send } from './loan-actions.js';
import { isForMyGroup } from './loan-hints.js';
import { choosePreferences } from './loan-wishes.js';
import { amount, daysOf, deadlineName, formatDateTime, placeName, loanText } from './loan-words.js';
import { locationText } from '../page.js';

/** @typedef {import('./loan-data.js').Allocation} Allocation */
/** @typedef {import('./loan-data.js').Application} Application */
/** @typedef {[import('./loan-words.js').Text, unknown]} Fact a label and its value; omitted if the value is empty */

/**
 * Returns the URL of the public draw page, with the user's ticket as the fragment.
 * @param {Allocation} allocation
 * @param {Application} [own]
 */
export const drawLink = ({ id }, own) => `/draw/${id}${own ? `#${own.ticket}` : ''}`;

/** @param {Allocation} allocation @param {Application} [own] */
export function allocationCard(allocation, own) {
  const { id, terms, stage } = allocation;
  const proof = html`<a class="proof" href=${drawLink(allocation, own)}>${loanText(
    own ? 'check-ticket' : 'check',
  )}</a>`;
  return html`
    <section class="card allocation" data-allocation=${id} data-stage=${stage} data-status=${own?.status ?? nothing}>
      <div>
        <h3>${terms.title}</h3>
        <small>${daysOf(terms)} · ${locationText(terms)}</small>
      </div>
      <div class="standing">${applicationStatus(allocation, own)}</div>
      ${actions(allocation, own)}
      ${terms.note ? html`<p class="note">${terms.note}</p>` : nothing}
      ${own ? facts(ticketFacts(allocation, own)) : nothing}
      <details><summary>${loanText('how-drawn')}</summary>
        <p>${loanText('open-how')}</p>
        ${facts(termFacts(allocation))}
        ${own ? nothing : proof}
      </details>
      ${own ? proof : nothing}
    </section>`;
}

/** @param {string} headline @param {(string | false | undefined)[]} sentences */
const statusBlock = (headline, ...sentences) => html`
  <p class="headline">${headline}</p>${sentences.filter(Boolean).map((each) => html`<p>${each}</p>`)}`;

/** @param {string | undefined} reason */
const reasonText = (reason) => reason && loanText('reason', { reason });

/** @param {Allocation} allocation @param {Application} [own] */
function applicationStatus(allocation, own) {
  const { stage, terms, time_zone: zone } = allocation;
  const until = { time: deadlineName(terms.apply_until_time, zone) };
  const place = { place: placeName(own?.place) };
  if (!own) {
    return statusBlock(loanText('open', until), !isForMyGroup(terms) && loanText('not-my-group'));
  }
  if (own.leaving && own.leaving.why !== 'CANCELLED') {
    return statusBlock(
      loanText('left'),
      loanText(`left-${/** @type {'LAPSED'} */ (own.leaving.why)}`, { time: formatDateTime(own.leaving.time, zone) }),
      reasonText(own.leaving.reason),
    );
  }
  if (stage === 'CANCELLED') {
    return statusBlock(
      loanText('cancelled'),
      reasonText(allocation.cancel_reason),
      loanText(own.status === 'ACCEPTED' ? 'cancelled-loan' : 'cancelled-ticket'),
    );
  }
  switch (own.status) {
    case 'APPLIED':
      return statusBlock(loanText('applied'), loanText('applied-how', until));
    case 'LISTED':
      return statusBlock(loanText('listed'), numberState(allocation));
    case 'OFFERED':
      return statusBlock(
        loanText('offered', place),
        locationText(own.place ?? {}),
        preferenceRankText(own),
        loanText('offered-until', { time: deadlineName(own.answer_by_time, zone) }),
      );
    case 'ACCEPTED':
      return statusBlock(loanText('accepted', place), preferenceRankText(own));
    default:
      return stage === 'DRAWN'
        ? statusBlock(loanText('waiting'), aheadText(own.waiting_ahead), loanText('waiting-how'))
        : statusBlock(loanText('no-place'));
  }
}

/** @param {number} count */
const aheadText = (count) => loanText(count ? 'ahead' : 'ahead-none', { count: formatNumber(count) });

/** @param {number} number */
const formatNumber = (number) => number.toLocaleString(locale);

/** @param {Application} own */
function preferenceRankText({ wishes, place }) {
  const number = wishes.findIndex(({ id }) => id === place?.id) + 1;
  return number ? loanText('is-wish', { number }) : wishes.length > 0 && loanText('is-other');
}

/**
 * Describes which public number the draw is waiting for.
 * @param {Allocation} allocation
 */
function numberState({ stage, substituted, terms: { number, substitute }, time_zone: zone }) {
  const text = substituted ? 'number-substituted' : stage === 'AWAITS_NUMBER' ? 'number-due' : 'number-comes';
  return loanText(text, { time: formatDateTime(number.time, zone), later: formatDateTime(substitute.time, zone) });
}

/**
 * Whether the user can still move up to a place that they ranked higher.
 * @param {Allocation} allocation
 * @param {Application} own
 */
export const canMoveUp = ({ stage, terms, time_zone: timeZone }, { kept, wishes, place }) =>
  stage === 'DRAWN'
  && !kept
  && wishes.length > 0
  && wishes[0].id !== place?.id
  && libraryNow().toLocaleDateString('sv-SE', { timeZone }) < terms.first_day;

/**
 * Accepts an offer. The request names the place, so that the user can't accept a place they haven't seen.
 * @param {Application} own
 */
const accept = (own, /** @type {boolean} */ keep) =>
  send(`/v1/allocations/${own.allocation_id}:accept`, { place_id: own.place?.id, keep }, (now) =>
    loanText(own.status === 'ACCEPTED' ? 'said-kept' : 'said-accepted', { place: placeName(now.place) }),
  );

/** @param {Application} own */
export const keepButton = (own) => html`
  <button class="keep" @click=${() => accept(own, true)}>
    ${loanText(own.status === 'ACCEPTED' ? 'keep' : 'accept-keep', { place: placeName(own.place) })}</button>`;

/** @param {Application} own @param {'withdraw' | 'leave' | 'decline'} kind */
const leaveButton = (own, kind) =>
  confirmingButton(
    `${kind}-${own.allocation_id}-${own.place?.id ?? 0}`,
    { text: loanText(kind), question: loanText(`${kind}-sure`), yes: loanText(`${kind}-yes`) },
    () =>
      send(`/v1/allocations/${own.allocation_id}:withdraw`, {}, ({ status }) =>
        loanText(status === 'WITHDRAWN' ? 'said-withdrawn' : 'said-left'),
      ),
  );

/** @param {Allocation} allocation @param {Application} [own] */
function actions(allocation, own) {
  const choose = () => choosePreferences(allocation, own);
  if (!own) {
    return html`<button class=${isForMyGroup(allocation.terms) ? 'main apply' : 'apply'} @click=${choose}>
      ${loanText('apply')}</button>`;
  }
  if (['CANCELLED', 'OVER', 'ARCHIVED'].includes(allocation.stage)) {
    return nothing;
  }
  switch (own.status) {
    case 'APPLIED':
      return html`<button class="change" @click=${choose}>${loanText('change')}</button>${leaveButton(
        own,
        'withdraw',
      )}`;
    case 'LISTED':
    case 'WAITING':
      return leaveButton(own, 'leave');
    case 'OFFERED':
      return html`
      <button class="main accept" @click=${() => accept(own, false)}>
        ${loanText(canMoveUp(allocation, own) ? 'accept-move' : 'accept')}</button>
      ${canMoveUp(allocation, own) ? keepButton(own) : nothing}
      ${leaveButton(own, 'decline')}`;
    default:
      return nothing;
  }
}

/** @param {Fact[]} all */
const facts = (all) => html`
  <dl>${all
    .filter(([, value]) => value)
    .map(
      ([name, value]) => html`
    <dt>${loanText(name)}</dt><dd data-fact=${name}>${value}</dd>`,
    )}</dl>`;

/** @param {Allocation} allocation @param {Application} own @returns {Fact[]} */
const ticketFacts = (allocation, own) => [
  ['ticket', copyable(own.ticket)],
  [
    'weight',
    own.status === 'APPLIED' && allocation.terms.weights.length
      ? loanText('weight-now', { weight: own.weight })
      : own.weight,
  ],
  [
    'rank',
    own.rank
      && loanText('rank-of', {
        rank: formatNumber(own.rank),
        count: formatNumber(allocation.ticket_count),
        quantity: allocation.ticket_count ?? 0,
      }),
  ],
  [
    'wishes',
    html`
    <ol>${own.wishes.map((each) => html`<li>${placeName(each)}<small>${each.area}</small></li>`)}
      ${own.any_other ? html`<li>${loanText(own.wishes.length ? 'any-other' : 'any')}</li>` : nothing}</ol>`,
  ],
  ['sha256', allocation.list_sha256 && copyable(allocation.list_sha256)],
  [allocation.substituted ? 'drawn-substitute' : 'drawn-number', allocation.number && copyable(allocation.number)],
];

/** @param {Allocation} allocation @returns {Fact[]} */
function termFacts({ terms, time_zone: zone, ...allocation }) {
  const source = (/** @type {typeof terms.number} */ { name, url, time }) => html`
    ${url ? html`<a href=${url} rel="noopener noreferrer">${name}</a>` : name}<br>${formatDateTime(time, zone)}`;
  const weights = terms.weights.map(({ group, weight }) => `${group}: ${weight}`).join(' · ');
  return [
    ['places', formatNumber(allocation.place_count - allocation.out_place_ids.length)],
    ['tickets', formatNumber(allocation.ticket_count)],
    ['deadline', allocation.stage !== 'OPEN' && deadlineName(terms.apply_until_time, zone)],
    [
      'who',
      html`${terms.groups.join(', ') || loanText('who-all')}
      ${terms.unconfirmed_accounts ? nothing : html`<small>${loanText('who-confirmed')}</small>`}`,
    ],
    ['weights', weights ? html`${weights}<small>${loanText('weights-how')}</small>` : loanText('weights-none')],
    ['number', source(terms.number)],
    ['substitute', html`${source(terms.substitute)}<small>${loanText('substitute-how')}</small>`],
    ['answer-time', amount(terms.answer_hours, 'hour')],
    [
      'extension',
      terms.extension_days
        ? loanText('extension-by', { time: amount(terms.extension_days, 'day') })
        : loanText('extension-none'),
    ],
  ];
}
