/** An allocation's card: its terms, the user's ticket status and the available actions. */

import { html, nothing } from '../../lib/lit-html.js';
import { copyable } from '../../copy.js';
import { libraryNow } from '../../times.js';
import { locale } from '../../words.js';
import { confirmed, send } from './loan-actions.js';
import { isForMyGroup } from './loan-hints.js';
import { chooseWishes } from './loan-wishes.js';
import { amount, daysOf, deadlineName, momentName, placeName, tell } from './loan-words.js';
import { whereIs } from '../page.js';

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
  const proof = html`<a class="proof" href=${drawLink(allocation, own)}>${tell(own ? 'check-ticket' : 'check')}</a>`;
  return html`
    <section class="card allocation" data-allocation=${id} data-stage=${stage} data-status=${own?.status ?? nothing}>
      <div>
        <h3>${terms.title}</h3>
        <small>${daysOf(terms)} · ${whereIs(terms)}</small>
      </div>
      <div class="standing">${standing(allocation, own)}</div>
      ${actions(allocation, own)}
      ${terms.note ? html`<p class="note">${terms.note}</p>` : nothing}
      ${own ? facts(ticketFacts(allocation, own)) : nothing}
      <details><summary>${tell('how-drawn')}</summary>
        <p>${tell('open-how')}</p>
        ${facts(termFacts(allocation))}
        ${own ? nothing : proof}
      </details>
      ${own ? proof : nothing}
    </section>`;
}

/** @param {string} headline @param {(string | false | undefined)[]} sentences */
const stands = (headline, ...sentences) => html`
  <p class="headline">${headline}</p>${sentences.filter(Boolean).map((each) => html`<p>${each}</p>`)}`;

/** @param {string | undefined} reason */
const because = (reason) => reason && tell('reason', { reason });

/** @param {Allocation} allocation @param {Application} [own] */
function standing(allocation, own) {
  const { stage, terms, time_zone: zone } = allocation;
  const until = { time: deadlineName(terms.apply_until_time, zone) };
  const place = { place: placeName(own?.place) };
  if (!own) {
    return stands(tell('open', until), !isForMyGroup(terms) && tell('not-my-group'));
  }
  if (own.leaving && own.leaving.why !== 'CANCELLED') {
    return stands(
      tell('left'),
      tell(`left-${/** @type {'LAPSED'} */ (own.leaving.why)}`, { time: momentName(own.leaving.time, zone) }),
      because(own.leaving.reason),
    );
  }
  if (stage === 'CANCELLED') {
    return stands(
      tell('cancelled'),
      because(allocation.cancel_reason),
      tell(own.status === 'ACCEPTED' ? 'cancelled-loan' : 'cancelled-ticket'),
    );
  }
  switch (own.status) {
    case 'APPLIED':
      return stands(tell('applied'), tell('applied-how', until));
    case 'LISTED':
      return stands(tell('listed'), numberState(allocation));
    case 'OFFERED':
      return stands(
        tell('offered', place),
        whereIs(own.place ?? {}),
        whichWish(own),
        tell('offered-until', { time: deadlineName(own.answer_by_time, zone) }),
      );
    case 'ACCEPTED':
      return stands(tell('accepted', place), whichWish(own));
    default:
      return stage === 'DRAWN'
        ? stands(tell('waiting'), ahead(own.waiting_ahead), tell('waiting-how'))
        : stands(tell('no-place'));
  }
}

/** @param {number} count */
const ahead = (count) => tell(count ? 'ahead' : 'ahead-none', { count: figure(count) });

/** @param {number} number */
const figure = (number) => number.toLocaleString(locale);

/** @param {Application} own */
function whichWish({ wishes, place }) {
  const number = wishes.findIndex(({ id }) => id === place?.id) + 1;
  return number ? tell('is-wish', { number }) : wishes.length > 0 && tell('is-other');
}

/**
 * Describes which public number the draw is waiting for.
 * @param {Allocation} allocation
 */
function numberState({ stage, substituted, terms: { number, substitute }, time_zone: zone }) {
  const text = substituted ? 'number-substituted' : stage === 'AWAITS_NUMBER' ? 'number-due' : 'number-comes';
  return tell(text, { time: momentName(number.time, zone), later: momentName(substitute.time, zone) });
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
    tell(own.status === 'ACCEPTED' ? 'said-kept' : 'said-accepted', { place: placeName(now.place) }),
  );

