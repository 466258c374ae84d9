/**
 * The two-step application form: the user chooses places and then ranks them. The steps are separate so that a growing
 * preference list never shifts the place buttons under the user's finger.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { byName, toSearchText } from '../../shared/base/words.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { placeName, loanText } from '../state/loan-words.js';
import { anyPlaceName } from '../state/names.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';
import * as session from '../state/session.js';
import { submitChange, showAndFocus, showTop } from './loan-actions.js';

/** @typedef {import('../state/loan-data.js').Allocation} Allocation */
/** @typedef {import('../state/loan-data.js').Place} Place */

const preferencesMax = 20;

/** The maximum number of places shown at a time. */
const placesPerPage = 50;

const draft = {
  /** The user and the allocation that the draft belongs to. The draft survives navigation to another page. */
  user: 0,
  allocation: 0,
  /** @type {Place[]} sorted by area and label */
  places: [],
  /** @type {Place[]} */
  wishes: [],
  anyOther: false,
  isOrdering: false,
  search: '',
  area: '',
  /** The index of the first search result that is shown. */
  from: 0,
};

/** @param {Allocation} allocation @param {import('../state/loan-data.js').Application} [application] */
export const choosePreferences = ({ id }, application) =>
  attempt(async () => {
    const { places } = /** @type {Allocation} */ (await ask(`/v1/allocations/${id}`));
    if (draft.user !== session.user?.id || draft.allocation !== id) {
      Object.assign(draft, {
        user: session.user?.id,
        allocation: id,
        wishes: [...(application?.wishes ?? [])],
        anyOther: application?.any_other ?? false,
        isOrdering: Boolean(application),
        search: '',
        area: '',
        from: 0,
      });
    }
    draft.places = places
      .map((each) => ({ ...each, area: anyPlaceName(each) }))
      .sort((one, other) => byName(one.area, other.area) || byName(one.label, other.label));
    if (route.tab === 'loans') {
      // Add a history entry so that the back button returns to the allocations. After a reload, it already exists.
      history[history.state?.wishesFor ? 'replaceState' : 'pushState']({ wishesFor: id }, '');
      showTop();
    }
  });

function close() {
  draft.allocation = 0;
  if (history.state?.wishesFor) {
    history.back();
  }
  showTop();
}

/**
 * Renders the application form, or returns undefined if the form is not open.
 * @param {import('../state/loan-data.js').Overview} all
 */
export function preferencesPage({ allocations, applications }) {
  const allocation = allocations.find(({ id }) => id === draft.allocation && id === history.state?.wishesFor);
  if (!allocation || draft.user !== session.user?.id) {
    return undefined;
  }
  const withdrawnIds = new Set(allocation.out_place_ids);
  const isOpen = allocation.stage === 'OPEN';
  return html`
    <main class="reads loans wishes">
      <div>
        <h1 tabindex="-1">${loanText(draft.isOrdering ? 'order-title' : 'choose')}</h1>
        <small>${allocation.terms.title}</small>
      </div>
      ${
        !isOpen
          ? html`<p class="alert" role="alert">${loanText('too-late')}</p>`
          : draft.isOrdering
            ? orderingStep(
                withdrawnIds,
                applications.some((each) => each.allocation_id === allocation.id),
              )
            : selectionStep(withdrawnIds)
      }
      <button class="quiet discard" @click=${close}>${loanText('discard')}</button>
      ${isOpen && !draft.isOrdering ? nextStep() : nothing}
    </main>`;
}

/** @param {boolean} isOrdering */
function showStep(isOrdering) {
  draft.isOrdering = isOrdering;
  feedback.clearNotice();
  showTop();
}

// The first step: choosing places -------------------------------------------------------------------------------------

/**
 * @param {Place} place
 * @returns {number} the place's rank among the wishes, or 0 if it is not chosen
 */
const rankOf = (place) => draft.wishes.findIndex(({ id }) => id === place.id) + 1;

