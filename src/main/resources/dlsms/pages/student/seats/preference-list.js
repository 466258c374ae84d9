/** The list in which users order and edit their preferences for the daily draw. It is loaded on demand. */

import { html, nothing } from '../../lib/lit-html.js';
import { featureName } from '../../shared/domain/features.js';
import { say } from '../../shared/base/words.js';
import { seatTextValues, areaName, locationText } from '../state/names.js';
import * as place from '../state/place.js';
import { isFavourite } from './choice.js';
import { anySeatIn, editedPreference, editPreference, seatsMatching } from './draw-preferences.js';
import { areasWithSeats, featuresIn } from './header.js';
import { seatTitle } from './rooms.js';
import { selectValue } from './select-value.js';

/** @typedef {import('./draw-preferences.js').Preference} Preference */

const preferencesMax = 5;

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

/** @param {Preference[]} preferences @param {number} index @param {(next: Preference[]) => void} save */
function item(preferences, index, save) {
  const [title, description] = describe(preferences[index]);
  const isOpen = editedPreference() === index;
  const replace = (/** @type {Preference[]} */ ...replacements) =>
    save(preferences.flatMap((old, at) => (at === index ? replacements : old)));
  const moveUp = () => {
    editPreference(index - 1);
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
            editPreference(undefined);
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
    const index = wholeBranchIndex < 0 ? preferences.length : wholeBranchIndex;
    editPreference(index);
    save([
      ...preferences.slice(0, index),
      anySeatIn(wholeBranchIndex < 0 ? '' : place.area),
      ...preferences.slice(index),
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
