/** The controls for making several reservations at once: adjacent seats, and weekly repetition. */

import { html, nothing } from '../../lib/lit-html.js';
import { isRoom } from '../../standing.js';
import { isoDate, endAfter, libraryNow, toInstant, isoTime } from '../../times.js';
import { say } from '../../words.js';
import { page, show } from '../page.js';
import { daysAfter } from './slots.js';
import { requestedDayDrawTime, rulesAtRequestedStart } from './wish.js';

/** @typedef {import('../page.js').Seat} Seat */

const adjacentSeatsMax = 4;

/** The week counts offered for a weekly reservation. The largest covers a whole term. */
const weekChoices = [2, 3, 4, 6, 8, 10, 12, 15];

/**
 * Returns the maximum number of seats that one user may reserve at once.
 * @param {Seat[]} seats of the area
 */
function seatsMax(seats) {
  const {
    seats_at_a_time_max: simultaneousMax = adjacentSeatsMax,
    open_reservations_max: openReservationsMax = adjacentSeatsMax,
  } = rulesAtRequestedStart();
  return page.changing || requestedDayDrawTime()
    ? 1
    : Math.min(adjacentSeatsMax, simultaneousMax, openReservationsMax, seats.filter((each) => !isRoom(each)).length);
}

/** @param {Seat[]} seats of the area */
export const requestedSeatCount = (seats) => Math.max(Math.min(page.together, seatsMax(seats)), 1);

/** @param {Event} event */
const selectedNumber = (event) => Number(/** @type {HTMLSelectElement} */ (event.target).value);

/** @param {Seat[]} seats of the area */
export function seatCountFilter(seats) {
  const [countMax, selectedCount] = [seatsMax(seats), requestedSeatCount(seats)];
  const choose = (/** @type {Event} */ event) => {
    page.together = selectedNumber(event);
    page.chosen = undefined;
    show();
  };
  return countMax > 1
    ? html`
    <select class="chip together" aria-label=${say('several.seats')} @change=${choose}>
      ${Array.from(
        { length: countMax },
        (_, at) => html`<option value=${at + 1} .selected=${at + 1 === selectedCount}>
        ${at ? say('several.together', { count: at + 1 }) : say('several.alone')}</option>`,
      )}
    </select>`
    : nothing;
}

/** Returns the week counts that the rules allow for the chosen start. */
function possibleWeeks() {
  const {
    ahead_days_max: days = 366,
    ahead_hours_max: hours = Infinity,
    open_reservations_max: openReservationsMax,
  } = rulesAtRequestedStart();
  const { start } = page;
  return weekChoices.filter(
    (weeks) =>
      start
      && !page.changing
      && weeks * page.together <= (openReservationsMax ?? Infinity)
      && daysAfter(isoDate(start), 7 * (weeks - 1)) <= daysAfter(isoDate(libraryNow()), days)
      && start.getTime() - libraryNow().getTime() + (weeks - 1) * 168 * 3.6e6 <= hours * 3.6e6,
  );
}

export const requestedWeeks = () => (page.weeks > 1 && possibleWeeks().includes(page.weeks) ? page.weeks : 1);

export function weeksPicker() {
  const [weekCounts, selectedCount] = [possibleWeeks(), requestedWeeks()];
  return weekCounts.length
    ? html`
    <select name="weeks" aria-label=${say('several.repeat')}
        @change=${(/** @type {Event} */ event) => {
          page.weeks = selectedNumber(event);
          show();
        }}>
      ${[1, ...weekCounts].map(
        (count) => html`<option value=${count} .selected=${count === selectedCount}>
        ${count > 1 ? say('several.weeks', { count }) : say('several.once')}</option>`,
      )}
    </select>`
    : nothing;
}

/**
 * Returns the reservations to create. Each week has the same local time, even across a daylight saving change.
 * @param {Seat[]} seats
 * @param {Date} from
 * @param {Date} until
 * @returns {import('../act.js').Wanted[]}
 */
export function weeklyReservations(seats, from, until) {
  const addWeeks = (/** @type {Date} */ at, /** @type {number} */ week) =>
    week ? toInstant(daysAfter(isoDate(at), 7 * week), isoTime(at)) : at;
  return Array.from({ length: requestedWeeks() }, (_, week) => {
    const start = addWeeks(from, week);
    const end = endAfter(start, addWeeks(until, week), +until - +from);
    return seats.map(({ id }) => ({ seat_id: id, start_time: start, end_time: end }));
  }).flat();
}
