/** The seat page, which opens first. It shows an area's seats as a plan or a list, and suggests the best match. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatClock, formatDay, formatEnd } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import {
  hasPressingOffer,
  isReported,
  isRoom,
  seatLabel,
  nextOpening,
  overlaps,
  availability,
} from '../../shared/domain/availability.js';
import { areaQuotas } from '../../shared/domain/rule-texts.js';
import { isWalkInOnly } from '../../shared/domain/slots.js';
import { positionSeats, planView } from '../../shared/ui/seat-plan.js';
import { loading } from '../../shared/ui/view-state.js';
import { reasonCannotReserve } from '../account/barred.js';
import { offlineNotice } from '../reservations/card.js';
import { awaitResults } from '../reservations/draw-entries.js';
import { asksForPeople } from '../reservations/party.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { areaOf } from '../state/names.js';
import { onDemand } from '../state/on-demand.js';
import * as place from '../state/place.js';
import { isDrawClosed } from '../state/requested-draw.js';
import { show } from '../state/render.js';
import {
  requestedDayDrawTime,
  adjustStart,
  rulesAtRequestedStart,
  requestedPeriod,
  openingDay,
  drawEntryOn,
} from '../state/requested-period.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import { noFreeSeatView, noAdjacentSeatsView, areSeatsClosed } from './alternatives.js';
import { withLaterFreeTime } from './busy-seats.js';
import { bestSeat, favourites, nearestTo, adjacentFreeSeats } from './choice.js';
import { requestedDayNotes } from './day-notes.js';
import { dock } from './dock.js';
import { seatsHeader } from './header.js';
import { reachedLimit } from './limits.js';
import { seatList } from './list.js';
import { PanZoom } from './moves.js';
import { requestedRoomSize } from './rooms.js';
import { anySeatSheet, barredSheet, seatSheet, walkInOnlySheet, offlineSheet } from './sheet.js';
import { requestedSeatCount } from './together.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** Returns the user's reservations, excluding one whose times are being changed. */
const otherReservations = () => mine.reservations.filter((each) => selection.isMoving || each !== selection.changing);

/**
 * @param {import('dlsms/api').components['schemas']['Taken']} turnover
 * @param {import('../state/types.js').Reservation} [reservation]
 */
const isTurnoverOf = (turnover, reservation) =>
  turnover.turnover_after
    ? turnover.start_time === reservation?.end_time
    : turnover.end_time === reservation?.start_time;

/**
 * Returns the seat without the reservation that is being changed, so that the reservation can't conflict with itself.
 * Also clears `more_taken_from`, the time from which the seat's list of taken periods is incomplete, because the
 * reservation may be in the unlisted part.
 * @param {import('../state/types.js').Seat} seat
 */
const withoutChangedReservation = (seat) =>
  seat.id !== selection.changing?.seat_id
    ? seat
    : {
        ...seat,
        taken: seat.taken.filter((each) => each.start_time !== selection.changing?.start_time),
        turnovers: seat.turnovers?.filter((each) => !isTurnoverOf(each, selection.changing)),
        more_taken_from: undefined,
      };

/**
 * Returns all seats of the area. Filters only mark seats instead of hiding them, so that the plan does not jump.
 * @param {Wish} wish
 * @returns {Shown[]}
 */
