/** Lets staff select the places of a new allocation, by area and kind or individually. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { checkbox } from '../common/components.js';
import { loadAllPages, desk, branchPath, show } from '../common/desk.js';
import { fetchPlaces } from './lend.js';
import { groupPlaces } from './loan-parts.js';

/** @typedef {import('../common/desk.js').Schemas['Allocation']} Allocation */
/** @typedef {import('./loan-parts.js').Place} Place */
/** @typedef {import('./loan-parts.js').Group} Group */
/** @typedef {{first_day: string, last_day: string}} Term */

const state = {
  /** The branch whose places are loaded. */
  branch: '',
  /** @type {Group[]} */
  groups: [],
  /**
   * The loan periods and the allocation periods, by id.
   * @type {Map<number, Term>}
   */
  loans: new Map(),
  /** @type {Map<number, Term>} */
  allocations: new Map(),
  /** @type {Set<number>} */
  ticked: new Set(),
  /**
   * The names of the groups that are expanded to show individual places.
   * @type {Set<string>}
   */
  unfolded: new Set(),
};

export function resetPlaces() {
  Object.assign(state, { branch: '', ticked: new Set(), unfolded: new Set() });
}

export async function loadPlaces() {
  const { branch } = desk;
  /** @type {[Place[], import('./loan.js').Loan[], {allocations: Allocation[]}]} */
  const [places, loans, { allocations }] = await Promise.all([
    fetchPlaces(),
    loadAllPages(`${branchPath(branch)}/loans?page_size=2000`, 'loans'),
    ask('/v1/allocations'),
  ]);
  if (branch === desk.branch) {
    state.branch = branch;
    state.groups = groupPlaces(places);
    state.loans = new Map(loans.map((each) => [each.id, each]));
    state.allocations = new Map(allocations.map((each) => [each.id, each.terms]));
  }
}

/** Whether a place is available for the whole period. The API refuses an allocation with an already committed place. */
function isFree(/** @type {Place} */ place, /** @type {Term} */ term) {
  const committedPeriods = [
    ...place.loan_ids.map((id) => state.loans.get(id)),
    ...place.allocation_ids.map((id) => state.allocations.get(id)),
  ];
  return (
    !place.out_of_order
    && !committedPeriods.some(
      (each) => each && each.last_day >= term.first_day && (!term.last_day || each.first_day <= term.last_day),
    )
  );
}

/**
 * Returns the groups, filtered to their selected and available places.
 * @param {Term} term
 * @returns {Group[]}
 */
export const chosenGroups = (term) =>
  (state.branch === desk.branch ? state.groups : [])
    .map(({ name, places }) => ({
      name,
      places: places.filter((each) => state.ticked.has(each.id) && isFree(each, term)),
    }))
    .filter((group) => group.places.length);

/** @param {Term} term */
export const placePicker = (term) =>
  state.groups.length
    ? state.groups.map((group) => placeGroupSelector(group, term))
    : html`<p>${say('lending.no-places')} <a href="#loans/places">${say('lending.add-places')}</a></p>`;

/** @param {Place[]} places */
const selectionHandler = (places) => (/** @type {Event} */ event) => {
  const { checked } = /** @type {HTMLInputElement} */ (event.target);
  places.forEach((each) => state.ticked[checked ? 'add' : 'delete'](each.id));
  show();
};

/** @param {Group} group @param {Term} term */
function placeGroupSelector(group, term) {
  const freePlaces = group.places.filter((each) => isFree(each, term));
  const selectedCount = freePlaces.filter((each) => state.ticked.has(each.id)).length;
  const unavailableCount = group.places.length - freePlaces.length;
  const isExpanded = state.unfolded.has(group.name);
  return html`<div class="group-choice">
    <div class="row">
      <label class="box grow"><input type="checkbox" data-group=${group.name} ?disabled=${!freePlaces.length}
          .checked=${
            selectedCount > 0 && selectedCount === freePlaces.length
          } .indeterminate=${selectedCount > 0 && selectedCount < freePlaces.length}
          @change=${selectionHandler(group.places)}>
        <span>${group.name}<br><small>${say('lending.ticked', { count: selectedCount, all: freePlaces.length })}${
          unavailableCount ? ` · ${say('lending.not-free', { count: unavailableCount })}` : ''
        }</small></span></label>
      <button type="button" class="quiet" aria-expanded=${isExpanded} ?disabled=${!freePlaces.length}
        @click=${() => {
          state.unfolded[isExpanded ? 'delete' : 'add'](group.name);
          show();
        }}>${say('lending.one-by-one')}<span class="unseen">: ${group.name}</span></button></div>
    ${
      isExpanded
        ? html`<div class="singles" role="group" aria-label=${group.name}>${freePlaces.map((each) =>
            checkbox(each.label, `place-${each.id}`, state.ticked.has(each.id), selectionHandler([each])),
          )}</div>`
        : nothing
    }</div>`;
}
