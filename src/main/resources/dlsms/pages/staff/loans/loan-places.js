/** Shows the places that a branch can lend, and lets staff add them, remove them or mark them as out of order. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { sayCount, toSearchText, say } from '../../shared/base/words.js';
import { placesNamed } from '../../shared/domain/places.js';
import { areaChoices, checkbox, form, select, inputValue } from '../common/components.js';
import {
  loadAllPages,
  areaName,
  attempt,
  desk,
  showDialog,
  branchPath,
  seatName,
  branchSeats,
  show,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { withPageData } from '../common/view-state.js';
import { fetchPlaces, openLendingForm, placeState } from './lend.js';
import { allocationLink, openLoan } from './loan.js';
import {
  submitChange,
  afterChange,
  filterButtons,
  holderName,
  groupPlaces,
  placeInArea,
  placeName,
  publicReasonField,
  formatTerm,
  enumLabel,
} from './loan-parts.js';

/** @typedef {import('./loan-parts.js').Place} Place */
/** @typedef {import('./loan-parts.js').Group} Group */
/** @typedef {import('./loan.js').Loan} Loan */

/** The number of places that a collapsed group shows. It is capped because each place is a tab stop. */
const collapsedPlacesMax = 60;

const states = ['free', 'lent', 'aside', 'broken'];

const state = {
  /** The branch whose places are loaded. */
  branch: '',
  /** @type {Group[]} */
  groups: [],
  query: '',
  filter: 'all',
  /**
   * The names of the groups that are expanded to show all their places.
   * @type {Set<string>}
   */
  whole: new Set(),
};

/** @type {import('./part.js').Part} */
export const loanPlacesPage = {
  async read() {
    const { branch } = desk;
    const groups = groupPlaces(await fetchPlaces());
    if (branch === desk.branch) {
      Object.assign(state, { branch, groups });
    }
  },
  buttons: () => html`<button id="add-places" class="main" ?disabled=${state.branch !== desk.branch}
    @click=${openAddDialog}>${say('lending.add-places')}</button>`,
  view: () => withPageData(list, state.groups.length ? '' : say('lending.no-places')),
};

function list() {
  const query = toSearchText(state.query);
  const matchesSearch = (/** @type {Place} */ place) =>
    ['all', placeState(place)].includes(state.filter)
    && (toSearchText(place.label).includes(query) || toSearchText(areaName(place.area)).includes(query));
  const matchingGroups = state.groups
    .map((group) => ({ group, places: group.places.filter(matchesSearch) }))
    .filter(({ places }) => places.length);
  return html`
    <label class="field search">${say('lending.find-place')}
      <input type="search" .value=${state.query}
        @input=${(/** @type {Event} */ event) => {
          state.query = inputValue(event);
          show();
        }}></label>
    ${filterButtons('place', ['all', ...states], state.filter, (each) => {
      state.filter = each;
      show();
    })}
    ${matchingGroups.map(({ group, places }) => card(group, places))}
    <p class="small" role="status">${matchingGroups.length ? '' : say('lending.no-place-found')}</p>`;
}

/** @param {Group} group @param {Place[]} matchingPlaces */
function card(group, matchingPlaces) {
  const isExpanded = state.whole.has(group.name);
  const freePlaces = matchingPlaces.filter((place) => placeState(place) === 'free');
  const counts = states.map(
    (each) => `${enumLabel('place', each)}: ${group.places.filter((place) => placeState(place) === each).length}`,
  );
  return html`<section class="card area-card">
    <div class="row"><h2 class="grow">${group.name}<small>${counts.join(' · ')}</small></h2>
      ${
        freePlaces.length > 1
          ? html`<button class="quiet" data-does="remove-free" @click=${() => openRemoveDialog(freePlaces)}>${say(
              'lending.remove-free',
            )}<span class="unseen">: ${group.name}</span></button>`
          : nothing
      }</div>
    <ul class="chips">${(isExpanded ? matchingPlaces : matchingPlaces.slice(0, collapsedPlacesMax)).map(
      (place) => html`<li>
      <button class="seat-chip ${placeState(place)}" data-place=${place.label} @click=${() => openPlace(place)}>
        ${place.label} <small>${enumLabel('place', placeState(place))}</small></button></li>`,
    )}</ul>
    ${
      matchingPlaces.length > collapsedPlacesMax
        ? html`<button class="quiet" aria-expanded=${isExpanded}
      @click=${() => {
        state.whole[isExpanded ? 'delete' : 'add'](group.name);
        show();
      }}>${isExpanded ? say('lending.show-fewer') : say('lending.show-all', { count: matchingPlaces.length })}</button>`
        : nothing
    }
  </section>`;
}