/** @param {Place} place */
function toggle(place) {
  const values = { place: placeName(place), number: draft.wishes.length + 1 };
  if (rankOf(place)) {
    draft.wishes.splice(rankOf(place) - 1, 1);
    feedback.confirm(loanText('said-removed', values));
  } else if (draft.wishes.length < preferencesMax) {
    draft.wishes.push(place);
    feedback.confirm(loanText('said-wish', values));
  } else {
    feedback.confirm(loanText('full', { max: preferencesMax, count: preferencesMax }));
  }
  show();
}

/** Returns the places whose name or area contains every word of the search. */
function matchingPlaces() {
  const words = toSearchText(draft.search).split(/\s+/).filter(Boolean);
  return draft.places.filter(
    (place) =>
      (!draft.area || place.area === draft.area)
      && words.every((word) => toSearchText(`${placeName(place)} ${place.area}`).includes(word)),
  );
}

/** @param {'search' | 'area'} field */
const filterHandler = (field) => (/** @type {Event} */ event) => {
  Object.assign(draft, { [field]: /** @type {HTMLInputElement} */ (event.target).value, from: 0 });
  show();
};

/** @param {Place[]} places */
const areasOf = (places) => [...new Set(places.map((each) => each.area))];

/** @param {Set<number>} withdrawnIds the places that staff have withdrawn */
function selectionStep(withdrawnIds) {
  const [areas, places] = [areasOf(draft.places), matchingPlaces()];
  const visiblePlaces = places.slice(draft.from, draft.from + placesPerPage);
  return html`
    <p>${loanText('choose-how', { max: preferencesMax, count: preferencesMax })}</p>
    <div class="narrow">
      <label>${loanText('search')}
        <input type="search" name="place" autocomplete="off" .value=${draft.search} @input=${filterHandler(
          'search',
        )}></label>
      ${
        areas.length > 1
          ? html`
        <label>${loanText('area')}
          <select name="area" @change=${filterHandler('area')}>${['', ...areas].map(
            (area) => html`
            <option value=${area} .selected=${area === draft.area}>${area || loanText('all-areas')}</option>`,
          )}
          </select></label>`
          : nothing
      }
    </div>
    <p class="small found" role="status">
      ${places.length ? loanText('found', { count: places.length }) : loanText('not-found')}</p>
    ${places.length > placesPerPage ? pager(places) : nothing}
    ${areasOf(visiblePlaces).map(
      (area) => html`
      <h2>${area}</h2>
      <ul class="places">${visiblePlaces
        .filter((each) => each.area === area)
        .map((each) => placeButton(each, withdrawnIds))}</ul>`,
    )}`;
}

/** @param {Place[]} places */
function pager(places) {
  const starts = Array.from({ length: Math.ceil(places.length / placesPerPage) }, (_, at) => at * placesPerPage);
  const hasAreas = areasOf(places).length > 1;
  const name = (/** @type {number} */ from) => {
    const [first, last] = [places[from], places[Math.min(from + placesPerPage, places.length) - 1]];
    return `${hasAreas ? `${first.area} ` : ''}${first.label} – ${last.area === first.area ? '' : `${last.area} `}${
      last.label
    }`;
  };
  const goToPage = (/** @type {number} */ from) => {
    draft.from = starts.includes(from) ? from : draft.from;
    show();
  };
  return html`
    <div class="row pages">
      <button aria-label=${loanText('page-before')} aria-disabled=${draft.from === 0}
        @click=${() => goToPage(draft.from - placesPerPage)}>‹</button>
      <select class="grow" name="range" aria-label=${loanText('range')}
          @change=${(/** @type {Event} */ e) => goToPage(Number(/** @type {HTMLSelectElement} */ (e.target).value))}>
        ${starts.map((from) => html`<option value=${from} .selected=${from === draft.from}>${name(from)}</option>`)}
      </select>
      <button class="page-after" aria-label=${loanText('page-after')}
        aria-disabled=${
          draft.from + placesPerPage >= places.length
        } @click=${() => goToPage(draft.from + placesPerPage)}>›</button>
    </div>`;
}

/**
 * Renders a place's button. A withdrawn place stays enabled if it is already chosen, so that it can be removed.
 * @param {Place} place
 * @param {Set<number>} withdrawnIds
 */
