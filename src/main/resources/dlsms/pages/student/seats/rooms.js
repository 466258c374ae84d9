/** Group room titles and the room size filter. */

import { html, nothing } from '../../lib/lit-html.js';
import { allFeatures } from '../../shared/domain/features.js';
import { say } from '../../shared/base/words.js';
import { isRoom, seatLabel } from '../../shared/domain/availability.js';
import { watchArea } from '../state/load.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';

/** @typedef {import('../state/types.js').Seat} Seat */

/**
 * Returns a seat's title, such as “Seat 38” or “Room G3, for 8”.
 * @param {Seat} seat
 */
export const seatTitle = (seat) =>
  isRoom(seat)
    ? say('room.title', { seat: seatLabel(seat), people: seat.people ?? 1 })
    : say('seats.seat', { seat: seatLabel(seat) });

/**
 * Returns a seat's features other than `group_room`, as far as this page knows their names.
 * @param {Seat} seat
 */
export const featuresOf = (seat) =>
  allFeatures().filter((each) => each !== 'group_room' && seat.features?.includes(each));

/**
 * Returns the distinct room sizes in ascending order.
 * @param {Seat[]} seats
 */
const sizesOf = (seats) =>
  [...new Set(seats.filter(isRoom).map((each) => each.people ?? 1))].sort((one, other) => one - other);

/**
 * Returns the selected minimum room size, or 0 if this area's filter doesn't offer that size.
 * @param {Seat[]} seats of the area
 */
export const requestedRoomSize = (seats) =>
  selection.people && sizesOf(seats).includes(selection.people) ? selection.people : 0;

/** @param {Event} event */
function choose(event) {
  selection.choosePeople(Number(/** @type {HTMLSelectElement} */ (event.target).value));
  selection.clearSeat();
  show();
}

/** @param {Seat[]} seats of the area */
export function sizeFilter(seats) {
  const sizes = sizesOf(seats);
  const selectedSize = requestedRoomSize(seats);
  return sizes.length
    ? html`
    <select class="chip size" aria-label=${say('room.size')} @change=${choose}>
      ${[0, ...sizes].map(
        (people) => html`<option value=${people} .selected=${people === selectedSize}>
        ${people ? say('room.size-min', { people, count: people }) : say('room.any-size')}</option>`,
      )}
    </select>`
    : roomsButton();
}

/** Renders a button that switches from an area without group rooms to one that has them. */
function roomsButton() {
  const room = [...(place.live?.seats.values() ?? [])].find(isRoom);
  const showRooms = () => {
    /** @type {HTMLElement} */ (document.querySelector('select.area')).focus(); // this button disappears
    watchArea(room?.area ?? '');
  };
  return room ? html`<button class="chip to-rooms" @click=${showRooms}>${say('room.all')}</button>` : nothing;
}
