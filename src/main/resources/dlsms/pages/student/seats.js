/** The first page. It shows the seats of an area as a plan or a list, and proposes the one that fits best. */

import { html, nothing } from '../lib/lit-html.js';
import { noticeCard, unseen } from '../notices.js';
import { arrange, place, room } from '../room.js';
import { opensNext, overlaps, standing } from '../standing.js';
import { clock, day, libraryNow, shortDay } from '../times.js';
import { count, say } from '../words.js';
import { wait } from './act.js';
import { card } from './card.js';
import { watchArea } from './data.js';
import { favourites, lastSeat } from './favourites.js';
import { header } from './header.js';
import { list } from './list.js';
import { Moves } from './moves.js';
import { areaName, page, seatAndArea, show } from './page.js';
import { sizeWanted } from './rooms.js';
import { sheet } from './sheet.js';
import { waits } from './waits.js';
import { fitStart, wanted } from './wish.js';

/** @typedef {import('../room.js').Shown} Shown */
/** @typedef {import('../standing.js').Wish} Wish */

/**
 * All seats of the area. A filter hides none of them, so that the plan does not jump.
 *
 * @param {Wish} wish @returns {Shown[]}
 */
function areaSeats(wish) {
  const features = [...page.features];
  const liked = features.includes('favourite') ? new Set(favourites()) : undefined;
  const seats = [...(page.live?.seats.values() ?? [])].filter((seat) => seat.area === page.area);
  const size = sizeWanted(seats);
  return seats
    .sort((one, other) => (one.id ?? 0) - (other.id ?? 0))
    .map((seat) => ({
      seat,
      now: standing(seat, wish, page.mine),
      fits: (seat.people ?? 1) >= size
        && features.every((each) => (each === 'favourite' ? liked?.has(seat.id ?? 0) : seat.features?.includes(each))),
    }));
}

/** Chooses a favourite, else the seat that is nearest to the one that the user had last. @param {Shown[]} free */
export function best(free) {
  const liked = favourites();
  const last = page.live?.seats.get(lastSeat());
  return free.find((each) => liked.includes(each.seat.id ?? 0)) ?? nearestTo(last, free);
}

/** @param {import('./page.js').Seat | undefined} seat @param {Shown[]} free */
export function nearestTo(seat, free) {
  if (!seat || !free.length) {
    return free[0];
  }
  const from = place(seat);
  const distance = (/** @type {Shown} */ { seat: other }) => {
    const to = place(other);
    return (other.area === seat.area ? 0 : 1e6) + Math.hypot(from.x - to.x, from.y - to.y)
      + Math.abs((other.id ?? 0) - (seat.id ?? 0)) / 1e6;
  };
  return free.reduce((one, other) => (distance(other) < distance(one) ? other : one));
}

/** @param {Event} event */
function choose(event) {
  const item = /** @type {HTMLElement} */ (event.target).closest('li');
  if (item?.dataset.seat) {
    const seat = Number(item.dataset.seat);
    page.chosen = page.chosen === seat ? undefined : seat;
    show();
  }
}

/** @type {unknown} */
let lastSheet = nothing;

export function seatsTab() {
  if (!page.branches.length && !page.live) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1><p>${say('seats.none-yet')}</p></main>`;
  }
  if (!page.live?.isKnown) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1>
      ${page.live?.isOld() || page.asOf ? html`<p role="status">${say('seats.unknown')}</p>` : nothing}</main>`;
  }
  fitStart();
  const wish = wanted();
  const seats = areaSeats(wish);
  const isOld = page.live.isOld();
  const free = seats.filter((each) => each.fits && each.now.kind === 'free');
  const isTaking = page.mine.some((each) => overlaps(each, wish.from, wish.until));
  const chosen = seats.find((each) => each.seat.id === page.chosen);
  const proposed = chosen ?? (isTaking || page.waiting.some((each) => each.held) ? undefined : best(free));
  // A seat that is being reserved is taken a moment before it belongs to the user. No other one is proposed meanwhile.
  lastSheet = page.isBusy ? lastSheet : proposed && !isOld ? sheet(proposed, wish, proposed === chosen) : nothing;
  return html`
    ${header(wish)}
    <main class=${isOld ? 'find old' : 'find'}>
      <div class="own">${cards()}</div>
      ${page.isList ? list(seats, proposed) : html`
        <div class="map">
          <div class="hall" @click=${choose}>${room(seats, proposed, planOf())}</div>
          <div class="zoom">
            <button aria-label=${say('seats.closer')} @click=${() => moves?.closer()}>+</button>
            <button aria-label=${say('seats.further')} @click=${() => moves?.further()}>−</button>
          </div>
        </div>`}
      ${isOld ? asOf(new Date(page.live.lostAt ?? 0)) : legend(wish, free.length, seats)}
      ${seats.length && !free.length && !isTaking && !isOld ? noneFree(wish) : nothing}
      ${lastSheet}
    </main>`;
}