function placeButton(place, withdrawnIds) {
  const rank = rankOf(place);
  const name = [
    placeName(place),
    rank && loanText('wish', { number: rank }),
    withdrawnIds.has(place.id) && loanText('out'),
  ];
  return html`
    <li><button data-place=${place.label} aria-label=${name.filter(Boolean).join(', ')} aria-pressed=${rank > 0}
      data-number=${rank || nothing} ?disabled=${withdrawnIds.has(place.id) && !rank} @click=${() => toggle(place)}>
      ${place.label}</button></li>`;
}

const nextStep = () => html`
  <div class="next-step">
    <p>${
      draft.wishes.length < preferencesMax
        ? loanText('chosen', { count: draft.wishes.length, max: preferencesMax })
        : loanText('full', { max: preferencesMax, count: preferencesMax })
    }</p>
    <button class="main" @click=${() => showStep(true)}>${loanText('next')}</button>
  </div>`;

// The second step: ranking the places ---------------------------------------------------------------------------------

/**
 * Moves a preferred place up or down the ranking, and keeps the focus on it.
 * @param {number} at
 * @param {'up' | 'down'} direction
 */
function move(at, direction) {
  const to = direction === 'up' ? at - 1 : at + 1;
  const place = draft.wishes[at];
  if (draft.wishes[to]) {
    [draft.wishes[at], draft.wishes[to]] = [draft.wishes[to], place];
    feedback.confirm(loanText('said-wish', { place: placeName(place), number: to + 1 }));
    showAndFocus(`.order li:nth-child(${to + 1}) .${direction}`);
  }
}

/** @param {number} at */
function remove(at) {
  toggle(draft.wishes[at]);
  showAndFocus(`.order li:nth-child(${at + 1}) .remove`, '.add');
}

/** @param {Place} place @param {number} at @param {boolean} isWithdrawn */
function preferenceRow(place, at, isWithdrawn) {
  const name = { place: placeName(place) };
  return html`
    <li><b class="number">${at + 1}</b>
      <span class="grow">${name.place}<small>${place.area}${isWithdrawn ? ` · ${loanText('out')}` : ''}</small></span>
      <span class="moves">
        <button class="up" aria-label=${loanText('up', name)} aria-disabled=${at === 0}
          @click=${() => move(at, 'up')}>↑</button>
        <button class="down" aria-label=${loanText('down', name)} aria-disabled=${at === draft.wishes.length - 1}
          @click=${() => move(at, 'down')}>↓</button>
        <button class="remove" aria-label=${loanText('remove', name)} @click=${() => remove(at)}>✕</button>
      </span></li>`;
}

/** @param {Event} event */
function setAnyOther(event) {
  draft.anyOther = /** @type {HTMLInputElement} */ (event.target).checked;
  show();
}

/** @param {boolean} hasApplied */
function apply(hasApplied) {
  const body = { wishes: draft.wishes.map(({ id }) => id), any_other: draft.anyOther };
  return submitChange(`/v1/allocations/${draft.allocation}:apply`, body, () => {
    close();
    feedback.askForEmail(!hasApplied);
    return loanText(hasApplied ? 'said-changed' : 'applied');
  });
}

/** @param {Set<number>} withdrawnIds @param {boolean} hasApplied */
function orderingStep(withdrawnIds, hasApplied) {
  const { wishes, anyOther } = draft;
  return html`
    <p>${loanText(wishes.length ? 'order-how' : 'order-none')}</p>
    ${
      wishes.length
        ? html`
      <ol class="order">${wishes.map((each, at) => preferenceRow(each, at, withdrawnIds.has(each.id)))}</ol>`
        : nothing
    }
    <button class="add" @click=${() => showStep(false)}>${loanText('add')}</button>
    <ul class="switches"><li><label>${loanText(wishes.length ? 'take-any-other' : 'take-any')}
      <input type="checkbox" role="switch" name="any_other" .checked=${anyOther} @change=${setAnyOther}></label>
    </li></ul>
    <button class="main wide send" ?disabled=${!wishes.length && !anyOther} @click=${() => apply(hasApplied)}>
      ${loanText(hasApplied ? 'save' : 'apply')}</button>`;
}
