/** Lists the allocations of a branch and describes their terms. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { sayCount, say } from '../../shared/base/words.js';
import { desk } from '../common/desk.js';
import { withPageData } from '../common/view-state.js';
import { formatLoanDeadline, table, formatTerm, enumLabel } from './loan-parts.js';
import { sourceFact } from './number-source.js';

/** @typedef {import('../common/desk.js').Schemas['Allocation']} Allocation */

/**
 * The allocations of all branches.
 * @type {Allocation[]}
 */
let allAllocations = [];

/** @type {import('./part.js').Part} */
export const allocationsPage = {
  read: async () => {
    allAllocations = (await ask('/v1/allocations')).allocations;
  },
  buttons: () => html`<a class="button" href="#loans/announce">${say('lending.announce')}</a>`,
  view() {
    const branchAllocations = allAllocations.filter((each) => each.terms.branch === desk.branch);
    return html`
      <p class="lead">${say('lending.allocations-how')}</p>
      ${withPageData(
        () =>
          table(
            say('lending.allocations'),
            ['lending.title-field', 'staff.standing', 'lending.places', 'lending.tickets'],
            branchAllocations.map(row),
          ),
        branchAllocations.length ? '' : say('lending.no-allocations'),
      )}`;
  },
};

/** @param {Allocation} each */
const row = (each) => html`<tr>
  <td><a href="#loans/allocations/${each.id}">${each.terms.title}</a><br><small>${formatTerm(each.terms)}</small></td>
  <td class=${each.stage === 'AWAITS_NUMBER' ? 'overdue' : nothing}>${enumLabel('stage', each.stage)}</td>
  <td>${each.place_count}</td><td>${each.ticket_count}</td>
  <td class="number"><a href="/draw/${each.id}">${say('lending.public-page')}<span class="unseen">: ${
    each.terms.title
  }</span></a></td></tr>`;

/**
 * Returns an allocation's terms as label-value pairs, for the pre-announcement summary and the allocation page.
 * @param {Allocation['terms']} terms
 * @returns {[import('../../shared/base/words.js').Text, import('../common/desk.js').Drawn | string][]}
 */
export const termFacts = (terms) => [
  ['lending.term', formatTerm(terms)],
  ['lending.deadline', formatLoanDeadline(terms.apply_until_time)],
  ['lending.accounts', say(terms.unconfirmed_accounts ? 'lending.all-accounts' : 'lending.confirmed-only')],
  ['lending.groups', terms.groups.join(', ') || say('lending.everybody')],
  ['lending.weights', terms.weights.map((each) => `${each.group} × ${each.weight}`).join(', ') || say('lending.equal')],
  ['lending.number', sourceFact(terms.number)],
  ['lending.substitute', sourceFact(terms.substitute)],
  ['lending.answer-hours', String(terms.answer_hours)],
  [
    'lending.extension',
    terms.extension_days ? sayCount('lending.extension-count', terms.extension_days) : say('lending.no-extension'),
  ],
  ['lending.note', terms.note],
];
