/** Lends a place to a user directly, without a draw. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { isoDate, libraryNow } from '../../times.js';
import { say } from '../../words.js';
import { attempt, desk, showDialog, branchPath } from '../desk.js';
import {
  submitChange,
  extensionField,
  groupPlaces,
  placeInArea,
  placeName,
  cancelConflictsBox,
  termFields,
  termError,
} from './loan-parts.js';
import { form, reasonField } from '../parts.js';
import { choosePerson, chosenPerson, personPicker } from '../who.js';

/** @typedef {import('./loan-parts.js').Place} Place */

/** @returns {Promise<Place[]>} */
export const fetchPlaces = async () => (await ask(`${branchPath(desk.branch)}/loanPlaces`)).places;

/** @param {Place} place */
export const placeState = (place) =>
  place.out_of_order ? 'broken' : place.loan_ids.length ? 'lent' : place.allocation_ids.length ? 'aside' : 'free';

/**
 * Opens the lending form, offering only the places that are free now. To lend a place that becomes free later, staff
 * select it in the list of places instead.
 */
export const lendFreePlace = () =>
  attempt(async () => {
    const freePlaces = (await fetchPlaces()).filter((place) => placeState(place) === 'free');
    if (freePlaces.length) {
      openLendingForm(freePlaces);
    } else {
      desk.problem = say('lending.none-free');
    }
  });

/**
 * Renders either the "cancel reservations" checkbox or the reason field, never both. A reason entered for the loan
 * would otherwise also be shown to the users whose reservations are cancelled.
 */
const reservationsOrReason = () => (desk.refusal === 'SEAT_HAS_RESERVATIONS' ? cancelConflictsBox() : reasonField());

/** @param {Place[]} places the places to choose from */
export function openLendingForm(places) {
  const groups = groupPlaces(places);
  choosePerson(undefined);
  showDialog(() =>
    form(
      say('lending.lend'),
      html`
    ${personPicker()}
    <label class="field">${say('lending.place')}
      <select name="place">${groups.map(
        (group) =>
          html`<optgroup label=${group.name}>${group.places.map(
            (each) => html`
        <option value=${each.id}>${placeInArea(each)}</option>`,
          )}</optgroup>`,
      )}</select></label>
    ${termFields(isoDate(libraryNow()))}
    ${extensionField()}
    ${reservationsOrReason()}`,
      { text: say('lending.lend-now'), send },
    ),
  );
}

/** @param {Record<string, string>} values */
async function send(values) {
  const user = chosenPerson();
  desk.problem = user ? termError(values) : say('lending.whom-missing');
  if (user && !desk.problem) {
    const loan = await submitChange('/v1/loans', {
      place_id: Number(values.place),
      user: String(user.id),
      first_day: values.first_day,
      last_day: values.last_day,
      extension_days: Number(values.extension_days),
      reason: values.reason,
      cancel_reservations: Boolean(values.cancel_reservations),
    });
    desk.statusMessage = say('lending.said-lent', { name: loan.user_name, place: placeName(loan.place) });
  }
}
