/** The page that opens when a user scans a desk's QR code. It shows the actions available at that seat. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatEnd, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isRoom, seatLabel, overlaps, availability, isTaken, loanPeriodAt } from '../../shared/domain/availability.js';
import { isWalkInOnly } from '../../shared/domain/slots.js';
import { displayWidth, seatStateText } from '../../shared/ui/seat-plan.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { reasonCannotReserve } from '../account/barred.js';
import { sitDown } from '../actions/actions.js';
import { offlineNotice, reservationCard, disabledOfflineNote } from '../reservations/card.js';
import { refusalMessage } from '../reservations/menu.js';
import { invitationList } from '../reservations/invitations.js';
import { resolveOverlap, moveOffer } from '../reservations/own-seat.js';
import { nearestSeatSuggestion } from '../seats/alternatives.js';
import { reportNote, waitlistButton } from '../seats/sheet.js';
import { durationChips } from '../seats/when.js';
import { rulesAt, watchBranch } from '../state/load.js';
import * as mine from '../state/mine.js';
import { rememberSeatName, locationText } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import { onDemand } from '../state/on-demand.js';
import * as place from '../state/place.js';
import { validScanProof } from '../state/proof.js';
import { createReader } from '../state/reads.js';
import { refusalSlot } from '../state/refusal.js';
import { canReserve, endForSeat, latestPossibleEnd, requestedPeriod } from '../state/requested-period.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import * as session from '../state/session.js';
import { reportButton } from './empty.js';

/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {import('../reservations/menu.js').SeatAction} SeatAction */

/** Reads the scanned seat and its actions, and switches to its area. The result is undefined if it doesn't exist. */
const readDesk = createReader(async () => {
  const [id, visit] = [route.desk ?? 0, route.visit];
  selection.chooseStart(undefined);
  /** @type {[Seat, {actions: SeatAction[]}] | undefined} */
  const responses = await Promise.all([ask(`/v1/seats/${id}`), ask(`/v1/seats/${id}/actions`)]).catch((error) =>
    [400, 404].includes(error.status) ? undefined : Promise.reject(error),
  );
  if (!responses || route.visit !== visit || !session.user) {
    return undefined;
  }
  const [seat, { actions }] = responses;
  rememberSeatName({ seat_id: id, seat_label: seat.label, group_room: isRoom(seat) }); // the plan may load later
  if (place.branch !== seat.branch) {
    watchBranch(seat.branch, seat.area);
  }
  place.chooseArea(seat.area);
  return { seat, actions };
});

export function scannedSeatPage() {
  const id = route.desk ?? 0;
  const read = readDesk({ subject: [id, route.visit].join() });
  const seat = read.value || mine.cachedAt ? (place.live?.seats.get(id) ?? read.value?.seat) : undefined;
  if (!seat) {
    return html`<main class="reads"><h1>${say(read.isLoaded ? 'desk.unknown' : 'seats.title')}</h1>
      ${whenLoaded(read, () => nothing)}
      <button class="main wide" @click=${() => goToTab('seats')}>${say('desk.others')}</button></main>`;
  }
  const wish = requestedPeriod();
  const inOneHour = new Date(libraryNow().getTime() + 3.6e6);
  const isHere = (/** @type {import('../state/types.js').Reservation} */ each) =>
    each.seat_id === id && overlaps(each, libraryNow(), inOneHour);
  const ownReservation = mine.reservations.find(isHere);
  const options = () => html`
    <fieldset ?disabled=${!!mine.cachedAt}>${seatOptions(seat, wish, read.value?.actions ?? [])}
      ${disabledOfflineNote()}</fieldset>`;
  return html`
    <main class="reads desk">
      <small>${locationText(seat)}</small>
      <h1 class=${displayWidth(seatLabel(seat)) > 9 ? 'long' : ''}>${seatLabel(seat)}</h1>
      ${offlineNotice()}
      ${session.user && !ownReservation && seat.people > 1 ? invitationList(isHere) : nothing}
      ${
        ownReservation
          ? reservationCard(ownReservation)
          : loanPeriodAt(seat, libraryNow()) && !mine.cachedAt
            ? onDemand((views) => views.lentDesk(seat, options))
            : options()
      }
      ${refusalSlot('main')}
      <button class="quiet" @click=${() => goToTab('seats')}>${say('desk.others')}</button>
    </main>`;
}

/** @param {Seat} seat @param {Wish} wish @param {SeatAction[]} actions */
function seatOptions(seat, wish, actions) {
  const seatState = availability(seat, wish, mine.reservations);
  const isFree = canReserve({ now: seatState }, wish);
  const { until: end, old: reservationToMove } = resolveOverlap(
    seat,
    wish.from,
    isFree ? endForSeat(wish, seatState) : wish.until,
  );
  const restriction = reservationToMove ? undefined : reasonCannotReserve(rulesAt(seat));
  if (restriction) {
    return html`<p class="state">${seatStateText(seatState)}</p><p class="barred">${restriction}</p>`;
  }
  if (!isFree) {
    return takenNotice(seat, seatState, wish);
  }
  const sitDownAction = actions.find((each) => each.kind === 'SIT_DOWN');
  if (!reservationToMove && sitDownAction?.reason === 'RESERVATION_NEEDED') {
    return reserveFirstButton(seat, seatState, refusalMessage(sitDownAction));
  }
  // The server checks the SIT_DOWN action by trying a one-hour stay. Ignore a "taken" refusal, because the seat may
  // still be free for a shorter stay.
  const refusalText = refusalMessage(
    actions.find(
      (each) => each.kind === 'SIT_DOWN' && !isTaken(each) && !(each.reason === 'CODE_NEEDED' && validScanProof()),
    ),
  );
  return html`
    <p class="state free">${seatStateText(seatState)}</p>
    ${reportNote(seat, wish.from)}
    ${
      reservationToMove
        ? moveOffer(reservationToMove, seat)
        : html`
      ${durationChips(wish, {
        ...seatState,
        until: resolveOverlap(seat, wish.from, latestPossibleEnd(wish, seatState)).until,
      })}
      <button class="main wide" @click=${() => sitDown(seat, end)}>${say('desk.sit', { time: formatEnd(end) })}</button>
      <p class="small">${refusalText ?? say('desk.at-once')}</p>`
    }`;
}

/**
 * Renders a button that opens the seat on the plan, for areas that require a reservation.
 * @param {Seat} seat
 * @param {import('../../shared/domain/availability.js').Standing} seatState
 * @param {string | undefined} refusalText
 */
function reserveFirstButton(seat, seatState, refusalText) {
  const choose = () => {
    selection.chooseSeat(seat.id);
    goToTab('seats');
  };
  return html`
    <p class="state free">${seatStateText(seatState)}</p>
    <button class="main wide" @click=${choose}>${say('desk.reserve', { seat: seatLabel(seat) })}</button>
    <p class="small">${refusalText}</p>`;
}

/**
 * Shows how long the seat is taken, and offers the nearest free seat.
 * @param {Seat} seat
 * @param {import('../../shared/domain/availability.js').Standing} seatState
 * @param {Wish} wish
 */
const takenNotice = (seat, seatState, wish) => html`
  <p class="state">${seatStateText(seatState)}</p>
  ${nearestSeatSuggestion(seat, wish)}
  ${seatState.kind === 'taken' && !isWalkInOnly(rulesAt(seat)) ? waitlistButton(seat, wish) : nothing}
  ${reportButton()}`;