/** @param {Application} own */
export const keepButton = (own) => html`
  <button class="keep" @click=${() => accept(own, true)}>
    ${tell(own.status === 'ACCEPTED' ? 'keep' : 'accept-keep', { place: placeName(own.place) })}</button>`;

/** @param {Application} own @param {'withdraw' | 'leave' | 'decline'} kind */
const leaveButton = (own, kind) =>
  confirmed(
    `${kind}-${own.allocation_id}-${own.place?.id ?? 0}`,
    { text: tell(kind), question: tell(`${kind}-sure`), yes: tell(`${kind}-yes`) },
    () =>
      send(`/v1/allocations/${own.allocation_id}:withdraw`, {}, ({ status }) =>
        tell(status === 'WITHDRAWN' ? 'said-withdrawn' : 'said-left'),
      ),
  );

/** @param {Allocation} allocation @param {Application} [own] */
function actions(allocation, own) {
  const choose = () => chooseWishes(allocation, own);
  if (!own) {
    return html`<button class=${isForMyGroup(allocation.terms) ? 'main apply' : 'apply'} @click=${choose}>
      ${tell('apply')}</button>`;
  }
  if (['CANCELLED', 'OVER', 'ARCHIVED'].includes(allocation.stage)) {
    return nothing;
  }
  switch (own.status) {
    case 'APPLIED':
      return html`<button class="change" @click=${choose}>${tell('change')}</button>${leaveButton(own, 'withdraw')}`;
    case 'LISTED':
    case 'WAITING':
      return leaveButton(own, 'leave');
    case 'OFFERED':
      return html`
      <button class="main accept" @click=${() => accept(own, false)}>
        ${tell(canMoveUp(allocation, own) ? 'accept-move' : 'accept')}</button>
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
    <dt>${tell(name)}</dt><dd data-fact=${name}>${value}</dd>`,
    )}</dl>`;

/** @param {Allocation} allocation @param {Application} own @returns {Fact[]} */
const ticketFacts = (allocation, own) => [
  ['ticket', copyable(own.ticket)],
  [
    'weight',
    own.status === 'APPLIED' && allocation.terms.weights.length
      ? tell('weight-now', { weight: own.weight })
      : own.weight,
  ],
  [
    'rank',
    own.rank
      && tell('rank-of', {
        rank: figure(own.rank),
        count: figure(allocation.ticket_count),
        quantity: allocation.ticket_count ?? 0,
      }),
  ],
  [
    'wishes',
    html`
    <ol>${own.wishes.map((each) => html`<li>${placeName(each)}<small>${each.area}</small></li>`)}
      ${own.any_other ? html`<li>${tell(own.wishes.length ? 'any-other' : 'any')}</li>` : nothing}</ol>`,
  ],
  ['sha256', allocation.list_sha256 && copyable(allocation.list_sha256)],
  [allocation.substituted ? 'drawn-substitute' : 'drawn-number', allocation.number && copyable(allocation.number)],
];

/** @param {Allocation} allocation @returns {Fact[]} */
function termFacts({ terms, time_zone: zone, ...allocation }) {
  const source = (/** @type {typeof terms.number} */ { name, url, time }) => html`
    ${url ? html`<a href=${url} rel="noopener noreferrer">${name}</a>` : name}<br>${momentName(time, zone)}`;
  const weights = terms.weights.map(({ group, weight }) => `${group}: ${weight}`).join(' · ');
  return [
    ['places', figure(allocation.place_count - allocation.out_place_ids.length)],
    ['tickets', figure(allocation.ticket_count)],
    ['deadline', allocation.stage !== 'OPEN' && deadlineName(terms.apply_until_time, zone)],
    [
      'who',
      html`${terms.groups.join(', ') || tell('who-all')}
      ${terms.unconfirmed_accounts ? nothing : html`<small>${tell('who-confirmed')}</small>`}`,
    ],
    ['weights', weights ? html`${weights}<small>${tell('weights-how')}</small>` : tell('weights-none')],
    ['number', source(terms.number)],
    ['substitute', html`${source(terms.substitute)}<small>${tell('substitute-how')}</small>`],
    ['answer-time', amount(terms.answer_hours, 'hour')],
    [
      'extension',
      terms.extension_days
        ? tell('extension-by', { time: amount(terms.extension_days, 'day') })
        : tell('extension-none'),
    ],
  ];
}
