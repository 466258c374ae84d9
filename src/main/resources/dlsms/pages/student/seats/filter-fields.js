/** Turns the selected filters into the fields of a request for suggestions. */

import * as place from '../state/place.js';
import * as selection from '../state/selection.js';
import { requestedRoomSize } from './rooms.js';
import { requestedSeatCount } from './together.js';

/** Favourites are left out, because only this device knows them. */
export function filterFields() {
  const seats = [...(place.live?.seats.values() ?? [])].filter((seat) => seat.area === place.area);
  return {
    features: [...selection.features].filter((each) => each !== 'favourite'),
    people: requestedRoomSize(seats),
    together: requestedSeatCount(seats),
  };
}
