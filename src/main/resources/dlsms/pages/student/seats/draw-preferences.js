/** A user's preferences for the daily draw, and the seats that they match. */

import { isRoom } from '../../shared/domain/availability.js';
import { lastSeat } from '../state/last-seat.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';
import { isFavourite } from './choice.js';

/** @typedef {{branch: string, area: string, features: string[], seat_id?: number}} Preference */

/** @type {number | undefined} the index of the preference that is being edited */
let editedIndex;

/** @param {string} area empty for the whole branch @param {string[]} features @returns {Preference} */
export const anySeatIn = (area, features = []) => ({ branch: place.branch, area, features });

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

export const editedPreference = () => editedIndex;

/** @param {number | undefined} index */
export function editPreference(index) {
  editedIndex = index;
  show();
}
