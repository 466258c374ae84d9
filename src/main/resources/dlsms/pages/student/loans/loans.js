/** The loans page: the user's offers and loans, and the allocations in which places are drawn. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { failureView, whenLoaded } from '../../shared/ui/view-state.js';
import { offlineNotice } from '../reservations/card.js';
import * as feedback from '../state/feedback.js';
import { loadAreaNames } from '../state/load.js';
import { loansRead } from '../state/loan-data.js';
import { hasKey } from '../state/loan-hints.js';
import { formatTerm, loanText } from '../state/loan-words.js';
import * as mine from '../state/mine.js';
import { allocationCard, drawUrl } from './allocation-card.js';
import { confirmationText } from './loan-actions.js';
import { loanCard, pastLoan } from './loan-card.js';
import { preferencesPage } from './loan-wishes.js';

/** @typedef {import('../state/loan-data.js').Allocation} Allocation */

export function loansPage() {
  const read = loansRead();
  const overview = read.value;
  loadAreaNames(overview?.allocations.map((each) => each.terms) ?? []);
  loadAreaNames(overview?.loans.map((each) => each.place) ?? []);
  const isEmpty = !overview?.allocations.length && !overview?.loans.length;
  return (
    (overview && preferencesPage(overview))
    ?? html`
    <main class="reads loans">
      <h1 tabindex="-1">${say('nav.loans')}</h1>
      ${offlineNotice()}
      ${confirmationText() ? html`<p class="done">${confirmationText()}</p>` : nothing}
      ${overview && read.problem && !mine.cachedAt ? failureView(read, loanText('old')) : nothing}
      ${whenLoaded(read, sections, isEmpty ? loanText('none') : '')}
    </main>`
  );
}

/** @param {import('../state/loan-data.js').Overview} all */
function sections({ allocations, applications, loans, lacksMail }) {
  const applicationFor = (/** @type {Allocation} */ { id }) => applications.find((each) => each.allocation_id === id);
  const card = (/** @type {Allocation} */ each) => allocationCard(each, applicationFor(each));
  const allocationsIn = (/** @type {ReturnType<typeof sectionOf>} */ name) =>
    allocations.filter((each) => sectionOf(each, applicationFor(each)) === name);
  const currentLoans = loans.filter((each) => each.state !== 'OVER' || hasKey(each));
  const pastLoans = loans.filter((each) => !currentLoans.includes(each));
  const mayGetOffer = allocations.some(
    (each) =>
      each.stage === 'OPEN'
      || (['LISTED', 'WAITING'].includes(applicationFor(each)?.status ?? '')
        && !['OVER', 'CANCELLED'].includes(each.stage)),
  );
  return html`
    ${section('offers', allocationsIn('offers').map(card))}
    ${section(
      'held',
      currentLoans.map((loan) =>
        loanCard(
          loan,
          allocations.find(({ id }) => id === loan.allocation_id),
          applications.find((each) => each.loan_id === loan.id),
        ),
      ),
    )}
    ${section('allocations', allocationsIn('current').map(card))}
    ${
      lacksMail && mayGetOffer && !feedback.isAskedForEmail
        ? html`
      <p class="offline no-mail">${loanText('no-mail')} <a href="#me">${loanText('add-mail')}</a></p>`
        : nothing
    }
    ${section('earlier', [...allocationsIn('earlier').map(card), ...list(pastLoans.map(pastLoan))])}
    ${section('others', list(allocationsIn('others').map(otherAllocationItem)))}`;
}

/** @param {Allocation} allocation @param {import('../state/loan-data.js').Application | undefined} application */
function sectionOf({ stage }, application) {
  if (!application) {
    return stage === 'OPEN' ? 'current' : 'others';
  }
  return application.status === 'OFFERED' ? 'offers' : stage === 'OVER' || stage === 'ARCHIVED' ? 'earlier' : 'current';
}

/** @param {import('../state/loan-words.js').Text} title @param {unknown[]} parts */
const section = (title, parts) => (parts.length ? html`<h2>${loanText(title)}</h2>${parts}` : nothing);

/** @param {unknown[]} items */
const list = (items) => (items.length ? [html`<ul class="plain">${items}</ul>`] : []);

/** @param {Allocation} allocation an allocation for which the user has not applied */
const otherAllocationItem = (allocation) => html`
  <li><a href=${drawUrl(allocation)}>${allocation.terms.title}</a>
    <small>${formatTerm(allocation.terms)} · ${loanText(
      `stage-${/** @type {'OPEN'} */ (allocation.stage)}`,
    )}</small></li>`;
