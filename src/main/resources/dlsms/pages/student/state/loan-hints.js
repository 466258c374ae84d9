/** Hints on other pages that link to the loans page and say what needs the user's attention there. */

import { html } from '../../lib/lit-html.js';
import { formatDate } from '../../shared/base/times.js';
import { comparisonKey } from '../../shared/base/words.js';
import { formatLoanDeadline, placeName, loanText } from './loan-words.js';
import { goToTab } from './navigation.js';
import * as session from './session.js';

/** @typedef {import('dlsms/api').components['schemas']['Allocation']} Allocation */
/** @typedef {import('dlsms/api').components['schemas']['Application']} Application */
/** @typedef {import('dlsms/api').components['schemas']['Loan']} Loan */
/** @typedef {{allocations: Allocation[], applications: Application[], loans: Loan[], lacksMail: boolean}} Overview */
/** @typedef {{text: string, detail?: string, kind: 'offer' | 'overdue' | 'open' | 'applied' | 'held'}} Line */

/**
 * Whether the user has a key to return. Lock codes don't count, because staff simply change them.
 * @param {Loan} loan
 */
export const hasKey = (loan) => loan.key_state === 'OUT' && !loan.is_code;

/**
 * Whether the user's group may apply. The server makes the final decision.
 * @param {{groups: string[]}} terms
 */
export const isForMyGroup = ({ groups }) =>
  !groups.length || groups.some((group) => session.user?.groups?.map(comparisonKey).includes(comparisonKey(group)));

/**
 * Returns the hints, most urgent first.
 * @param {Overview} overview
 * @returns {Line[]}
 */
function hints({ allocations, applications, loans }) {
  const offers = applications
    .filter((each) => each.status === 'OFFERED')
    .map((each) => {
      const zone = allocations.find(({ id }) => id === each.allocation_id)?.time_zone;
      return loanText('hint-offer', {
        place: placeName(each.place),
        time: formatLoanDeadline(each.answer_by_time, zone),
      });
    });
  const overdueHints = loans
    .filter((each) => each.overdue && hasKey(each))
    .map((each) => loanText('hint-overdue', { place: placeName(each.place) }));
  const openAllocations = allocations.filter(
    ({ id, stage, terms }) =>
      stage === 'OPEN' && isForMyGroup(terms) && !applications.some((each) => each.allocation_id === id),
  );
  const applicationHints = applications.flatMap(({ allocation_id: id, status }) => {
    const { stage = '', terms } = allocations.find((each) => each.id === id) ?? {};
    return /APPLIED|LISTED|WAITING/.test(status) && !/CANCELLED|OVER|ARCHIVED/.test(stage) && terms
      ? { text: terms.title, detail: loanText(status === 'WAITING' ? 'waiting' : 'applied'), kind: 'applied' }
      : [];
  });
  const loanHints = loans
    .filter((each) => each.state !== 'OVER')
    .map((each) => loanText('hint-held', { place: placeName(each.place), day: formatDate(each.last_day) }));
  return /** @type {Line[]} */ ([
    ...offers.map((text) => ({ text, kind: 'offer' })),
    ...overdueHints.map((text) => ({ text, kind: 'overdue' })),
    ...openAllocations.map(({ terms, time_zone: zone }) => ({
      text: loanText('hint-open', { title: terms.title, time: formatLoanDeadline(terms.apply_until_time, zone) }),
      kind: 'open',
    })),
    ...applicationHints,
    ...loanHints.map((text) => ({ text, kind: 'held' })),
  ]);
}

/** @param {Event} event */
function openLoansPage(event) {
  event.preventDefault();
  goToTab('loans');
}

/** @param {Overview} overview */
export const attentionCount = (overview) =>
  hints(overview).filter(({ kind }) => kind === 'offer' || kind === 'overdue').length;

/** Renders the rows under "My seats". @param {Overview} overview */
export function hintRows(overview) {
  const lines = hints(overview);
  return (lines.length ? lines : [{ text: loanText('entry'), detail: '', kind: 'link' }]).map(
    ({ text, detail, kind }) => html`
    <li class="loan-entry"><a class="entry is-${kind}" href="/#loans" @click=${openLoansPage}>
      <span class="grow">${detail ? html`<b>${text}</b> <small>${detail}</small>` : text}</span></a></li>`,
  );
}
