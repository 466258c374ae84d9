/** The control for reserving several adjacent seats at once. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { show } from '../state/render.js';
import { requestedDayDrawTime, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';

/** @typedef {import('../state/types.js').Seat} Seat */

const adjacentSeatsMax = 4;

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