// One place ----------------------------------------------------------------------------------------------------------

/** @param {Place} place */
const openPlace = (place) =>
  attempt(async () => {
    /** @type {Loan[]} */
    const matchingLoans = await loadAllPages(
      `${branchPath(desk.branch)}/loans?query=${encodeURIComponent(place.label)}`,
      'loans',
    );
    const loans = matchingLoans.filter((each) => each.place.id === place.id);
    showDialog(() =>
      form(
        placeInArea(place),
        html`
    <p>${enumLabel('place-is', placeState(place))} ${place.allocation_ids.map(allocationLink)}</p>
    ${
      loans.length
        ? html`<ul class="loans-of">${loans.map(
            (each) => html`<li>
      <button type="button" class="quiet" @click=${() => openLoan(each)}>${holderName(each)}</button>
      <span class="grow">${formatTerm(each)}</span></li>`,
          )}</ul>`
        : nothing
    }`,
        undefined,
        html`
    ${
      place.out_of_order
        ? html`
      <button type="button" data-does="repair" @click=${() => repair(place)}>${say('lending.repaired')}</button>`
        : html`
      <button type="button" data-does="lend" @click=${() => openLendingForm([place])}>${say('lending.lend')}</button>
      <button type="button" data-does="break" @click=${() => markBroken(place, loans)}>${enumLabel(
        'place',
        'broken',
      )}</button>`
    }
    ${
      loans.length || place.allocation_ids.length
        ? nothing
        : html`
      <button type="button" class="danger" @click=${() => openRemoveDialog([place])}>${say('staff.remove')}</button>`
    }`,
      ),
    );
  });

/** @param {Place} place @param {object} body */
const setOutOfOrder = (place, body) => submitChange(`/v1/loanPlaces/${place.id}:setOutOfOrder`, body);

/** @param {Place} place */
const repair = (place) =>
  attempt(
    () => setOutOfOrder(place, { out_of_order: false }),
    say('lending.said-repaired', { place: placeName(place) }),
  );

/** @param {Place} place @param {Loan[]} loans */
const markBroken = (place, loans) =>
  showDialog(() =>
    form(
      `${enumLabel('place', 'broken')}: ${placeName(place)}`,
      html`
  <p>${say('lending.broken-what')}</p>
  ${place.seat_id ? html`<p class="alert">${say('lending.broken-seat')}</p>` : nothing}
  ${loans
    .filter((each) => each.state !== 'OVER')
    .map(
      (each) => html`
    <p class="alert">${say('lending.broken-ends', { name: holderName(each) })}</p>`,
    )}
  ${publicReasonField()}`,
      {
        text: say('lending.mark-broken'),
        said: say('lending.said-broken', { place: placeName(place) }),
        send: (values) => setOutOfOrder(place, { out_of_order: true, reason: values.reason }),
      },
    ),
  );

