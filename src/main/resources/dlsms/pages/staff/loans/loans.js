/** The searchable list of a branch's loans, for desk staff. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { saveTable } from '../common/components.js';
import { loadAllPages, areaName, attempt, desk, may, branchPath } from '../common/desk.js';
import { withPageData } from '../common/view-state.js';
import { lendFreePlace } from './lend.js';
import { actionButton, keyState, lastUse, loanState, nextAction, openLoan } from './loan.js';
import { filterButtons, holderName, PagedList, placeName, table, formatTerm, enumLabel } from './loan-parts.js';

/** @typedef {import('./loan.js').Loan} Loan */

const filters = ['CURRENT', 'WITHOUT_KEY', 'OVERDUE', 'UNUSED', 'ALL'];

/** @type {PagedList<Loan>} */
const list = new PagedList(
  'loans',
  'CURRENT',
  (filter) => `${branchPath(desk.branch)}/loans?${filter === 'CURRENT' ? '' : `filter=${filter}&`}`,
);

/** @type {import('./part.js').Part} */
export const loansPage = {
  arrive(detail) {
    list.query = '';
    list.filter = detail === 'overdue' ? 'OVERDUE' : 'CURRENT';
  },
  read: () => list.read(),
  buttons: () => html`
    ${may('manage') ? html`<button id="save" @click=${saveList}>${say('staff.export')}</button>` : nothing}
    <button id="lend" class="main" @click=${lendFreePlace}>${say('lending.lend')}</button>`,
  view: () => html`
    ${list.searchField(say('lending.find-loan'), openLoan)}
    ${filterButtons('loans', filters, list.filter, (each) => list.setFilter(each))}
    ${withPageData(
      () => html`
      ${
        list.isKnown && list.items.length
          ? table(
              say('lending.loans'),
              ['lending.holder', 'lending.place', 'lending.term', 'lending.last-use', 'lending.key'],
              list.items.map(row),
            )
          : nothing
      }
      ${list.footer(say(list.query || list.filter !== 'CURRENT' ? 'lending.no-loan-found' : 'lending.no-loans'))}`,
    )}`,
};

/** @param {Loan} loan */
const row = (loan) => html`<tr data-holder=${loan.student_id}>
  <td><button class="name" @click=${() => openLoan(loan)}>${holderName(loan)}</button><br>
    <small>${loan.student_id}</small></td>
  <td>${placeName(loan.place)}<br><small>${areaName(loan.place.area)}</small></td>
  <td>${formatTerm(loan)}<br><small>${loanState(loan)}</small></td>
  <td class="last-use">${lastUse(loan)}</td>
  <td class=${loan.overdue ? 'overdue' : nothing} data-key=${loan.key_state}>${keyState(loan)}</td>
  <td class="number">${actionButton(nextAction(loan), placeName(loan.place))}</td></tr>`;

/** Exports all loans that match the search and the filter, including those that are not shown yet. */
const saveList = () =>
  attempt(async () => {
    /** @type {Loan[]} */
    const matchingLoans = await loadAllPages(`${list.address}&page_size=2000`, 'loans', { isDownload: true });
    /** @type {import('../../shared/base/words.js').Text[]} */
    const titles = [
      'staff.name',
      'staff.id',
      'staff.area',
      'lending.kind',
      'lending.place',
      'lending.first-day',
      'lending.last-day',
      'staff.standing',
      'lending.key',
      'lending.last-use',
    ];
    saveTable('loans.csv', [
      titles.map((each) => say(each)),
      ...matchingLoans.map((loan) => [
        holderName(loan),
        loan.student_id,
        areaName(loan.place.area),
        enumLabel('kind', loan.place.kind),
        loan.place.label,
        loan.first_day,
        loan.last_day,
        loanState(loan),
        keyState(loan),
        lastUse(loan, String),
      ]),
    ]);
  });
