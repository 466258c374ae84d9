/** Shows one user's loans and drawn applications, limited to the signed-in staff member's branches. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { acceptAction, applicationState } from './application.js';
import { actionButton, keyState, loanState, nextAction, openLoan } from './loan.js';
import { placeInArea, placeName, formatTerm } from './loan-parts.js';

/** @typedef {import('./loan.js').Loan} Loan */
/** @typedef {import('./application.js').Application & {title: string}} Application */
/** @typedef {{loans: Loan[], applications: Application[]}} Lent */

/**
 * The number of loans at the top of the list that are always shown. Further loans are hidden if they have ended and
 * their key is not overdue.
 */
const loansShownMax = 3;

/** @param {import('../common/desk.js').User} user @returns {Promise<Lent>} */
export async function loadUserLoans(user) {
  /** @type {[Lent, Lent, {allocations: import('./allocations.js').Allocation[]}]} */
  const [{ loans }, { applications }, { allocations }] = await Promise.all([
    ask(`/v1/users/${user.id}/loans`),
    ask(`/v1/users/${user.id}/applications`),
    ask('/v1/allocations'),
  ]);
  const drawnAllocations = allocations.filter((each) => each.stage === 'DRAWN');
  return {
    loans: loans.filter((each, at) => at < loansShownMax || each.state !== 'OVER' || each.overdue),
    applications: drawnAllocations.flatMap(({ id, terms }) =>
      applications.filter((each) => each.allocation_id === id).map((each) => ({ ...each, title: terms.title })),
    ),
  };
}

/** @param {Lent | undefined} userLoans */
export const userLoanLists = (userLoans) => html`
  ${
    userLoans?.loans.length
      ? html`
    <h3>${say('lending.title')}</h3><ul class="loans-of">${userLoans.loans.map(loanItem)}</ul>`
      : nothing
  }
  ${
    userLoans?.applications.length
      ? html`
    <h3>${say('lending.allocations')}</h3><ul class="loans-of">${userLoans.applications.map(applicationItem)}</ul>`
      : nothing
  }`;

/** @param {Loan} loan */
const loanItem = (loan) => html`<li>
  <span class="grow"><b>${placeInArea(loan.place)}</b><br>${formatTerm(loan)}<br>
    <small class=${loan.overdue ? 'overdue' : nothing}>${loanState(loan)} · ${keyState(loan)}</small></span>
  ${actionButton(nextAction(loan), placeName(loan.place))}
  ${actionButton({ name: 'open', text: say('staff.change'), act: () => openLoan(loan) }, placeName(loan.place))}</li>`;

/** @param {Application} application */
const applicationItem = (application) => html`<li>
  <span class="grow"><b>${application.title}</b><br>${say('lending.rank')} ${application.rank}${
    application.place ? ` · ${placeInArea(application.place)}` : ''
  }<br>
    <small>${applicationState(application)}</small></span>
  ${actionButton(acceptAction(application), application.title)}</li>`;
