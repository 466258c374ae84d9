/** Names seats, areas and branches, also those outside the current branch. */

import { textContext, isRoom, seatLabel } from '../../shared/domain/availability.js';
import { floorName } from '../../shared/ui/library.js';
import * as place from './place.js';

/** @typedef {import('./types.js').Area} Area */
/** @typedef {import('./types.js').Reservation} Reservation */

/**
 * The names of seats outside the current branch, by id.
 * @type {Map<number, string>}
 */
const otherSeatNames = new Map();

/** @param {number | undefined} id */
export function seatName(id = 0) {
  const seat = place.live?.seats.get(id);
  return seat ? seatLabel(seat) : (otherSeatNames.get(id) ?? String(id));
}

/** Whether a seat's name is known without a request. @param {number} id */
export const knowsSeatName = (id) => otherSeatNames.has(id) || Boolean(place.live?.seats.has(id));

/**
 * The ids of the group rooms among {@link otherSeatNames}.
 * @type {Set<number>}
 */
const roomIds = new Set();

/**
 * Returns the placeholder values for a text that names a seat, so that the text reads “Seat A9” for a desk and “Room
 * G4” for a group room.
 * @param {number | undefined} id
 */
export function seatTextValues(id = 0, seat = seatName(id)) {
  const liveSeat = place.live?.seats.get(id);
  return { seat, context: textContext(liveSeat ? isRoom(liveSeat) : roomIds.has(id)) };
}

/** @param {Reservation[]} group */
export const groupTextValues = (group) => seatTextValues(group[0].seat_id, seatNames(group));

/** Caches a seat's name. @param {Pick<Reservation, 'seat_id' | 'seat_label' | 'group_room'>} seat */
export function rememberSeatName({ seat_id: id, seat_label: label, group_room: isGroupRoom }) {
  otherSeatNames.set(id, seatLabel({ id, label }));
  roomIds[isGroupRoom ? 'add' : 'delete'](id);
}

/**
 * Caches the names of several seats.
 * @param {[number | string, string][]} labels the id and the label of each seat
 * @param {number[]} [groupRoomIds]
 */
export function rememberSeatNames(labels, groupRoomIds = []) {
  labels.forEach(([id, label]) => otherSeatNames.set(Number(id), label || String(id)));
  groupRoomIds.forEach((id) => roomIds.add(id));
}

/** @param {Reservation[]} reservations */
export const seatNames = (reservations) => [...new Set(reservations.map((each) => seatName(each.seat_id)))].join(', ');

/** @param {string} [id] the id of an area in the current branch */
export const areaName = (id = '') => areaOf(id)?.name ?? id;

export const areaOf = (id = place.area) => place.areas.find((each) => each.id === id);

/**
 * The areas of each branch in which the user has a reservation or a waitlist entry.
 * @type {ReadonlyMap<string, Area[]>}
 */
export let areasByBranch = new Map();

/** @param {string} branch @param {Area[]} areas */
export function rememberAreas(branch, areas) {
  areasByBranch = new Map(areasByBranch).set(branch, areas);
}

/**
 * Returns the name of an area of any branch whose areas have been loaded, or else of the branch.
 * @param {{branch?: string, area?: string}} where
 */
export const anyPlaceName = ({ branch = '', area = '' }) =>
  (area ? areasByBranch.get(branch) : place.branches)?.find((each) => each.id === (area || branch))?.name
  ?? (area || branch);

/**
 * Returns a location, such as “Silent Study Zone · Floor 2 · City Campus”.
 * @param {{branch?: string, area?: string}} where
 */
export function locationText({ branch = '', area = '' }) {
  const knownArea = areasByBranch.get(branch)?.find((each) => each.id === area);
  return [knownArea?.name ?? area, floorName(knownArea?.floor), anyPlaceName({ branch })].filter(Boolean).join(' · ');
}

/**
 * Like {@link seatTextValues}, but adds the seat's area, for messages in which the area is not obvious.
 * @param {number} [id] the seat's id
 */
export function seatAndArea(id = 0) {
  const area = areaName(place.live?.seats.get(id)?.area);
  return seatTextValues(id, area ? `${seatName(id)} (${area})` : seatName(id));
}
