/** The header in which users choose the branch, area, time and seat features. */

import { html } from '../../lib/lit-html.js';
import { allFeatures, featureName } from '../../shared/domain/features.js';
import { formatEnd, formatTimeOrDate } from '../../shared/base/times.js';
import { byName, say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { watchBranch, watchArea } from '../state/load.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';
import { favourites } from './choice.js';
import { areaDescription } from './pictures.js';
import { sizeFilter } from './rooms.js';
import { selectValue } from './select-value.js';
import { seatCountFilter } from './together.js';

export function toggleTimePicker() {
  if (selection.isPickingTime) {
    selection.closeTimePicker();
  } else {
    selection.openTimePicker();
  }
  show();
}

/** @param {import('../state/types.js').Seat[]} seats */
export const featuresIn = (seats) =>
  allFeatures().filter((each) => seats.some((seat) => seat.features?.includes(each)));

/** @param {string} feature */
function toggle(feature) {
  selection.toggleFeature(feature);
  show();
}

/** Returns the ids and names of the areas that have seats. */
export function areasWithSeats() {
  const ids = new Set([...(place.live?.seats.values() ?? [])].map((seat) => seat.area ?? ''));
  const names = new Map(place.areas.map((each) => [each.id, each.name]));
  return [...ids].map((id) => ({ id, name: names.get(id) || id })).sort((one, other) => byName(one.name, other.name));
}

/**
 * @param {import('../../shared/domain/availability.js').Wish} wish
 * @param {'desks' | 'rooms'} kind what the page shows
 */
export function seatsHeader(wish, kind, showsSeats = true) {
  const seats = [...(place.live?.seats.values() ?? [])].filter((seat) => seat.area === place.area);
  // A selected filter stays visible in an area without that feature, so that it can be turned off.
  const usefulFeatures = featuresIn(seats).filter((each) => each !== 'group_room' || !seats.every(isRoom));
  const shownFeatures = [...new Set([...allFeatures(), ...selection.features])].filter(
    (each) => each !== 'favourite' && (usefulFeatures.includes(each) || selection.features.has(each)),
  );
  const favouriteIds = favourites();
  const hasFavourites =
    selection.features.has('favourite') || seats.some((seat) => favouriteIds.includes(seat.id ?? 0));
  return html`
    <header>
      <h1 class="unseen">${say('seats.title')}</h1>
      <div class="row">
        <div class="grow">
          <select class="branch" aria-label=${say('seats.branch')}
              @change=${(/** @type {Event} */ e) => {
                if (selectValue(e) !== place.branch) {
                  watchBranch(selectValue(e));
                  show();
                }
              }}>
            ${place.branches.map(
              (each) => html`
              <option value=${each.id} ?selected=${each.id === place.branch}>${each.name}</option>`,
            )}
          </select>
          <select class="area" aria-label=${say('seats.area')}
              @change=${(/** @type {Event} */ e) => watchArea(selectValue(e))}>
            ${areasWithSeats().map(
              ({ id, name }) => html`
              <option value=${id} .selected=${id === place.area}>${name}</option>`,
            )}
          </select>
        </div>
        <button class="quiet view" ?hidden=${!showsSeats}
            @click=${() => {
              selection.chooseView(kind, !selection.isList[kind]);
              show();
            }}>
          ${selection.isList[kind] ? say('seats.as-plan') : say('seats.as-list')}</button>
      </div>
      ${areaDescription()}
      <div class="filters" role="group" aria-label=${say('seats.filters')}>
        <button class="chip when" aria-expanded=${selection.isPickingTime} aria-haspopup="dialog"
            ?disabled=${selection.isMoving} @click=${toggleTimePicker}>
          ${selection.start ? formatTimeOrDate(wish.from) : say('when.now')} –
          ${formatEnd(wish.until, wish.from)}</button>
        ${sizeFilter(seats)}
        ${[...shownFeatures, ...(hasFavourites ? ['favourite'] : [])].map(
          (each) => html`
          <button class="chip" aria-pressed=${selection.features.has(each)} @click=${() => toggle(each)}>
            ${each === 'favourite' ? say('feature.favourite') : featureName(each)}</button>`,
        )}
        ${seatCountFilter(seats)}
      </div>
    </header>`;
}
