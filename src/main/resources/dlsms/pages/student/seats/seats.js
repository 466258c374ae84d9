/** The seat page, which opens first. It shows an area's seats as a plan or a list, and suggests the best match. */

import { html, nothing } from '../../lib/lit-html.js';
import { arrange, room } from '../../room.js';
import { isReported, isRoom, nameOf, nextOpening, overlaps, availability } from '../../standing.js';
import { clock, day } from '../../times.js';
import { loading } from '../../view-state.js';
import { count, say } from '../../words.js';
import { reasonCannotReserve } from '../account/barred.js';
import { drawPage, isDrawClosed } from '../daily-draw/enter.js';
import { awaitResults } from '../daily-draw/entries.js';
import { offlineNotice } from '../reservations/card.js';
import { bestSeat, favourites, nearestTo, adjacentFreeSeats } from './choice.js';
import { dock } from './dock.js';
import { header } from './header.js';
import { list } from './list.js';
import { Moves } from './moves.js';
import { areaOf, drawEntryOn, openingDay, page, show } from '../page.js';
import { sizeWanted } from './rooms.js';
import { asksForPeople } from '../reservations/party.js';
import { seatsWanted, weeksWanted } from '../reservations/several.js';
import { anySeatSheet, barredSheet, sheet, walkInOnlySheet, offlineSheet } from '../reservations/sheet.js';
import { isWalkInOnly } from '../reservations/slots.js';
import { noneFree, noneTogether } from '../reservations/ways-out.js';
import { requestedDayDrawTime, fitStart, rulesAtRequestedStart, requestedPeriod } from '../reservations/wish.js';

/** @typedef {import('../../room.js').Shown} Shown */
/** @typedef {import('../../standing.js').Wish} Wish */

/** Returns the user's reservations, excluding the reservation being changed. */
const unchangedReservations = () => page.mine.filter((each) => each !== page.changing);

/**
 * Returns the seat without the reservation that is being changed, so that this reservation can't conflict with itself,
 * even if it lies beyond the seat's listed times.
 * @param {import('../page.js').Seat} seat
 */
const withoutChangedReservation = (seat) =>
  seat.id !== page.changing?.seat_id
    ? seat
    : {
        ...seat,
        taken: seat.taken.filter((each) => each.start_time !== page.changing?.start_time),
        more_taken_from: undefined,
      };

/**
 * Returns all seats of the area. Filters only mark seats instead of hiding them, so that the plan does not jump.
 * @param {Wish} wish
 * @returns {Shown[]}
 */
function areaSeats(wish) {
  const features = [...page.features];
  const favouriteIds = features.includes('favourite') ? new Set(favourites()) : undefined;
  const seats = [...(page.live?.seats.values() ?? [])].filter((seat) => seat.area === page.area);
  const size = sizeWanted(seats);
  const mine = unchangedReservations();
  return seats
    .map(withoutChangedReservation)
    .sort((one, other) => (one.id ?? 0) - (other.id ?? 0))
    .map((seat) => ({
      seat,
      now: availability(seat, wish, mine),
      fits:
        (seat.people ?? 1) >= size
        && features.every((each) =>
          each === 'favourite' ? favouriteIds?.has(seat.id ?? 0) : seat.features?.includes(each),
        ),
    }));
}

/** @param {Event} event */
function choose(event) {
  const item = /** @type {HTMLElement} */ (event.target).closest('li');
  if (item?.dataset.seat) {
    const seat = Number(item.dataset.seat);
    page.chosen = page.chosen === seat ? undefined : seat;
    page.isAsking = false; // make room for the sheet
    show();
  }
}

/**
 * Returns the seats for the sheet: the selected seat, or the best matches.
 * @param {Wish} wish
 * @param {Shown[]} area
 * @param {Shown[]} free
 * @returns {Shown[] | undefined} undefined if there are not enough adjacent seats
 */
function propose(wish, area, free) {
  const chosen = area.find((each) => each.seat.id === page.chosen);
  const wanted = seatsWanted(area.map((each) => each.seat));
  if (wanted > 1 && (chosen ? free.includes(chosen) && !isRoom(chosen.seat) : free.length)) {
    return adjacentFreeSeats(wanted, { area, free, chosen });
  }
  const own = area.find((each) => each.seat.id === page.changing?.seat_id);
  const one =
    chosen
    ?? (own
      ? (free.find((each) => each === own) ?? nearestTo(own.seat, free))
      : hasSeatOrClaim(wish) && !page.changing
        ? undefined
        : bestSeat(free));
  return one ? [one] : [];
}

