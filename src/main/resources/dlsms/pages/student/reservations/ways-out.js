/** Suggests alternative seats and times when the selected seat is not available. */

import { html, nothing } from '../../lib/lit-html.js';
import { contextOf, isReported, isRoom, standing } from '../../standing.js';
import { clock, ending } from '../../times.js';
import { count, say } from '../../words.js';
import { reserve, wait } from '../act.js';
import { nearestTo, neighbours } from '../seats/choice.js';
import { watchArea } from '../data.js';
import { areaName, called, page, show } from '../page.js';
import { resolveOverlap, canMove, moveOffer } from './own-seat.js';
import { asksForPeople } from './party.js';
import { isSittingOnly } from './slots.js';
import { canHave, endAt, laterStart, rulesThen } from './wish.js';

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
export function neighbour({ seat }, wish, area) {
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
    return moveOffer(old, next.seat, say('out.move', called(next.seat.id)));
  }
  const text = say(neighbours(area)(seat, next.seat) ? 'out.beside' : 'out.nearest', called(next.seat.id));
  const { until } = resolveOverlap(next.seat, wish.from, endAt(wish, next.now));
  const take = () =>
    asksForPeople(next.seat, rulesThen())
    || page.changing
    || page.together > 1
    || page.weeks > 1
    || isSittingOnly(rulesThen())
      ? choose(next)
      : reserve(next.seat, wish.from, until);
  return html`<button class="main wide beside" @click=${take}>${text}</button>`;
}

/**
 * Renders a button that selects the first allowed start time at or after `from`.
 * @param {Date} from
 */
function later(from) {
  const start = laterStart(from);
  return start ? html`<button class="main then" @click=${start.act}>${start.text}</button>` : nothing;
}

/**
 * Suggests a shorter reservation, or says when the first seat becomes free.
 * @param {Wish} wish
 * @param {Shown[]} fitting
 */
function inThisArea(wish, fitting) {
  const end = (/** @type {Shown} */ { now }) => now.until?.getTime() ?? Infinity;
  const [longest] = fitting
    .filter((each) => each.now.kind === 'short' && !isReported(each.seat, wish.from))
    .sort((one, other) => end(other) - end(one));
  if (longest && canHave(longest, wish)) {
    return html`<button class="main" @click=${() => choose(longest)}>
      ${say('out.shorter', {
        ...called(longest.seat.id),
        time: ending(endAt(wish, longest.now), wish.from),
      })}</button>`;
  }
  const first = Math.min(...fitting.filter((each) => each.now.kind === 'taken').map(end));
  return first < wish.closing.getTime()
    ? html`<p>${say('out.first-free', { ...kindOf(fitting), time: clock(new Date(first)) })}</p>
      ${later(new Date(first))}`
    : later(wish.closing);
}

/**
 * Suggests the area with the most free seats.
 * @param {Wish} wish
 */
function inAnotherArea(wish) {
  /** @type {Map<string, number>} */
  const free = new Map();
  for (const seat of page.live?.seats.values() ?? []) {
    if (seat.area !== page.area && !isReported(seat, wish.from) && standing(seat, wish, page.mine).kind === 'free') {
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
      ? later(wish.closing)
      : html`
    ${inThisArea(
      wish,
      seats.filter((each) => each.fits),
    )}
    ${offersAreas ? inAnotherArea(wish) : nothing}
    ${
      page.waiting.length
        ? nothing
        : html`
      <button class="wait" @click=${() => wait(wish.from, wish.until)}>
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
    ${inAnotherArea(wish)}
  </div>`;
