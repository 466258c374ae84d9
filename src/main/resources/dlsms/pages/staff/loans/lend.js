/** Lends a place to a user directly, without a draw. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { isoDate, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { reasonField } from '../common/components.js';
import { attempt, desk, branchPath, loadAllPages } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { SeatPicker } from '../common/seat-picker.js';
import { choosePerson, chosenPerson, personPicker } from '../common/user-picker.js';
import {
  submitChange,
  enumLabel,
  extensionField,
  placeChoices,
  placeName,
  termFields,
  termError,
} from './loan-parts.js';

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
      /** @type {{place: Place}[]} */
      const overdueLoans = await loadAllPages(`${branchPath(desk.branch)}/loans?filter=OVERDUE`, 'loans');
      openLendingForm(freePlaces, new Set(overdueLoans.map((loan) => loan.place.id)));
    } else {
      feedback.showProblem(say('lending.none-free'));
    }
  });

/**
 * @param {Place[]} places the places to choose from
 * @param {Set<number>} overdueIds the places whose key is overdue. They come last, because no key can be issued yet
 */
export function openLendingForm(places, overdueIds = new Set()) {
  const choices = [
    ...placeChoices(places.filter(({ id }) => !overdueIds.has(id))),
    ...placeChoices(places.filter(({ id }) => overdueIds.has(id))).map((choice) => ({
      ...choice,
      more: `${choice.more} · ${enumLabel('key', 'OVERDUE')}`,
    })),
  ];
  const picker = new SeatPicker(choices[0].id, 'place');
  choosePerson(undefined);
  showChangeDialog({
    title: say('lending.lend'),
    content: (displaces) =>
      html`
    ${personPicker()}
    ${picker.render(say('lending.place'), choices)}
    ${termFields(isoDate(libraryNow()))}
    ${extensionField()}
    ${displaces ? html`<p class="small">${say('lending.no-reason')}</p>` : reasonField()}`,
    action: () => say('lending.lend-now'),
    previewRequest: (values) =>
      inputError(values) ? undefined : { path: '/v1/loans:preview', body: loanRequest(values) },
    send,
  });
}

/** @param {Record<string, string>} values */
const inputError = (values) => (chosenPerson() ? termError(values) : say('lending.whom-missing'));

/** @param {Record<string, string>} values */
const loanRequest = (values) => ({
  place_id: Number(values.place),
  user: String(chosenPerson()?.id),
  first_day: values.first_day,
  last_day: values.last_day,
  extension_days: Number(values.extension_days),
});

/** @param {Record<string, string>} values @param {boolean} displaces */
async function send(values, displaces) {
  feedback.showProblem(inputError(values));
  if (!feedback.problem) {
    const loan = await submitChange('/v1/loans', {
      ...loanRequest(values),
      reason: values.reason,
      cancel_reservations: displaces,
    });
    feedback.confirm(say('lending.said-lent', { name: loan.user_name, place: placeName(loan.place) }));
  }
}