/** @param {Wish} wish */
const hasOverlappingReservation = (wish) =>
  unchangedReservations().some((each) => overlaps(each, wish.from, wish.until));

/** @param {Wish} wish */
const hasSeatOrClaim = (wish) =>
  hasOverlappingReservation(wish)
  || page.waiting.some((each) => each.held)
  || Boolean(page.start && drawEntryOn(openingDay(wish.from)));

/**
 * Returns the candidates for reserving any seat. Empty if there are none, or if the user must pick a seat.
 * @param {Wish} wish
 * @param {Shown[]} area
 * @param {Shown[]} proposed
 * @returns {Shown[]}
 */
function anySeats(wish, area, proposed) {
  const rules = rulesAtRequestedStart();
  if (
    page.chosen
    || page.changing
    || weeksWanted() > 1
    || page.features.has('favourite')
    || !area.some(({ seat, fits }) => fits && !asksForPeople(seat, rules))
  ) {
    return [];
  }
  if (proposed.length && !isRoom(proposed[0].seat)) {
    return proposed;
  }
  const isWaiting = page.waiting.some(
    (each) =>
      !each.area
      && !each.seat_id
      && overlaps({ start_time: each.desired_time, end_time: each.desired_end_time }, wish.from, wish.until),
  );
  const mayLookElsewhere = !hasSeatOrClaim(wish) && !isWaiting && page.together === 1;
  const other =
    mayLookElsewhere
    && [...(page.live?.seats.values() ?? [])].find(
      (seat) =>
        !isRoom(seat)
        && [...page.features].every((each) => seat.features.includes(each))
        && !isReported(seat, wish.from)
        && availability(seat, wish, []).kind === 'free',
    );
  return other ? [{ seat: other, now: availability(other, wish, []), fits: true }] : [];
}

/** @type {unknown} */
let lastSheet = nothing;

/**
 * The seat that the plan scrolls into view.
 * @type {number | undefined}
 */
let seatToReveal;

export function seatsTab() {
  if (!page.branches.length && !page.live) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1><p>${say('seats.none-yet')}</p></main>`;
  }
  if (!page.live?.isKnown) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1>
      ${page.live?.isOld() || page.asOf ? html`<p role="status">${say('seats.unknown')}</p>` : loading()}</main>`;
  }
  page.changing = page.mine.find((each) => each.id === page.changing?.id);
  fitStart();
  const wish = requestedPeriod();
  const seats = areaSeats(wish);
  const drawTime = requestedDayDrawTime();
  awaitResults();
  const isDrawn = drawTime && !isDrawClosed(wish);
  return html`
    ${header(wish, kindOf(seats), !isDrawn)}
    ${isDrawn ? drawPage(wish, seats, drawTime) : seatsPage(wish, seats, page.live.isOld())}`;
}

/**
 * Returns `rooms` if all seats that match the filters are group rooms. If none match, all seats are considered.
 * @param {Shown[]} seats
 */
function kindOf(seats) {
  const fitting = seats.filter((each) => each.fits);
  return (fitting.length ? fitting : seats).every(({ seat }) => isRoom(seat)) ? 'rooms' : 'desks';
}

/** @param {Wish} wish @param {Shown[]} seats @param {boolean} isOld whether the seats may be outdated */
function seatsPage(wish, seats, isOld) {
  const allFree = seats.filter((each) => each.fits && each.now.kind === 'free');
  const free = allFree.filter(
    ({ seat }) => !isReported(seat, wish.from) || [page.chosen, page.changing?.seat_id].includes(seat.id),
  );
  const isWalkIn = isWalkInOnly(rulesAtRequestedStart()); // then users choose the seat by sitting down
  const found = isWalkIn ? seats.filter(({ seat }) => seat.id === page.chosen) : propose(wish, seats, free);
  const candidates = isWalkIn ? [] : anySeats(wish, seats, found ?? []);
  const group = candidates.length ? [] : (found ?? []);
  seatToReveal = (found?.[0] ?? seats.find((each) => each.now.kind === 'yours'))?.seat.id;
  const restriction = page.changing ? undefined : reasonCannotReserve(rulesAtRequestedStart());
  const barred = hasSeatOrClaim(wish) || page.chosen ? undefined : restriction;
  const alternatives =
    isOld || barred || group.length
      ? nothing
      : isWalkIn
        ? walkInOnlySheet()
        : !found
          ? noneTogether(wish, seatsWanted(seats.map((each) => each.seat)))
          : seats.length && !free.length && !hasOverlappingReservation(wish)
            ? noneFree(wish, seats, !candidates.length)
            : nothing;
  const isList = page.isList[kindOf(seats)];
  // Keep the sheet during a request: the seat shows as taken just before it shows as the user's own.
  lastSheet = page.isBusy
    ? lastSheet
    : isOld
      ? offlineSheet()
      : barred
        ? barredSheet(barred)
        : candidates.length
          ? anySeatSheet(candidates, wish, free)
          : group.length
            ? sheet(group, wish, seats, restriction)
            : nothing;
  return html`
    <main class=${isOld ? 'find old' : 'find'}>
      ${
        isList
          ? list(seats, group, wish)
          : html`
        <div class="map"><div class="hall" @click=${choose}>${room(seats, group, areaOf())}</div></div>`
      }
      <div class="under">
        ${
          isOld ? html`<div class="legend">${offlineNotice()}</div>` : legend(wish, allFree.length, isList ? [] : seats)
        }
        <div class="zoom">
          <button aria-label=${say('seats.further')} @click=${() => moves?.further()}>−</button>
          <button aria-label=${say('seats.closer')} @click=${() => moves?.closer()}>+</button>
        </div>
      </div>
      ${dock(wish, seats, html`${alternatives}${lastSheet}`)}
    </main>`;
}

