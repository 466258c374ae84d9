/** Suggests alternative seats and times when the selected seat is not available. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatEnd, isoDate } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import {
  textContext,
  isReported,
  isRoom,
  availability,
  areAllClosed,
  nextClosing,
} from '../../shared/domain/availability.js';
import { isWalkInOnly, daysAfter } from '../../shared/domain/slots.js';
import { reserve, joinWaitlist } from '../actions/actions.js';
import { resolveOverlap, canMove, moveOffer } from '../reservations/own-seat.js';
import { asksForPeople } from '../reservations/party.js';
import { watchArea } from '../state/load.js';
import * as mine from '../state/mine.js';
import { seatTextValues, areaName } from '../state/names.js';
import { branchPath } from '../state/overview.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import { canReserve, endForSeat, laterStartAction, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { nearestTo, adjacencyTest } from './choice.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** @param {Shown[]} seats */
const textContextOf = (seats) => ({ context: textContext(seats.every(({ seat }) => isRoom(seat))) });

/** @param {Shown} shown */
function choose({ seat }) {
  selection.chooseSeat(seat.id);
  show();
}

/**
 * Suggests the free seat nearest to a taken seat.
 * @param {Shown} taken
 * @param {Wish} wish
 * @param {Shown[]} area
 */
export function nearestSeatSuggestion({ seat }, wish, area) {
  const { old: oldReservation } = resolveOverlap(seat, wish.from, wish.until);
  const nearestSeat = nearestTo(
    seat,
    area.filter(
      (each) =>
        each.fits
        && each.now.kind === 'free'
        && !isReported(each.seat, wish.from)
        && each.seat.id !== seat.id
        && isRoom(each.seat) === isRoom(seat)
        && (!oldReservation || canMove(oldReservation, each.seat)),
    ),
  );
  if (!nearestSeat) {
    return nothing;
  }
  if (oldReservation) {
    return moveOffer(oldReservation, nearestSeat.seat, say('out.move', seatTextValues(nearestSeat.seat.id)));
  }
  const text = say(
    adjacencyTest(area)(seat, nearestSeat.seat) ? 'out.beside' : 'out.nearest',
    seatTextValues(nearestSeat.seat.id),
  );
  const { until } = resolveOverlap(nearestSeat.seat, wish.from, endForSeat(wish, nearestSeat.now));
  const takeSeat = () =>
    asksForPeople(nearestSeat.seat, rulesAtRequestedStart())
    || selection.changing
    || selection.together > 1
    || isWalkInOnly(rulesAtRequestedStart())
      ? choose(nearestSeat)
      : reserve(nearestSeat.seat, wish.from, until);
  return html`<button class="main wide beside" @click=${takeSeat}>${text}</button>`;
}

/**
 * Renders a button that selects the first allowed start time at or after `from`.
 * @param {Date} from
 */
function laterStartButton(from) {
  const start = laterStartAction(from);
  return start ? html`<button class="main then" @click=${start.act}>${start.text}</button>` : nothing;
}

/**
 * Suggests a shorter reservation, or says when the first seat becomes free.
 * @param {Wish} wish
 * @param {Shown[]} matchingSeats
 */
function sameAreaSuggestion(wish, matchingSeats) {
  const end = (/** @type {Shown} */ { now }) => now.until?.getTime() ?? Infinity;
  const [longestFreeSeat] = matchingSeats
    .filter((each) => each.now.kind === 'short' && !isReported(each.seat, wish.from))
    .sort((one, other) => end(other) - end(one));
  if (longestFreeSeat && canReserve(longestFreeSeat, wish)) {
    return html`<button class="main" @click=${() => choose(longestFreeSeat)}>
      ${say('out.shorter', {
        ...seatTextValues(longestFreeSeat.seat.id),
        time: formatEnd(endForSeat(wish, longestFreeSeat.now), wish.from),
      })}</button>`;
  }
  const firstFreeTime = Math.min(...matchingSeats.filter((each) => each.now.kind === 'taken').map(end));
  return firstFreeTime < wish.closing.getTime()
    ? html`<p>${say('out.first-free', {
        ...textContextOf(matchingSeats),
        time: formatEnd(new Date(firstFreeTime), wish.from),
      })}</p>
      ${laterStartButton(new Date(firstFreeTime))}`
    : areSeatsClosed(matchingSeats, wish.closing)
      ? nothing
      : laterStartButton(wish.closing);
}

