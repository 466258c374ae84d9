/** An allocation's card: its terms, the user's ticket status and the available actions. */

import { html, nothing } from '../../lib/lit-html.js';
import { libraryNow } from '../../shared/base/times.js';
import { locale } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { isForMyGroup } from '../state/loan-hints.js';
import {
  formatAmount,
  formatTerm,
  formatLoanDeadline,
  formatDateTime,
  placeName,
  loanText,
} from '../state/loan-words.js';
import { locationText, anyPlaceName } from '../state/names.js';
import { confirmingButton, submitChange } from './loan-actions.js';
import { choosePreferences } from './loan-wishes.js';

/** @typedef {import('../state/loan-data.js').Allocation} Allocation */
/** @typedef {import('../state/loan-data.js').Application} Application */
/**
 * @typedef {[import('../state/loan-words.js').Text, unknown]} Fact a label and its value; omitted if the value is empty
 */

/**
 * Returns the URL of the public draw page, with the user's ticket as the fragment.
 * @param {Allocation} allocation
 * @param {Application} [application]
 */
export const drawUrl = ({ id }, application) => `/draw/${id}${application ? `#${application.ticket}` : ''}`;

/** @param {Allocation} allocation @param {Application} [application] */
export function allocationCard(allocation, application) {
  const { id, terms, stage } = allocation;
  const verificationLink = html`<a class="proof" href=${drawUrl(allocation, application)}>${loanText(
    application ? 'check-ticket' : 'check',
  )}</a>`;
  return html`
    <section class="card allocation" data-allocation=${id} data-stage=${stage} data-status=${
      application?.status ?? nothing
    }>
      <div>
        <h3>${terms.title}</h3>
        <small>${formatTerm(terms)} · ${locationText(terms)}</small>
      </div>
      <div class="standing">${applicationStatus(allocation, application)}</div>
      ${application ? facts([['wishes', wishList(application)]]) : nothing}
      ${actions(allocation, application)}
      ${terms.note ? html`<p class="note">${terms.note}</p>` : nothing}
      <details><summary>${loanText('how-drawn')}</summary>
        <p>${loanText('open-how')}</p>
        ${facts([...(application ? ticketFacts(allocation, application) : []), ...termFacts(allocation)])}
        ${verificationLink}
      </details>
    </section>`;
}

/** @param {string} headline @param {(string | false | undefined)[]} sentences */
const statusBlock = (headline, ...sentences) => html`
  <p class="headline">${headline}</p>${sentences.filter(Boolean).map((each) => html`<p>${each}</p>`)}`;

/** @param {string | undefined} reason */
const reasonText = (reason) => reason && loanText('reason', { reason });

/** @param {Allocation} allocation @param {Application} [application] */
function applicationStatus(allocation, application) {
  const { stage, terms, time_zone: zone } = allocation;
  const until = { time: formatLoanDeadline(terms.apply_until_time, zone) };
  const place = { place: placeName(application?.place) };
  if (!application) {
    return statusBlock(loanText('open', until), !isForMyGroup(terms) && loanText('not-my-group'));
  }
  if (application.leaving && application.leaving.why !== 'CANCELLED') {
    return statusBlock(
      loanText('left'),
      loanText(`left-${/** @type {'LAPSED'} */ (application.leaving.why)}`, {
        time: formatDateTime(application.leaving.time, zone),
      }),
      reasonText(application.leaving.reason),
    );
  }
  if (stage === 'CANCELLED') {
    return statusBlock(
      loanText('cancelled'),
      reasonText(allocation.cancel_reason),
      loanText(application.status === 'ACCEPTED' ? 'cancelled-loan' : 'cancelled-ticket'),
    );
  }
  switch (application.status) {
    case 'APPLIED':
      return steps(allocation, statusBlock(loanText('applied'), loanText('applied-how', until)));
    case 'LISTED':
      return steps(allocation, statusBlock(loanText('listed')));
    case 'OFFERED':
      return statusBlock(
        loanText('offered', place),
        locationText(application.place ?? {}),
        preferenceRankText(application),
        loanText('offered-until', { time: formatLoanDeadline(application.answer_by_time, zone) }),
      );
    case 'ACCEPTED':
      return statusBlock(loanText('accepted', place), preferenceRankText(application));
    default:
      return stage === 'DRAWN'
        ? statusBlock(loanText('waiting'), ...waitingTexts(application, zone))
        : statusBlock(loanText('no-place'));
  }
}

/** @param {Allocation} allocation @param {unknown} done what the user has done so far */
const steps = (allocation, done) => html`
  <ol class="next-steps"><li class="is-done"><div>${done}</div></li>
    <li>${numberState(allocation)}</li>
    <li>${loanText('next-answer', { time: formatAmount(allocation.terms.answer_hours, 'hour') })}</li></ol>`;

/**
 * Says why the applicant must still wait, and what happens next.
 * @param {Application} own
 * @param {string | undefined} zone
 */
function waitingTexts({ wait_reason: reason, next_round_time: round, waiting_ahead: ahead }, zone) {
  if (reason === 'TOO_LATE') {
    return [loanText('wait-TOO_LATE')];
  }
  return [
    ...(reason ? [loanText(`wait-${reason}`)] : []),
    ...(round ? [loanText('next-round', { round: formatDateTime(round, zone) })] : []),
    aheadText(ahead),
    loanText('waiting-how'),
  ];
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
  const text = substituted ? 'number-substituted' : stage === 'AWAITS_NUMBER' ? 'number-due' : 'next-draw';
  return loanText(text, { time: formatDateTime(number.time, zone), later: formatDateTime(substitute.time, zone) });
}

/**
 * Whether the allocation may still give the user a place that they ranked higher than their current one.
 * @param {Allocation} allocation
 * @param {Application} own
 */
