/** The editable list of seat preferences for the daily draw. */

import { html, nothing } from '../../lib/lit-html.js';
import { featureName } from '../../shared/domain/features.js';
import { say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { lastSeat } from '../state/last-seat.js';
import { seatTextValues, areaName, locationText } from '../state/names.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';
import { isFavourite } from './choice.js';
import { areasWithSeats, featuresIn } from './header.js';
import { seatTitle } from './rooms.js';
import { selectValue } from './select-value.js';

/** @typedef {{branch: string, area: string, features: string[], seat_id?: number}} Preference */

const preferencesMax = 5;

/** @type {number | undefined} the index of the preference that is being edited */
let editedIndex;

/** @param {string} area empty for the whole branch @param {string[]} features @returns {Preference} */
const anySeatIn = (area, features = []) => ({ branch: place.branch, area, features });

/** @param {Preference} preference */
export const seatsMatching = ({ seat_id: id, area, features }) =>
  [...(place.live?.seats.values() ?? [])].filter((seat) =>
    id ? seat.id === id : (!area || seat.area === area) && features.every((each) => seat.features.includes(each)),
  );

/**
 * Suggests the selected, favourite or last seat, then the area with the selected features, then the whole branch.
 * @param {import('../state/types.js').Seat[]} seats the seats of the area that match the filters
 * @returns {Preference[]}
 */
export function suggestedPreferences(seats) {
  const chosenSeat = seats.find(({ id }) => id === selection.chosen);
  const firstSeat = chosenSeat ?? seats.find(({ id }) => isFavourite(id)) ?? seats.find(({ id }) => id === lastSeat());
  const requiredFeatures = [
    seats.length && (chosenSeat ? [chosenSeat] : seats).every(isRoom) ? 'group_room' : [],
    selection.features.has('accessible') ? 'accessible' : [],
  ].flat();
  const features = [...new Set([...selection.features, ...requiredFeatures])].filter((each) => each !== 'favourite');
  return [
    firstSeat ? { ...anySeatIn(firstSeat.area), seat_id: firstSeat.id } : [],
    anySeatIn(place.area, features),
    anySeatIn('', requiredFeatures),
  ].flat();
}

/** Returns a preference's title and description. @param {Preference} preference */
function describe({ seat_id: id, branch, area, features }) {
  if (id) {
    const seat = place.live?.seats.get(id);
    return [
      seat ? seatTitle(seat) : say('seats.seat', seatTextValues(id)),
      isFavourite(id) ? say('daily.favourite') : areaName(area),
    ];
  }
  return [
    area ? areaName(area) : locationText({ branch }),
    [say('daily.any-seat'), ...features.map(featureName)].join(' · '),
  ];
}

/** @param {Preference} preference @param {(next: Preference) => void} replace */
function fields({ seat_id: id, area, features }, replace) {
  const seats = seatsMatching(anySeatIn(area));
  const withFeatureToggled = (/** @type {string} */ feature) =>
    features.includes(feature) ? features.filter((each) => each !== feature) : [...features, feature];
  return html`
    <label>${say('seats.area')}
      <select name="area" @change=${(/** @type {Event} */ event) => replace(anySeatIn(selectValue(event), features))}>
        ${[{ id: '', name: say('daily.any-area') }, ...areasWithSeats()].map(
          (each) => html`
          <option value=${each.id} .selected=${each.id === area}>${each.name}</option>`,
        )}</select></label>
    ${
      area
        ? html`<label>${say('scan.seat')}
      <select name="seat"
          @change=${(/** @type {Event} */ event) =>
            replace({ ...anySeatIn(area), seat_id: Number(selectValue(event)) })}>
        <option value="0" .selected=${!id}>${say('daily.any-seat')}</option>
        ${seats.map((seat) => html`<option value=${seat.id} .selected=${seat.id === id}>${seatTitle(seat)}</option>`)}
      </select></label>`
        : nothing
    }
    ${
      id
        ? nothing
        : html`<div class="lengths" role="group" aria-label=${say('seats.filters')}>
      ${[...new Set([...featuresIn(seats), ...features])].map(
        (each) => html`
        <button class="chip" aria-pressed=${features.includes(each)}
          @click=${() => replace(anySeatIn(area, withFeatureToggled(each)))}>${featureName(each)}</button>`,
      )}</div>`
    }`;
}

/** @param {number | undefined} index */
export function editPreference(index) {
  editedIndex = index;
  show();
}

/** @param {Preference[]} preferences @param {number} index @param {(next: Preference[]) => void} save */
function item(preferences, index, save) {
  const [title, description] = describe(preferences[index]);
  const isOpen = editedIndex === index;
  const replace = (/** @type {Preference[]} */ ...replacements) =>
    save(preferences.flatMap((old, at) => (at === index ? replacements : old)));
  const moveUp = () => {
    editedIndex = index - 1;
    save([
      ...preferences.slice(0, index - 1),
      preferences[index],
      preferences[index - 1],
      ...preferences.slice(index + 1),
    ]);
  };
  return html`
    <li><div class="row"><span class="rank" aria-hidden="true">${index + 1}</span>
        <div class="grow" id="preference-${index}"><b>${title}</b><small>${description}</small></div>
        <button class="quiet edit" aria-expanded=${isOpen} aria-describedby="preference-${index}"
          @click=${() => editPreference(isOpen ? undefined : index)}>
          ${isOpen ? say('seats.close') : say('daily.change')}</button></div>
      ${
        isOpen
          ? html`${fields(preferences[index], replace)}
        <div class="lengths">
          <button class="up" ?disabled=${!index} @click=${moveUp}>${say('daily.move-up')}</button>
          <button class="remove" ?disabled=${preferences.length === 1} @click=${() => {
            editedIndex = undefined;
            replace();
          }}>
            ${say('daily.remove')}</button></div>`
          : nothing
      }</li>`;
}

/** @param {Preference[]} preferences @param {(next: Preference[]) => void} save */
export function preferenceList(preferences, save) {
  const wholeBranchIndex = preferences.findIndex(
    ({ area, features }) => !area && features.every((each) => each === 'group_room'),
  );
  const add = () => {
    // Insert the new preference before the preference for the whole branch, if there is one. That one matches every
    // seat, so a later preference would never apply.
    editedIndex = wholeBranchIndex < 0 ? preferences.length : wholeBranchIndex;
    save([
      ...preferences.slice(0, editedIndex),
      anySeatIn(wholeBranchIndex < 0 ? '' : place.area),
      ...preferences.slice(editedIndex),
    ]);
  };
  return html`
    <section class="card preferences"><h2 class="small">${say('daily.preferences')}</h2>
      <ol>${preferences.map((_, index) => item(preferences, index, save))}</ol>
      ${wholeBranchIndex < 0 ? html`<small>${say('daily.no-priority')}</small>` : nothing}
      ${
        preferences.length < preferencesMax
          ? html`<button class="quiet add" @click=${add}>${say('daily.add')}</button>`
          : nothing
      }</section>`;
}
