/** Selects the seats that the page suggests, and stores the user's favourites on this device. */

import { isRoom } from '../../shared/domain/availability.js';
import { planExtent, rescaled } from '../../shared/ui/plan-picture.js';
import { seatPosition } from '../../shared/ui/seat-plan.js';
import { lastSeat } from '../state/last-seat.js';
import { areaOf } from '../state/names.js';
import * as place from '../state/place.js';
import * as selection from '../state/selection.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../state/types.js').Seat} Seat */

/**
 * Two seats are adjacent if their distance is at most this multiple of the area's typical seat spacing, which leaves no
 * room for a seat in between.
 */
const adjacencyFactor = 1.95;
const sampleSize = 15;

/**
 * Returns a free favourite if there is one, otherwise the free seat closest to the user's last seat.
 * @param {Shown[]} freeSeats
 */
export function bestSeat(freeSeats) {
  const favouriteIds = favourites();
  const previousSeat = place.live?.seats.get(lastSeat());
  return freeSeats.find((each) => favouriteIds.includes(each.seat.id ?? 0)) ?? nearestTo(previousSeat, freeSeats);
}

/**
 * The maximum number of favourite seats in a request. A request can have five preferences, two of which are used for
 * the area and the branch.
 */
const favouritesMax = 3;

/**
 * Returns the preferences for reserving any seat: favourites, then the area, then the whole branch.
 * @param {Shown[]} freeSeats the free seats of the area that match the filters
 * @param {number} count the number of seats together
 */
export function anySeatPreferences(freeSeats, count) {
  const [branch, area] = [place.branch, place.area];
  const features = [...selection.features];
  const favouriteIds = favourites().filter((id) => freeSeats.some(({ seat }) => seat.id === id && !isRoom(seat)));
  const nearSeatId = [...(count > 1 ? favouriteIds : []), lastSeat()].find(
    (id) => place.live?.seats.get(id)?.area === area,
  );
  return [
    ...favouriteIds.slice(0, count > 1 ? 0 : favouritesMax).map((id) => ({ seat_id: id })),
    { branch, area, features, near_seat_id: nearSeatId },
    { branch, features },
  ];
}

/**
 * Filters out accessible desks and group rooms unless nothing else is free, to keep them for users who need them.
 * @param {Shown[]} freeSeats
 */
function ordinarySeats(freeSeats) {
  const previousSeatId = lastSeat();
  const desks = freeSeats.filter(({ seat }) => !isRoom(seat));
  const ordinaryDesks = desks.filter(
    ({ seat }) => seat.id === previousSeatId || !seat.features?.includes('accessible'),
  );
  return ordinaryDesks.length ? ordinaryDesks : desks.length ? desks : freeSeats;
}

/** @param {Seat} one @param {Seat} other */
function distance(one, other) {
  const extent = planExtent(areaOf(one.area)?.picture);
  const [from, to] = [rescaled(seatPosition(one), extent), rescaled(seatPosition(other), extent)];
  const onPlan = !one.position === !other.position ? Math.hypot(from.x - to.x, from.y - to.y) : 1e5;
  return (other.area === one.area ? 0 : 1e6) + onPlan + Math.abs(other.id - one.id) / 1e6;
}

/** @param {Seat | undefined} seat @param {Shown[]} freeSeats @returns {Shown | undefined} */
export function nearestTo(seat, freeSeats) {
  const candidates = ordinarySeats(freeSeats);
  return seat && candidates.length
    ? candidates.reduce((one, other) => (distance(seat, other.seat) < distance(seat, one.seat) ? other : one))
    : candidates[0];
}

/**
 * Returns the median distance from a seat to its nearest neighbour, estimated from a sample.
 * @param {Seat[]} seats
 */
function medianDistance(seats) {
  const sample = seats.filter((_, at) => at % Math.ceil(seats.length / sampleSize) === 0);
  const distances = sample.map((one) =>
    seats.reduce((least, other) => (other === one ? least : Math.min(least, distance(one, other))), Infinity),
  );
  return distances.sort((one, other) => one - other)[Math.floor(distances.length / 2)];
}

/**
 * Returns a predicate that tests whether two seats are adjacent. Areas without a plan use list order. On a
 * plan, a seat without a position has no known neighbours.
 * @param {Shown[]} area all seats of the area
 * @returns {(one: Seat, other: Seat) => boolean}
 */
function adjacencyTest(area) {
  const placedSeats = area.map(({ seat }) => seat).filter((seat) => seat.position);
  if (placedSeats.length > 1) {
    const distanceMax = adjacencyFactor * medianDistance(placedSeats);
    return (one, other) => Boolean(one.position) && distance(one, other) <= distanceMax;
  }
  const indexById = new Map(area.map(({ seat }, at) => [seat.id, at]));
  return (one, other) => Math.abs((indexById.get(one.id) ?? 0) - (indexById.get(other.id) ?? 0)) === 1;
}

/**
 * Finds adjacent free desks as close as possible to the selected seat, or else to the best seat.
 * @param {number} count
 * @param {{area: Shown[], free: Shown[], chosen: Shown | undefined}} seats
 * @returns {Shown[] | undefined} undefined if there are not enough
 */
export function adjacentFreeSeats(count, { area, free: freeSeats, chosen }) {
  const isBeside = adjacencyTest(area);
  const desks = freeSeats.filter(({ seat }) => !isRoom(seat));
  for (const seatPool of [ordinarySeats(desks), desks]) {
    const anchor = chosen ?? bestSeat(seatPool);
    const distanceToAnchor = (/** @type {Shown} */ { seat }) => (anchor ? distance(anchor.seat, seat) : 0);
    for (const first of [...new Set([anchor ?? [], ...seatPool].flat())].sort(
      (one, other) => distanceToAnchor(one) - distanceToAnchor(other),
    )) {
      const group = [first];
      while (group.length < count) {
        const neighbour = nearestTo(
          first.seat,
          seatPool.filter((each) => !group.includes(each) && group.some(({ seat }) => isBeside(seat, each.seat))),
        );
        if (!neighbour) {
          break;
        }
        group.push(neighbour);
      }
      if (group.length === count) {
        return group;
      }
    }
  }
  return undefined;
}

const favouritesKey = 'dlsms.favourites';

/** @returns {number[]} */
export function favourites() {
  const text = localStorage.getItem(favouritesKey) ?? '';
  return text
    .split(',')
    .map(Number)
    .filter((each) => each > 0);
}

/** @param {number} seat */
export const isFavourite = (seat) => favourites().includes(seat);

/** @param {number} seat */
export function toggleFavourite(seat) {
  const others = favourites().filter((each) => each !== seat);
  localStorage.setItem(favouritesKey, String(isFavourite(seat) ? others : [...others, seat]));
}
