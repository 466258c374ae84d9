/** Suggests alternative seats and times when the selected seat is not available. */

import { html, nothing } from '../../lib/lit-html.js';
import { contextOf, isReported, isRoom, availability } from '../../standing.js';
import { clock, formatEnd } from '../../times.js';
import { count, say } from '../../words.js';
import { reserve, joinWaitlist } from '../act.js';
import { nearestTo, adjacencyTest } from '../seats/choice.js';
import { watchArea } from '../data.js';
import { areaName, seatTextValues, page, show } from '../page.js';
import { resolveOverlap, canMove, moveOffer } from './own-seat.js';
import { asksForPeople } from './party.js';
import { isWalkInOnly } from './slots.js';
import { canReserve, endAt, laterStart, rulesAtRequestedStart } from './wish.js';

/** @typedef {import('../../room.js').Shown} Shown */
/** @typedef {import('../../standing.js').Wish} Wish */

/** @param {Shown[]} seats */
const kindOf = (seats) => ({ context: contextOf(seats.every(({ seat }) => isRoom(seat))) });

/** @param {Shown} shown */
function choose({ seat }) {
  page.chosen = seat.id;
  show();
}

/**
 * Suggests the free seat nearest to a taken seat.
 * @param {Shown} taken
 * @param {Wish} wish
 * @param {Shown[]} area
 */
export function nearestSeatSuggestion({ seat }, wish, area) {
  const { old } = resolveOverlap(seat, wish.from, wish.until);
  const next = nearestTo(
    seat,
    area.filter(
      (each) =>
        each.fits
        && each.now.kind === 'free'
        && !isReported(each.seat, wish.from)
        && each.seat.id !== seat.id
        && isRoom(each.seat) === isRoom(seat)
        && (!old || canMove(old, each.seat)),
    ),
  );
  if (!next) {
    return nothing;
  }
  if (old) {
    return moveOffer(old, next.seat, say('out.move', seatTextValues(next.seat.id)));
  }
  const text = say(adjacencyTest(area)(seat, next.seat) ? 'out.beside' : 'out.nearest', seatTextValues(next.seat.id));
  const { until } = resolveOverlap(next.seat, wish.from, endAt(wish, next.now));
  const take = () =>
    asksForPeople(next.seat, rulesAtRequestedStart())
    || page.changing
    || page.together > 1
    || page.weeks > 1
    || isWalkInOnly(rulesAtRequestedStart())
      ? choose(next)
      : reserve(next.seat, wish.from, until);
  return html`<button class="main wide beside" @click=${take}>${text}</button>`;
}

/**
 * Renders a button that selects the first allowed start time at or after `from`.
 * @param {Date} from
 */
function laterStartButton(from) {
  const start = laterStart(from);
  return start ? html`<button class="main then" @click=${start.act}>${start.text}</button>` : nothing;
}

/**
 * Suggests a shorter reservation, or says when the first seat becomes free.
 * @param {Wish} wish
 * @param {Shown[]} fitting
 */
function sameAreaSuggestion(wish, fitting) {
  const end = (/** @type {Shown} */ { now }) => now.until?.getTime() ?? Infinity;
  const [longest] = fitting
    .filter((each) => each.now.kind === 'short' && !isReported(each.seat, wish.from))
    .sort((one, other) => end(other) - end(one));
  if (longest && canReserve(longest, wish)) {
    return html`<button class="main" @click=${() => choose(longest)}>
      ${say('out.shorter', {
        ...seatTextValues(longest.seat.id),
        time: formatEnd(endAt(wish, longest.now), wish.from),
      })}</button>`;
  }
  const first = Math.min(...fitting.filter((each) => each.now.kind === 'taken').map(end));
  return first < wish.closing.getTime()
    ? html`<p>${say('out.first-free', { ...kindOf(fitting), time: clock(new Date(first)) })}</p>
      ${laterStartButton(new Date(first))}`
    : laterStartButton(wish.closing);
}

/**
 * Suggests the area with the most free seats.
 * @param {Wish} wish
 */
function otherAreaSuggestion(wish) {
  /** @type {Map<string, number>} */
  const free = new Map();
  for (const seat of page.live?.seats.values() ?? []) {
    if (
      seat.area !== page.area
      && !isReported(seat, wish.from)
      && availability(seat, wish, page.mine).kind === 'free'
    ) {
      free.set(seat.area, (free.get(seat.area) ?? 0) + 1);
    }
  }
  const [area, number] = [...free].sort((one, other) => other[1] - one[1])[0] ?? [];
  return area && number
    ? html`<button @click=${() => watchArea(area)}>
    ${count('seats.there', number, { area: areaName(area) })}</button>`
    : nothing;
}

/**
 * Suggests another time, another area or the waitlist.
 * @param {Wish} wish
 * @param {Shown[]} seats of the area
 * @param {boolean} offersAreas false if the main button already looks in other areas
 */
export const noneFree = (wish, seats, offersAreas) => html`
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
      page.waiting.length
        ? nothing
        : html`
      <button class="wait" @click=${() => joinWaitlist(wish.from, wish.until)}>
        ${say('seats.wait', kindOf(seats))}</button>`
    }`
  }
  </div>`;

/**
 * @param {Wish} wish
 * @param {number} wanted the requested number of adjacent seats, which is not available
 */
export const noneTogether = (wish, wanted) => html`
  <div class="none"><p>${say('several.none', { count: wanted })}</p>
    <button class="main" @click=${() => {
      page.together = wanted - 1;
      show();
    }}>
      ${wanted > 2 ? say('several.together', { count: wanted - 1 }) : say('several.alone')}</button>
    ${otherAreaSuggestion(wish)}
  </div>`;