export const canMoveUp = ({ stage, terms, time_zone: timeZone }, { kept: keepsPlace, wishes, place }) =>
  stage === 'DRAWN'
  && !keepsPlace
  && wishes.length > 0
  && wishes[0].id !== place?.id
  && libraryNow().toLocaleDateString('sv-SE', { timeZone }) < terms.first_day;

/**
 * Accepts an offer. The request names the place, so that the user can't accept a place they haven't seen.
 * @param {Application} application
 */
const accept = (application, /** @type {boolean} */ keep) =>
  submitChange(
    `/v1/allocations/${application.allocation_id}:accept`,
    { place_id: application.place?.id, keep },
    (updatedApplication) =>
      loanText(application.status === 'ACCEPTED' ? 'said-kept' : 'said-accepted', {
        place: placeName(updatedApplication.place),
      }),
  );

/** @param {Application} application */
export const keepButton = (application) => html`
  <button class="keep" @click=${() => accept(application, true)}>
    ${loanText(application.status === 'ACCEPTED' ? 'keep' : 'accept-keep', {
      place: placeName(application.place),
    })}</button>`;

/** @param {Application} application @param {'withdraw' | 'leave' | 'decline'} kind */
const leaveButton = (application, kind) =>
  confirmingButton(
    `${kind}-${application.allocation_id}-${application.place?.id ?? 0}`,
    { text: loanText(kind), question: loanText(`${kind}-sure`), yes: loanText(`${kind}-yes`) },
    () =>
      submitChange(`/v1/allocations/${application.allocation_id}:withdraw`, {}, ({ status }) =>
        loanText(status === 'WITHDRAWN' ? 'said-withdrawn' : 'said-left'),
      ),
  );

/** @param {Allocation} allocation @param {Application} [application] */
function actions(allocation, application) {
  const choose = () => choosePreferences(allocation, application);
  if (!application) {
    return html`<button class=${isForMyGroup(allocation.terms) ? 'main apply' : 'apply'} @click=${choose}>
      ${loanText('apply')}</button>`;
  }
  if (['CANCELLED', 'OVER', 'ARCHIVED'].includes(allocation.stage)) {
    return nothing;
  }
  switch (application.status) {
    case 'APPLIED':
      return html`<button class="change" @click=${choose}>${loanText('change')}</button>${leaveButton(
        application,
        'withdraw',
      )}`;
    case 'LISTED':
    case 'WAITING':
      return leaveButton(application, 'leave');
    case 'OFFERED':
      return html`
      <button class="main accept" @click=${() => accept(application, false)}>
        ${loanText(canMoveUp(allocation, application) ? 'accept-move' : 'accept')}</button>
      ${canMoveUp(allocation, application) ? keepButton(application) : nothing}
      ${leaveButton(application, 'decline')}`;
    default:
      return nothing;
  }
}

/** @param {Fact[]} factList */
const facts = (factList) => html`
  <dl>${factList
    .filter(([, value]) => value)
    .map(
      ([name, value]) => html`
    <dt>${loanText(name)}</dt><dd data-fact=${name}>${value}</dd>`,
    )}</dl>`;

/** @param {Application} application */
const wishList = ({ wishes, any_other: takesAny }) => html`
  <ol>${wishes.map((each) => html`<li>${placeName(each)}<small>${anyPlaceName(each)}</small></li>`)}
    ${takesAny ? html`<li>${loanText(wishes.length ? 'any-other' : 'any')}</li>` : nothing}</ol>`;

/** @param {Allocation} allocation @param {Application} application @returns {Fact[]} */
const ticketFacts = (allocation, application) => [
  ['ticket', copyableText(application.ticket)],
  [
    'weight',
    application.status === 'APPLIED' && allocation.terms.weights.length
      ? loanText('weight-now', { weight: application.weight })
      : application.weight,
  ],
  [
    'rank',
    application.rank
      && loanText('rank-of', {
        rank: formatNumber(application.rank),
        count: formatNumber(allocation.ticket_count),
        quantity: allocation.ticket_count ?? 0,
      }),
  ],
  ['sha256', allocation.list_sha256 && copyableText(allocation.list_sha256)],
  [allocation.substituted ? 'drawn-substitute' : 'drawn-number', allocation.number && copyableText(allocation.number)],
];

/** @param {Allocation} allocation @returns {Fact[]} */
function termFacts({ terms, time_zone: zone, ...allocation }) {
  const source = (/** @type {typeof terms.number} */ { name, url, time }) => html`
    ${url ? html`<a href=${url} rel="noopener noreferrer">${name}</a>` : name}<br>${formatDateTime(time, zone)}`;
  const weights = terms.weights.map(({ group, weight }) => `${group}: ${weight}`).join(' · ');
  return [
    ['places', formatNumber(allocation.place_count - allocation.out_place_ids.length)],
    ['tickets', formatNumber(allocation.ticket_count)],
    ['deadline', allocation.stage !== 'OPEN' && formatLoanDeadline(terms.apply_until_time, zone)],
    [
      'who',
      html`${terms.groups.join(', ') || loanText('who-all')}
      ${terms.unconfirmed_accounts ? nothing : html`<small>${loanText('who-confirmed')}</small>`}`,
    ],
    ['weights', weights ? html`${weights}<small>${loanText('weights-how')}</small>` : loanText('weights-none')],
    ['number', source(terms.number)],
    ['substitute', html`${source(terms.substitute)}<small>${loanText('substitute-how')}</small>`],
    ['answer-time', formatAmount(terms.answer_hours, 'hour')],
    [
      'extension',
      terms.extension_days
        ? loanText('extension-by', { time: formatAmount(terms.extension_days, 'day') })
        : loanText('extension-none'),
    ],
  ];
}