function areaSeats(wish) {
  const features = [...selection.features];
  const favouriteIds = features.includes('favourite') ? new Set(favourites()) : undefined;
  const seats = [...(place.live?.seats.values() ?? [])].filter((seat) => seat.area === place.area);
  const size = requestedRoomSize(seats);
  const ownReservations = otherReservations();
  return withLaterFreeTime(seats, wish)
    .map(withoutChangedReservation)
    .sort((one, other) => (one.id ?? 0) - (other.id ?? 0))
    .map((seat) => ({
      seat,
      now: availability(seat, wish, ownReservations),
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
    selection.chooseSeat(selection.chosen === seat ? undefined : seat);
    selection.closeTimePicker(); // make room for the sheet
    show();
  }
}

/**
 * Returns the seats for the sheet: the selected seat, or the best matches.
 * @param {Wish} wish
 * @param {Shown[]} area
 * @param {Shown[]} freeSeats
 * @returns {Shown[] | undefined} undefined if there are not enough adjacent seats
 */
function proposeSeats(wish, area, freeSeats) {
  const chosenSeat = area.find((each) => each.seat.id === selection.chosen);
  const seatCount = requestedSeatCount(area.map((each) => each.seat));
  if (seatCount > 1 && (chosenSeat ? freeSeats.includes(chosenSeat) && !isRoom(chosenSeat.seat) : freeSeats.length)) {
    return adjacentFreeSeats(seatCount, { area, free: freeSeats, chosen: chosenSeat });
  }
  const currentSeat = area.find((each) => each.seat.id === selection.changing?.seat_id);
  const proposedSeat =
    chosenSeat
    ?? (currentSeat
      ? (freeSeats.find((each) => each === currentSeat) ?? nearestTo(currentSeat.seat, freeSeats))
      : hasSeatOfferOrDrawEntry(wish) && !selection.changing
        ? undefined
        : bestSeat(freeSeats));
  return proposedSeat ? [proposedSeat] : [];
}

/** @param {Wish} wish */
const hasOverlappingReservation = (wish) => otherReservations().some((each) => overlaps(each, wish.from, wish.until));

/** @param {Wish} wish */
const hasSeatOfferOrDrawEntry = (wish) =>
  hasOverlappingReservation(wish)
  || mine.waiting.some((each) => hasPressingOffer(each, wish))
  || Boolean(selection.start && drawEntryOn(openingDay(wish.from)));

/**
 * Returns the candidates for reserving any seat. Empty if there are none, or if the user must pick a seat.
 * @param {Wish} wish
 * @param {Shown[]} area
 * @param {Shown[]} proposedSeats
 * @returns {Shown[]}
 */
function anySeatCandidates(wish, area, proposedSeats) {
  const rules = rulesAtRequestedStart();
  if (
    selection.chosen
    || selection.changing
    || selection.features.has('favourite')
    || !area.some(({ seat, fits }) => fits && !asksForPeople(seat, rules))
  ) {
    return [];
  }
  if (proposedSeats.length && !isRoom(proposedSeats[0].seat)) {
    return proposedSeats;
  }
  const isWaiting = mine.waiting.some(
    (each) =>
      !each.area
      && !each.seat_id
      && overlaps({ start_time: each.desired_time, end_time: each.desired_end_time }, wish.from, wish.until),
  );
  const mayLookElsewhere = !hasSeatOfferOrDrawEntry(wish) && !isWaiting && selection.together === 1;
  const seatElsewhere =
    mayLookElsewhere
    && [...(place.live?.seats.values() ?? [])].find(
      (seat) =>
        !isRoom(seat)
        && [...selection.features].every((each) => seat.features.includes(each))
        && !isReported(seat, wish.from)
        && availability(seat, wish, []).kind === 'free',
    );
  return seatElsewhere ? [{ seat: seatElsewhere, now: availability(seatElsewhere, wish, []), fits: true }] : [];
}

/** @type {unknown} */
let lastSheet = nothing;

/**
 * The seat that the plan scrolls into view.
 * @type {number | undefined}
 */
let seatToReveal;

export function seatsTab() {
  if (!place.branches.length && !place.live) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1><p>${say('seats.none-yet')}</p></main>`;
  }
  if (!place.live?.isKnown) {
    return html`<main class="reads"><h1>${say('seats.title')}</h1>
      ${
        place.live?.mayBeStale() || mine.cachedAt ? html`<p role="status">${say('seats.unknown')}</p>` : loading()
      }</main>`;
  }
  selection.change(
    mine.reservations.find((each) => each.id === selection.changing?.id),
    selection.isMoving,
  );
  adjustStart();
  const wish = requestedPeriod();
  const seats = areaSeats(wish);
  const drawTime = requestedDayDrawTime();
  awaitResults();
  const hasOpenDraw = drawTime && !requestedDayNotes().refusal && !isDrawClosed(wish);
  return html`
    ${seatsHeader(wish, kindOf(seats), !hasOpenDraw)}
    ${
      hasOpenDraw
        ? onDemand(
            (views) => views.drawPage(wish, seats, drawTime),
            (status) => html`<main>${status}</main>`,
          )
        : seatsPage(wish, seats, place.live.mayBeStale())
    }`;
}

/**
 * Returns `rooms` if all seats that match the filters are group rooms. If none match, all seats are considered.
 * @param {Shown[]} seats
 */
function kindOf(seats) {
  const matchingSeats = seats.filter((each) => each.fits);
  return (matchingSeats.length ? matchingSeats : seats).every(({ seat }) => isRoom(seat)) ? 'rooms' : 'desks';
}

/** @param {Wish} wish @param {Shown[]} seats @param {boolean} isStale whether the seats may be outdated */
function seatsPage(wish, seats, isStale) {
  const allFree = seats.filter((each) => each.fits && each.now.kind === 'free');
  const freeSeats = allFree.filter(
    ({ seat }) => !isReported(seat, wish.from) || [selection.chosen, selection.changing?.seat_id].includes(seat.id),
  );
  const isWalkIn = isWalkInOnly(rulesAtRequestedStart()); // then users choose the seat by sitting down
  const proposal = isWalkIn
    ? seats.filter(({ seat }) => seat.id === selection.chosen)
    : proposeSeats(wish, seats, freeSeats);
  const candidates = isWalkIn ? [] : anySeatCandidates(wish, seats, proposal ?? []);
  const group = candidates.length ? [] : (proposal ?? []);
  seatToReveal = (proposal?.[0] ?? seats.find((each) => each.now.kind === 'yours') ?? seats[0])?.seat.id;
  // "Any free seat" can be in another area, where this area's quota doesn't apply.
  const mayAvoidQuota = candidates.length > 0 && areaQuotas(rulesAtRequestedStart()).length > 0;
  const limit =
    isWalkIn || isStale || selection.changing || mayAvoidQuota ? undefined : reachedLimit(proposal?.[0], wish);
  const warning = feedback.notice || hasOverlappingReservation(wish) ? undefined : limit?.warning;
  const day = requestedDayNotes();
  const restriction = selection.changing
    ? undefined
    : (reasonCannotReserve(rulesAtRequestedStart()) ?? day.refusal ?? limit?.refusal);
  const shownRestriction = hasSeatOfferOrDrawEntry(wish) || selection.chosen ? undefined : restriction;
  const alternatives =
    isStale || shownRestriction || group.length
      ? nothing
      : isWalkIn
        ? walkInOnlySheet()
        : !proposal
          ? noAdjacentSeatsView(wish, seats, requestedSeatCount(seats.map((each) => each.seat)))
          : seats.length && !freeSeats.length && (selection.isMoving || !hasOverlappingReservation(wish))
            ? noFreeSeatView(wish, seats, !candidates.length)
            : nothing;
  const isList = selection.isList[kindOf(seats)];
  // Keep showing the previous sheet during a request. Otherwise the seat being reserved would briefly appear as taken,
  // before the page learns that the reservation is the user's own.
  lastSheet = feedback.isBusy
    ? lastSheet
    : isStale
      ? offlineSheet()
      : shownRestriction
        ? barredSheet(shownRestriction)
        : candidates.length
          ? anySeatSheet(candidates, wish, freeSeats)
          : group.length
            ? seatSheet(group, wish, restriction)
            : nothing;
  return html`
    <main class=${isStale ? 'find old' : 'find'}>
      ${
        isList
          ? seatList(seats, group, wish)
          : html`
        <div class="map"><div class="hall" @click=${choose}>${planView(seats, group, areaOf())}</div></div>`
      }
      <div class="under">
        ${isStale ? html`<div class="legend">${offlineNotice()}</div>` : legend(wish, allFree.length, seats, isList)}
        <div class="zoom">
          <button aria-label=${say('seats.further')} @click=${() => panZoom?.zoomOut()}>−</button>
          <button aria-label=${say('seats.closer')} @click=${() => panZoom?.zoomIn()}>+</button>
        </div>
      </div>
      ${dock(wish, seats, html`${day.note}${alternatives}${warning}${lastSheet}`)}
    </main>`;
}

/** The free-seat count for screen readers. It is announced when the user changes a filter, not on every live update. */
const announcedCount = { choice: '', text: '' };

/** @param {Wish} wish @param {number} freeCount @param {Shown[]} seats @param {boolean} isList */
function legend({ from, until, closing }, freeCount, seats, isList) {
  const kinds = /** @type {const} */ (['short', 'taken', 'lent', 'closed']);
  const presentKinds = kinds.filter((kind) => !isList && seats.some((each) => each.fits && each.now.kind === kind));
  const isClosedByStaff = areSeatsClosed(seats, from);
  const isOpen = closing >= until && !isClosedByStaff;
  const text = isOpen
    ? sayCount('seats.free-count', freeCount)
    : isClosedByStaff
      ? say('when.closed')
      : closedUntil(from, closing);
  const selectionKey = [
    place.area,
    selection.start,
    selection.minutes,
    selection.people,
    isOpen,
    ...selection.features,
  ].join();
  const shouldAnnounce =
    announcedCount.choice && (selectionKey !== announcedCount.choice || text === announcedCount.text);
  Object.assign(announcedCount, { choice: selectionKey, text: shouldAnnounce ? text : '' });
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
  const opens = nextOpening(place.openPeriods ?? [], from);
  return closing > from
    ? say('seats.area-closes-at', { time: formatEnd(closing, from) })
    : opens
      ? say('seats.opens', { day: formatDay(opens), time: formatClock(opens) })
      : say('seats.closed-long');
}

/** @type {PanZoom | undefined} */
let panZoom;
let lastLayout = '';

let lastRevealed = '';

/** Updates the plan after each render. */
export function updatePlan() {
  const viewport = /** @type {HTMLElement | null} */ (document.querySelector('.hall'));
  if (!viewport) {
    panZoom = undefined;
    return;
  }
  const isNew = layOutIfChanged(viewport);
  const selectionKey = [selection.chosen, selection.together, route.visit, mine.reservations.length].join();
  if (isNew || selectionKey !== lastRevealed) {
    lastRevealed = selectionKey;
    panZoom?.reveal(viewport.querySelector(`[data-seat="${seatToReveal}"]`));
  }
}

/**
 * Redoes the layout if a seat was added, removed or moved. Returns true if the layout was redone.
 * @param {HTMLElement} viewport
 */
function layOutIfChanged(viewport) {
  const area = areaOf();
  const layoutKey = [
    place.branch,
    place.area,
    place.live?.layout,
    area?.plan?.shapes?.length,
    area?.picture?.hash,
  ].join();
  if (panZoom?.scroller === viewport && lastLayout === layoutKey) {
    return false;
  }
  panZoom =
    panZoom?.scroller === viewport ? panZoom : new PanZoom(viewport, () => Boolean(document.querySelector('.raised')));
  lastLayout = layoutKey;
  const floor = /** @type {HTMLElement} */ (viewport.querySelector('.floor'));
  const seats = areaSeats(requestedPeriod()).map((each) => each.seat);
  const size = positionSeats(floor, seats, area);
  viewport.classList.toggle(
    'short-names',
    seats.every((seat) => /^[ -~]{1,3}$/.test(seatLabel(seat))),
  );
  viewport.parentElement?.classList.toggle('is-plan', size !== undefined);
  panZoom.show(size);
  return true;
}