/** @param {Place[]} places */
const openRemoveDialog = (places) =>
  showDialog(() =>
    form(
      say('staff.remove'),
      html`
  <p>${sayCount('lending.remove', places.length, {
    first: placeName(places[0]),
    last: placeName(places[places.length - 1]),
  })}</p>`,
      {
        text: say('staff.remove'),
        send: async () => {
          let keptCount = 0;
          for (const place of places) {
            try {
              await ask(`/v1/loanPlaces/${place.id}`, { verb: 'DELETE' });
            } catch (error) {
              // LOAN_PLACE_UNKNOWN is ignored, because it means that an earlier attempt removed the place. PLACE_IN_USE
              // can occur even for a free place, if past loans refer to it.
              const reason = error instanceof Problem ? error.reason : '';
              if (reason === 'PLACE_IN_USE' && places.length > 1) {
                keptCount += 1;
              } else if (reason !== 'LOAN_PLACE_UNKNOWN') {
                throw error;
              }
            }
          }
          afterChange();
          feedback.confirm(
            say(keptCount ? 'lending.said-some-removed' : 'lending.said-removed', {
              count: places.length - keptCount,
              kept: keptCount,
            }),
          );
        },
      },
    ),
  );

// New places ---------------------------------------------------------------------------------------------------------

function openAddDialog() {
  const existingPlaces = state.groups.flatMap((group) => group.places);
  const areaIds = [...existingPlaces.map((place) => place.area), ...desk.areas.map((each) => each.id)];
  const areas = new Set(areaIds.map(areaName));
  const usedSeatIds = new Set(existingPlaces.map((place) => place.seat_id));
  const selection = { kind: 'LOCKER', area: desk.areas[0]?.id ?? '' };
  const fieldSetter = (/** @type {'kind' | 'area'} */ name) => (/** @type {Event} */ event) => {
    selection[name] = inputValue(event);
    show();
  };
  const kinds = ['LOCKER', 'CARREL', 'SEAT'].map((id) => ({ id, text: enumLabel('kinds', id) }));
  showDialog(() =>
    form(
      say('lending.add-places'),
      html`
    ${select(say('lending.kind'), 'kind', kinds, selection.kind, fieldSetter('kind'))}
    ${
      selection.kind === 'SEAT'
        ? html`
      ${select(say('staff.area'), 'seats-area', areaChoices(), selection.area, fieldSetter('area'))}
      ${seatBoxes(branchSeats(selection.area).filter((seat) => !usedSeatIds.has(seat.id)))}`
        : labelFields([...areas])
    }`,
      { text: say('staff.add'), send: sendPlaces },
    ),
  );
}

/** @param {string[]} areas the suggestions for the area field */
const labelFields = (areas) => html`
  <label class="field">${say('staff.area')}
    <input name="area" required maxlength="100" autocomplete="off" list="known-areas"></label>
  <datalist id="known-areas">${areas.map((each) => html`<option value=${each}></option>`)}</datalist>
  <label class="field">${say('lending.labels')} <small>${say('lending.labels-how')}</small>
    <textarea name="labels" required rows="3" placeholder="L001-L900"></textarea></label>`;

/** @param {import('../common/desk.js').Seat[]} seatList */
const seatBoxes = (seatList) => html`
  <p class="small">${say('lending.seats-how')}</p>
  <fieldset class="singles"><legend>${enumLabel('kinds', 'SEAT')}</legend>
    ${
      seatList.length ? seatList.map((seat) => checkbox(seatName(seat), `seat-${seat.id}`)) : say('lending.no-seats')
    }</fieldset>`;

/** @param {Record<string, string>} values */
async function sendPlaces(values) {
  const ids = Object.keys(values)
    .filter((name) => name.startsWith('seat-'))
    .map((name) => Number(name.slice(5)));
  if (values.kind === 'SEAT' && !ids.length) {
    feedback.showProblem(say('lending.place-missing'));
    return;
  }
  const { added, skipped } = await submitChange(`${branchPath(desk.branch)}/loanPlaces`, {
    kind: values.kind,
    area: placesNamed(desk.areas, values.area ?? '')[0]?.id ?? values.area,
    labels: values.labels,
    seat_ids: ids,
  });
  feedback.confirm(say(skipped ? 'lending.said-some-added' : 'lending.said-added', { added, skipped }));
}