/** Whether staff have closed the area's seats at a time. @param {Shown[]} seats @param {Date} at */
export const areSeatsClosed = (seats, at) =>
  areAllClosed(
    seats.map(({ seat }) => seat),
    at,
  );

/** Reads the opening periods of other areas. The subject is a list of addresses. */
const readOpenPeriods = createReader((subject) =>
  Promise.all(
    subject.split(' ').map(async (path) => {
      /** @type {{days: import('../state/types.js').Schemas['BookingDay'][]}} */
      const { days } = await ask(path);
      return days.flatMap((day) => day.open_periods);
    }),
  ),
);

/** Returns those of the areas that are open for the whole period. @param {string[]} areas @param {Wish} wish */
function openAreas(areas, { from, until }) {
  const path = `${branchPath(place.branch)}/bookingDays?from_date=${daysAfter(isoDate(from), -1)}&day_count=3`;
  const subject = areas.map((area) => `${path}&area=${encodeURIComponent(area)}`).join(' ');
  const periods = subject ? readOpenPeriods({ subject, version: place.rules }).value : [];
  return areas.filter((_, at) => periods && nextClosing(periods[at], from) >= until);
}

/**
 * Suggests the open area with the most free seats.
 * @param {Wish} wish
 */
function otherAreaSuggestion(wish) {
  /** @type {Map<string, number>} */
  const freeCountByArea = new Map();
  for (const seat of place.live?.seats.values() ?? []) {
    if (
      seat.area !== place.area
      && !isReported(seat, wish.from)
      && availability(seat, wish, mine.reservations).kind === 'free'
    ) {
      freeCountByArea.set(seat.area, (freeCountByArea.get(seat.area) ?? 0) + 1);
    }
  }
  const areas = openAreas([...freeCountByArea.keys()].sort(), wish);
  const [area, freeCount] =
    [...freeCountByArea].sort((one, other) => other[1] - one[1]).find(([id]) => areas.includes(id)) ?? [];
  return area && freeCount
    ? html`<button @click=${() => watchArea(area)}>
    ${sayCount('seats.there', freeCount, { area: areaName(area) })}</button>`
    : nothing;
}

/**
 * Suggests another time, another area or the waitlist.
 * @param {Wish} wish
 * @param {Shown[]} seats of the area
 * @param {boolean} offersAreas false if the main button already looks in other areas
 */
export const noFreeSeatView = (wish, seats, offersAreas) => html`
  <div class="none">${
    wish.closing < wish.until
      ? laterStartButton(wish.closing)
      : html`
    ${sameAreaSuggestion(
      wish,
      seats.filter((each) => each.fits),
    )}
    ${offersAreas ? otherAreaSuggestion(wish) : nothing}
    ${
      mine.waiting.length || areSeatsClosed(seats, wish.from)
        ? nothing
        : html`
      <button class="wait" @click=${() => joinWaitlist(wish.from, wish.until)}>
        ${say('seats.wait', textContextOf(seats))}</button>`
    }`
  }
  </div>`;

/**
 * @param {Wish} wish
 * @param {number} seatCount the requested number of adjacent seats, which is not available
 */
export const noAdjacentSeatsView = (wish, seatCount) => html`
  <div class="none"><p>${say('several.none', { count: seatCount })}</p>
    <button class="main" @click=${() => {
      selection.chooseTogether(seatCount - 1);
      show();
    }}>
      ${seatCount > 2 ? say('several.together', { count: seatCount - 1 }) : say('several.alone')}</button>
    ${otherAreaSuggestion(wish)}
  </div>`;