/** Replaces the numbers without a connection: seats that were free then may be taken now. @param {Date} lost */
const asOf = (lost) => html`<div class="legend small">
  <span role="status">${say('mine.as-of', { day: shortDay(lost), time: clock(lost) })}</span></div>`;

const planOf = () => page.areas.find((each) => each.id === page.area)?.plan;

/** The cards that need an answer: the current reservation, an offer and notices. */
function cards() {
  const news = unseen(page.told);
  const soon = new Date(libraryNow().getTime() + 3.6e6);
  return html`
    ${waits()}
    ${page.mine.filter((each) => overlaps(each, libraryNow(), soon)).map(card)}
    ${news.length ? noticeCard(news, seatAndArea, show) : nothing}`;
}

/** @param {Wish} wish @param {number} free @param {Shown[]} seats */
function legend({ from, until, closing }, free, seats) {
  const kinds = /** @type {const} */ (['short', 'taken', 'closed', 'yours']);
  const there = kinds.filter((kind) => seats.some((each) => each.fits && each.now.kind === kind));
  const isOpen = closing >= until;
  return html`
    <div class="legend small">
      <span role="status">${isOpen ? html`<i class="free"></i>${count('seats.one-free', 'seats.many-free', free)}`
    : closedUntil(from, closing)}</span>
      ${isOpen ? there.map((kind) => html`<span><i class=${kind}></i>${say(`seats.legend-${kind}`)}</span>`) : nothing}
    </div>`;
}

/** @param {Date} from @param {Date} closing */
function closedUntil(from, closing) {
  const opens = opensNext(page.open ?? [], from);
  return closing > from ? say('seats.closes-at', { time: clock(closing) })
    : opens ? say('seats.opens', { day: day(opens), time: clock(opens) }) : say('seats.closed-long');
}

/** Offers an area with free seats, or the waitlist. @param {Wish} wish */
function noneFree(wish) {
  /** @type {Map<string, number>} */
  const free = new Map();
  for (const seat of page.live?.seats.values() ?? []) {
    if (seat.area && seat.area !== page.area && standing(seat, wish, page.mine).kind === 'free') {
      free.set(seat.area, (free.get(seat.area) ?? 0) + 1);
    }
  }
  const [area, number] = [...free].sort((one, other) => other[1] - one[1])[0] ?? [];
  const name = areaName(area);
  const isOpen = wish.closing >= wish.until;
  return html`
    <div class="none">
      ${area && name && number && isOpen ? html`<button @click=${() => watchArea(area)}>
        ${count('seats.one-there', 'seats.many-there', number, { area: name })}</button>` : nothing}
      ${isOpen && !page.waiting.length ? html`<button class="wait" @click=${() => wait(wish.from, wish.until)}>
        ${say('seats.wait')}</button>` : nothing}
    </div>`;
}

/** @type {Moves | undefined} */
let moves;
let arranged = '';

/** @type {number | undefined} */
let inSight;

/** Updates the plan after each drawing. */
export function settle() {
  const hall = /** @type {HTMLElement | null} */ (document.querySelector('.hall'));
  if (!hall) {
    moves = undefined;
    return;
  }
  furnish(hall);
  if (page.chosen !== inSight) {
    inSight = page.chosen;
    hall.querySelector(`[data-seat="${inSight}"]`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }
}

/** Arranges the seats anew only if one was added, removed or moved. @param {HTMLElement} hall */
function furnish(hall) {
  const plan = planOf();
  const place = [page.branch, page.area, page.live?.layout, plan?.shapes?.length].join();
  if (moves?.hall === hall && arranged === place) {
    return;
  }
  moves = moves?.hall === hall ? moves : new Moves(hall);
  arranged = place;
  const floor = /** @type {HTMLElement} */ (hall.querySelector('.floor'));
  const size = arrange(floor, areaSeats(wanted()).map((each) => each.seat), plan);
  hall.parentElement?.classList.toggle('is-plan', size !== undefined);
  moves.show(size);
}

