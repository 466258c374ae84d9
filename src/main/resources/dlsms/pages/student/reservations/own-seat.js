/** Decides what taking a seat means for a user who already has a reservation at that time. */

import { html, nothing } from '../../lib/lit-html.js';
import { refusalText } from '../../shared/api/refusals.js';
import { formatEnd, libraryNow, formatPeriod, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isRoom, overlaps, availability } from '../../shared/domain/availability.js';
import { moveTo } from '../actions/actions.js';
import * as mine from '../state/mine.js';
import { seatTextValues } from '../state/names.js';
import { endChoices, notBeforeNow, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import * as session from '../state/session.js';
import { approvalWarning, peopleMin } from './party.js';
import { isCheckInDue } from './stay.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../state/types.js').Seat} Seat */

/** @param {Seat} seat @param {Reservation} ownReservation */
export const hasSpace = (seat, ownReservation) => (ownReservation.party?.people ?? 1) <= (seat.people ?? 1);

/** @param {Seat} seat */
export const tooSmallNote = (seat) =>
  html`<p>${refusalText({ reason: 'TOO_MANY_PEOPLE', details: { people: String(seat.people) } })}</p>`;

/**
 * Whether a reservation can move to this kind of seat. A party needs enough space. A single user can't move from a desk
 * to a room, or to a seat that requires guests.
 * @param {Reservation} ownReservation @param {Seat} seat
 */
const canMoveToKind = (ownReservation, seat) =>
  ownReservation.party
    ? hasSpace(seat, ownReservation)
    : peopleMin(seat, rulesAtRequestedStart()) === 1 && (ownReservation.group_room || !isRoom(seat));

/**
 * Decides what to do if a new reservation overlaps the user's existing ones. If the user wants a seat now, their
 * current stay moves to `seat`. Otherwise an overlap matters only if the rules allow no additional seat at that time.
 * The new reservation is then shortened or, if that is impossible, the conflicting reservation moves to `seat`. The
 * result has the end time in `until`, and the reservation to move, if any, in `old`.
 * @param {Seat} seat @param {Date} from @param {Date} until
 * @returns {{until: Date, old?: Reservation}}
 */
export function resolveOverlap(seat, from, until) {
  if (selection.isMoving) {
    return { until, old: selection.changing };
  }
  const overlappingStays = selection.changing ? [] : mine.reservations.filter((each) => overlaps(each, from, until));
  const currentStay = overlappingStays.find(
    (each) => canMoveToKind(each, seat) && (parseTime(each.start_time) <= libraryNow() || isCheckInDue(each)),
  );
  if (currentStay && !selection.start) {
    return { until, old: currentStay };
  }
  const seatsMax = (session.user?.role === 'STUDENT' && rulesAtRequestedStart().seats_at_a_time_max) || Infinity;
  const oldReservation = overlappingStays.find(({ start_time: start }) => {
    const at = Math.max(+parseTime(start), +from);
    return overlappingStays.filter((each) => overlaps(each, new Date(at), new Date(at + 1))).length >= seatsMax;
  });
  const start = parseTime(oldReservation?.start_time);
  const earlierEnds =
    oldReservation && endChoices({ from, until: from, closing: start }).filter((end) => end > from && end <= start);
  return earlierEnds?.length ? { until: earlierEnds[earlierEnds.length - 1] } : { until, old: oldReservation };
}

/** Whether the seat is free for the rest of a reservation. @param {Reservation} oldReservation @param {Seat} seat */
function canMove(oldReservation, seat) {
  const until = parseTime(oldReservation.end_time);
  return (
    canMoveToKind(oldReservation, seat)
    && availability(seat, { from: notBeforeNow(parseTime(oldReservation.start_time)), until, closing: until }, []).kind
      === 'free'
  );
}

/**
 * Describes the user's existing reservation and, if possible, offers to move it to this seat with the same times.
 * @param {Reservation} oldReservation @param {Seat} seat @param {string} text
 */
export function moveOffer(oldReservation, seat, text = say('seats.move', seatTextValues(seat.id))) {
  const [start, end] = [parseTime(oldReservation.start_time), parseTime(oldReservation.end_time)];
  return html`
    <p class="has-other">${
      start > libraryNow()
        ? say('seats.said-reserved', { ...seatTextValues(oldReservation.seat_id), when: formatPeriod(start, end) })
        : say('desk.has-other', { ...seatTextValues(oldReservation.seat_id), time: formatEnd(end) })
    }</p>
    ${
      canMove(oldReservation, seat)
        ? html`${approvalWarning(oldReservation)}
      <button class="main wide move" @click=${() => moveTo(oldReservation, seat)}>${text}</button>`
        : hasSpace(seat, oldReservation)
          ? nothing
          : tooSmallNote(seat)
    }`;
}