/** The free-seat count for screen readers. It is announced when the user changes a filter, not on every live update. */
const announcedCount = { choice: '', text: '' };

/** @param {Wish} wish @param {number} free @param {Shown[]} seats */
function legend({ from, until, closing }, free, seats) {
  const kinds = /** @type {const} */ (['short', 'taken', 'lent', 'closed']);
  const presentKinds = kinds.filter((kind) => seats.some((each) => each.fits && each.now.kind === kind));
  const isOpen = closing >= until;
  const text = isOpen ? count('seats.free-count', free) : closedUntil(from, closing);
  const choice = [page.area, page.start, page.minutes, page.people, isOpen, ...page.features].join();
  const shouldAnnounce = announcedCount.choice && (choice !== announcedCount.choice || text === announcedCount.text);
  Object.assign(announcedCount, { choice, text: shouldAnnounce ? text : '' });
  return html`
    <p class="unseen" role="status">${announcedCount.text}</p>
    <div class="legend small">
      <span>${isOpen ? html`<i class="free"></i>` : nothing}${text}</span>
      ${
        isOpen
          ? presentKinds.map(
              (kind) => html`
        <span aria-hidden="true"><i class=${kind}></i>${say(`seats.legend-${kind}`)}</span>`,
            )
          : nothing
      }
    </div>`;
}

/** @param {Date} from @param {Date} closing */
function closedUntil(from, closing) {
  const opens = nextOpening(page.open ?? [], from);
  return closing > from
    ? say('seats.closes-at', { time: clock(closing) })
    : opens
      ? say('seats.opens', { day: day(opens), time: clock(opens) })
      : say('seats.closed-long');
}

/** @type {Moves | undefined} */
let moves;
let lastLayout = '';

let lastRevealed = '';

/** Updates the plan after each render. */
export function updatePlan() {
  const hall = /** @type {HTMLElement | null} */ (document.querySelector('.hall'));
  if (!hall) {
    moves = undefined;
    return;
  }
  const isNew = layOutIfChanged(hall);
  const choice = [page.chosen, page.together, page.visit, page.mine.length].join();
  if (isNew || choice !== lastRevealed) {
    lastRevealed = choice;
    moves?.reveal(hall.querySelector(`[data-seat="${seatToReveal}"]`));
  }
}

/**
 * Redoes the layout if a seat was added, removed or moved. Returns true if the layout was redone.
 * @param {HTMLElement} hall
 */
function layOutIfChanged(hall) {
  const area = areaOf();
  const place = [page.branch, page.area, page.live?.layout, area?.plan?.shapes?.length, area?.picture?.hash].join();
  if (moves?.hall === hall && lastLayout === place) {
    return false;
  }
  moves = moves?.hall === hall ? moves : new Moves(hall, () => Boolean(document.querySelector('.raised, .dock .open')));
  lastLayout = place;
  const floor = /** @type {HTMLElement} */ (hall.querySelector('.floor'));
  const seats = areaSeats(requestedPeriod()).map((each) => each.seat);
  const size = arrange(floor, seats, area);
  hall.classList.toggle(
    'short-names',
    seats.every((seat) => /^[ -~]{1,3}$/.test(nameOf(seat))),
  );
  hall.parentElement?.classList.toggle('is-plan', size !== undefined);
  moves.show(size);
  return true;
}
