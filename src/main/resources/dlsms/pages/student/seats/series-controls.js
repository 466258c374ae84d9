/** The controls for making several reservations at once: adjacent seats, and repetition every week or two. */

import { html, nothing } from '../../lib/lit-html.js';
import { dayMillis, isoDate, endAfter, libraryNow, toInstant, isoTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { show } from '../state/render.js';
import { requestedDayDrawTime, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';

/** @typedef {import('../state/types.js').Seat} Seat */

const adjacentSeatsMax = 4;

const once = { weeks: 1, intervalWeeks: 1 };

/** The repetitions offered. The longest of each interval covers a whole term. */
const repetitions = [
  ...[2, 3, 4, 6, 8, 10, 12, 15].map((weeks) => ({ weeks, intervalWeeks: 1 })),
  ...[2, 3, 4, 5, 6, 7, 8].map((weeks) => ({ weeks, intervalWeeks: 2 })),
];

/**
 * Returns the maximum number of seats that one user may reserve at once.
 * @param {Seat[]} seats of the area
 */
function seatsMax(seats) {
  const {
    seats_at_a_time_max: simultaneousMax = adjacentSeatsMax,
    open_reservations_max: openReservationsMax = adjacentSeatsMax,
  } = rulesAtRequestedStart();
  return selection.changing || requestedDayDrawTime()
    ? 1
    : Math.min(adjacentSeatsMax, simultaneousMax, openReservationsMax, seats.filter((each) => !isRoom(each)).length);
}

/** @param {Seat[]} seats of the area */
export const requestedSeatCount = (seats) => Math.max(Math.min(selection.together, seatsMax(seats)), 1);

/** @param {Event} event */
const selectedNumber = (event) => Number(/** @type {HTMLSelectElement} */ (event.target).value);

/** @param {Seat[]} seats of the area */
export function seatCountFilter(seats) {
  const [countMax, selectedCount] = [seatsMax(seats), requestedSeatCount(seats)];
  const choose = (/** @type {Event} */ event) => {
    selection.chooseTogether(selectedNumber(event));
    selection.clearSeat();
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

/** Returns the repetitions that the rules allow for the chosen start. */
function possibleRepetitions() {
  const {
    ahead_days_max: days = 366,
    ahead_hours_max: hours = Infinity,
    open_reservations_max: openReservationsMax,
  } = rulesAtRequestedStart();
  const start = selection.start;
  return repetitions.filter(({ weeks, intervalWeeks }) => {
    const daysToLast = 7 * intervalWeeks * (weeks - 1);
    return (
      start
      && !selection.changing
      && weeks * selection.together <= (openReservationsMax ?? Infinity)
      && daysAfter(isoDate(start), daysToLast) <= daysAfter(isoDate(libraryNow()), days)
      && start.getTime() - libraryNow().getTime() + daysToLast * dayMillis <= hours * 3.6e6
    );
  });
}

const requestedRepetition = () =>
  (selection.weeks > 1
    && possibleRepetitions().find(
      (each) => each.weeks === selection.weeks && each.intervalWeeks === selection.intervalWeeks,
    ))
  || once;

export const requestedWeeks = () => requestedRepetition().weeks;

export const repetitionText = ({ weeks: count, intervalWeeks } = requestedRepetition()) =>
  count > 1 ? say(intervalWeeks > 1 ? 'several.two-weeks' : 'several.weeks', { count }) : say('several.once');

export function weeksPicker() {
  const [choices, selected] = [[once, ...possibleRepetitions()], requestedRepetition()];
  return choices.length > 1
    ? html`
    <select name="weeks" aria-label=${say('several.repeat')}
        @change=${(/** @type {Event} */ event) => {
          selection.chooseRepetition(choices[/** @type {HTMLSelectElement} */ (event.target).selectedIndex]);
          show();
        }}>
      ${choices.map(
        (each) => html`<option value=${`${each.weeks}/${each.intervalWeeks}`} .selected=${each === selected}>
        ${repetitionText(each)}</option>`,
      )}
    </select>`
    : nothing;
}

/**
 * Returns the reservations to create. Each week has the same local time, even across a daylight saving change.
 * @param {Seat[]} seats
 * @param {Date} from
 * @param {Date} until
 * @returns {import('../actions/actions.js').Wanted[]}
 */
export function weeklyReservations(seats, from, until) {
  const { weeks, intervalWeeks } = requestedRepetition();
  const addWeeks = (/** @type {Date} */ at, /** @type {number} */ week) =>
    week ? toInstant(daysAfter(isoDate(at), 7 * intervalWeeks * week), isoTime(at)) : at;
  return Array.from({ length: weeks }, (_, week) => {
    const start = addWeeks(from, week);
    const end = endAfter(start, addWeeks(until, week), +until - +from);
    return seats.map(({ id }) => ({ seat_id: id, start_time: start, end_time: end }));
  }).flat();
}
