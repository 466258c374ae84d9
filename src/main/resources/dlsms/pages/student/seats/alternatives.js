/** Suggests alternative seats and times when the selected seat is not available. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatEnd } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { textContext, isReported, isRoom, availability, areAllClosed } from '../../shared/domain/availability.js';
import { isWalkInOnly } from '../../shared/domain/slots.js';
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

/** The exact start of the latest question. It is not part of the subject, because "now" moves on. */
let askedStart = new Date();

const readPossibleAreas = createReader(async (subject) => {
  const [path] = subject.split(' ');
  /** @type {{areas: import('../state/types.js').Schemas['PossibleArea'][]}} */
  const { areas } = await ask(`${path}&start_time=${askedStart.toISOString()}`);
  return areas;
});

/**
 * Suggests the area with the most suitable seats. The server is asked only if another area has a free seat at all, and
 * again when such areas, the hours or the rules change.
 * @param {Wish} wish
 */
function otherAreaSuggestion(wish) {
  const areasWithFreeSeats = new Set(
    [...(place.live?.seats.values() ?? [])]
      .filter((seat) => seat.area !== place.area && availability(seat, wish, mine.reservations).kind === 'free')
      .map((seat) => seat.area),
  );
  if (!areasWithFreeSeats.size || selection.features.has('favourite')) {
    return nothing;
  }
  const query = new URLSearchParams([
    ['end_time', wish.until.toISOString()],
    ['together', String(selection.together)],
    ['moved_reservation_id', String(selection.changing?.id ?? 0)],
    ...[...selection.features].map((each) => ['features', each]),
  ]);
  askedStart = wish.from;
  const best = readPossibleAreas({
    subject: [`${branchPath(place.branch)}/possibleAreas?${query}`, selection.start, ...areasWithFreeSeats].join(' '),
    version: place.rules,
  }).value?.find(({ area }) => areasWithFreeSeats.has(area));
  return best
    ? html`<button @click=${() => watchArea(best.area)}>
    ${sayCount('seats.there', best.free_count, { area: areaName(best.area) })}</button>`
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
    ${
      seats.some((each) => each.fits)
        ? sameAreaSuggestion(
            wish,
            seats.filter((each) => each.fits),
          )
        : html`<p>${say('out.no-match')}</p>`
    }
    ${offersAreas ? otherAreaSuggestion(wish) : nothing}
    ${
      mine.waiting.length || areSeatsClosed(seats, wish.from) || !seats.some((each) => each.fits)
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
