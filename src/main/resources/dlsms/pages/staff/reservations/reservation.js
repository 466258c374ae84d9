/** The dialog for one reservation and its staff actions. Staff can add a reason to actions that notify the user. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  formatClock,
  formatDayAndTime,
  isoDate,
  formatDatedPeriod,
  shownDeadline,
  libraryNow,
  toInstant,
  parseTime,
  isoTime,
} from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { refreshAttention } from '../common/attention.js';
import {
  field,
  form,
  unavailableReason,
  reasonField,
  seatChoices,
  select,
  unknownPeriodWarning,
} from '../common/components.js';
import { areaName, attempt, dismissDialog, desk, showDialog, sayOfSeat, seatKind } from '../common/desk.js';
import { closeSeatButton } from '../seats/seat-forms.js';
import { initiatorFields, reasonForCut, typedReason } from './initiator.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */

/** @param {Reservation} reservation @param {string} method @param {object} [body] @returns {Promise<Reservation>} */
const postAction = (reservation, method, body = {}) =>
  ask(`/v1/reservations/${reservation.id}:${method}`, { verb: 'POST', body });

/** @param {Reservation} reservation */
export const userName = (reservation) =>
  reservation.user_id ? (reservation.user_name ?? '') : say('staff.imported-nameless');

/**
 * Checks a user in, either on arrival or after a break.
 * @param {Reservation} reservation
 */
export const checkIn = (reservation) =>
  attempt(
    async () => {
      await postAction(reservation, 'checkIn');
      desk.page?.seatsChanged?.();
    },
    sayOfSeat('staff.said-here', reservation.seat_id, { name: reservation.user_name ?? '' }),
  );

/** @param {Reservation} reservation */
export const isActive = (reservation) => reservation.status === 'CONFIRMED' || reservation.status === 'CHECKED_IN';

/** No booking rule can allow a check-in more than this long before a reservation starts. */
const checkInAheadMillis = 2 * 3_600_000;

/** @param {Reservation} reservation */
export const isFarAhead = (reservation) => +parseTime(reservation.start_time) - +libraryNow() > checkInAheadMillis;

/** @param {string | undefined} text a time from the API */
export const dayAndTime = (text) => formatDayAndTime(parseTime(text));

/** @param {string | undefined} text a deadline from the API */
export const dayAndDeadline = (text) => dayAndTime(shownDeadline(parseTime(text)).toISOString());

/** @param {Reservation} reservation */
export const awaitsApproval = (reservation) => isActive(reservation) && Boolean(reservation.party?.approval_deadline);

/**
 * @param {Reservation} reservation
 * @param {boolean} isApproval
 * @param {string} message the message for the user
 */
export async function decideApproval(reservation, isApproval, message, wholeSeries = false) {
  try {
    await postAction(reservation, 'decide', {
      approve: isApproval,
      reason: message,
      ...(wholeSeries && { whole_series: true }),
    });
  } finally {
    await refreshAttention(); // a colleague may have decided first
  }
}

/**
 * Renders the number of people, and the guests with their replies.
 * @param {Reservation} reservation
 */
export function partyDetails(reservation) {
  const {
    people: peopleCount = 0,
    guests = [],
    confirmations_needed: confirmationsNeeded = 0,
    confirm_deadline: confirmDeadline,
  } = reservation.party ?? {};
  return html`
    ${peopleCount ? html`<p>${sayCount('staff.party', peopleCount)}</p>` : nothing}
    ${
      guests.length
        ? html`<ul class="guests" aria-label=${say('staff.guests')}>${guests.map(
            (guest) => html`
      <li>${guest.name ? `${guest.name} (${guest.invited_as})` : guest.invited_as}
        <span class="small">${say(
          guest.answer === 'CONFIRMED'
            ? 'staff.guest-confirmed'
            : guest.answer === 'DECLINED'
              ? 'staff.guest-declined'
              : 'staff.guest-invited',
        )}${guest.no_email ? ` · ${say('party.no-email')}` : nothing}</span></li>`,
          )}</ul>`
        : nothing
    }
    ${
      confirmDeadline && isActive(reservation)
        ? html`<p class="small">
      ${sayCount('staff.confirm', confirmationsNeeded, { time: dayAndDeadline(confirmDeadline) })}</p>`
        : nothing
    }`;
}

/** @param {Reservation} each */
export const roomAnswer = ({ room_answer: answer }) =>
  answer ? html`<span class="room-answer">${say('staff.room-answer', { answer })}</span>` : nothing;

/** The API names of the proof-of-presence methods. */
export const proofMethods = /** @type {const} */ (['network', 'code', 'desk', 'gate']);

/** @param {Reservation} reservation */
function extraDetails(reservation) {
  const proof = proofMethods.find((kind) => kind === reservation.proof);
  return reservation.party || reservation.room_answer || proof
    ? html`<div class="particulars">
    ${roomAnswer(reservation)}${partyDetails(reservation)}
    ${reservation.party?.approved ? html`<p>${say('staff.is-approved')}</p>` : nothing}
    ${proof ? html`<p>${say('staff.proven-by', { proof: say(`staff.proof-${proof}`) })}</p>` : nothing}</div>`
    : nothing;
}

/** @param {Reservation} reservation */
export function statusText(reservation) {
  if (awaitsApproval(reservation)) {
    return say('staff.awaits-approval', { time: dayAndDeadline(reservation.party?.approval_deadline) });
  }
  if (reservation.status === 'CONFIRMED' && !reservation.check_in_deadline) {
    return say('staff.needs-no-check-in');
  }
  const checkInBy = reservation.check_in_deadline
    ? formatClock(shownDeadline(parseTime(reservation.check_in_deadline)))
    : '';
  const text =
    reservation.reported_empty && isActive(reservation)
      ? 'staff.is-reported'
      : reservation.away
        ? 'staff.is-away'
        : /** @type {const} */ ({
            CONFIRMED: 'staff.is-due',
            CHECKED_IN: 'staff.is-here',
            COMPLETED: 'staff.is-over',
            CANCELLED: 'staff.is-cancelled',
            NO_SHOW: 'staff.did-not-come',
            STATUS_UNSPECIFIED: 'staff.is-over',
          })[reservation.status ?? 'STATUS_UNSPECIFIED'];
  return say(text, { time: checkInBy });
}

/** @param {Reservation} reservation */
export const periodText = (reservation) => formatDatedPeriod(reservation.start_time, reservation.end_time);

/**
 * Changes a reservation's seat and end. The seat is changed first, because the new seat may be free for longer.
 * @param {Reservation} reservation
 * @param {{seat: number, until: Date}} target
 */
async function change(reservation, target) {
  // The dialog shows whole minutes, so an end with seconds must not count as shortened.
  const addedMinutes = Math.floor(+target.until / 60_000) - Math.floor(+parseTime(reservation.end_time) / 60_000);
  const reason = addedMinutes < 0 ? reasonForCut() : typedReason();
  const movedReservation =
    target.seat === reservation.seat_id
      ? reservation
      : await postAction(reservation, 'move', { seat_id: target.seat, reason });
  if (addedMinutes) {
    const body = { end_time: target.until.toISOString() };
    await ask(`/v1/reservations/${movedReservation.id}?reason=${encodeURIComponent(reason)}`, { verb: 'PATCH', body });
  }
}

/**
 * @param {Reservation} reservation
 * @param {{seat: number, until: Date}} [prefill] the values to prefill
 */
export function openReservation(
  reservation,
  prefill = { seat: reservation.seat_id ?? 0, until: parseTime(reservation.end_time) },
) {
  const isHere = reservation.status === 'CHECKED_IN' && !reservation.away;
  const isSelectable = (/** @type {import('../common/desk.js').Seat} */ seat) =>
    seat.id === prefill.seat || (seat.people || 1) >= (reservation.party?.people ?? 1);
  const note = (/** @type {import('../common/desk.js').Seat} */ seat) =>
    seat.id === reservation.seat_id
      ? ''
      : unavailableReason(
          seat,
          new Date(Math.max(+libraryNow(), +parseTime(reservation.start_time))),
          parseTime(reservation.end_time),
        ) || unknownPeriodWarning(seat, parseTime(reservation.end_time));
  const closeAfter = async (/** @type {Promise<unknown>} */ work) => {
    await work;
    dismissDialog();
    desk.page?.seatsChanged?.();
  };
  const runAction = (
    /** @type {() => Promise<unknown>} */ work,
    /** @type {import('../../shared/base/words.js').Text} */ confirmationKey,
  ) =>
    attempt(
      () => closeAfter(work()),
      sayOfSeat(confirmationKey, reservation.seat_id, { name: reservation.user_name ?? '' }),
    );
  const primaryButtons = !isActive(reservation)
    ? nothing
    : awaitsApproval(reservation)
      ? html`
    <button type="button" @click=${() =>
      runAction(() => decideApproval(reservation, true, typedReason()), 'staff.said-approved')}>
      ${say('staff.approve')}</button>
    <button type="button" class="danger"
      @click=${() => runAction(() => decideApproval(reservation, false, typedReason()), 'staff.said-refused')}>
      ${say('staff.refuse')}</button>`
      : isHere
        ? html`
    <button type="button" autofocus
      @click=${() => runAction(() => postAction(reservation, 'end', { reason: reasonForCut() }), 'staff.said-ended')}>
      ${say('staff.end')}</button>`
        : isFarAhead(reservation)
          ? nothing
          : html`
    <button type="button" autofocus @click=${() =>
      runAction(() => postAction(reservation, 'checkIn'), 'staff.said-here')}>
      ${say(reservation.away ? 'staff.is-back' : 'staff.check-in')}</button>`;
  showDialog(() =>
    form(
      userName(reservation),
      html`
    <p>${sayOfSeat('staff.seat-in', reservation.seat_id, { area: areaName(reservation.area) })}<br>
      ${periodText(reservation)}<br><span class="small">${[statusText(reservation), reservation.student_id]
        .filter(Boolean)
        .join(' · ')}</span></p>
    ${extraDetails(reservation)}
    ${
      isActive(reservation)
        ? html`<div class="pair">
      ${select(seatKind(prefill.seat), 'seat', seatChoices(isSelectable, note), prefill.seat)}
      ${field(say('staff.until'), 'until', isoTime(prefill.until), { type: 'time', isNeeded: true })}</div>
      ${initiatorFields(
        awaitsApproval(reservation)
          ? reasonField()
          : field(say('staff.library-reason'), 'reason', '', { hint: say('staff.reason-hint') }),
      )}`
        : nothing
    }`,
      isActive(reservation)
        ? {
            text: say('staff.change'),
            said: say('staff.said-changed', { name: reservation.user_name ?? '' }),
            send: (values) =>
              closeAfter(change(reservation, { seat: Number(values.seat), until: endOf(reservation, values.until) })),
          }
        : undefined,
      awaitsApproval(reservation)
        ? primaryButtons
        : isActive(reservation)
          ? html`${primaryButtons}
    <button type="button" class="danger" @click=${() =>
      runAction(
        () => postAction(reservation, 'cancel', { reason: reasonForCut() }),
        'staff.said-cancelled',
      )}>${say('staff.cancel')}</button>
    ${closeSeatButton(reservation.seat_id)}`
          : nothing,
    ),
  );
}

/**
 * Returns the first instant after the reservation's start that has the given local time.
 * @param {Reservation} reservation
 * @param {string} clockTime
 */
function endOf(reservation, clockTime) {
  const start = parseTime(reservation.start_time);
  const sameDay = toInstant(isoDate(start), clockTime);
  return sameDay > start ? sameDay : toInstant(isoDate(new Date(start.getTime() + 24 * 3_600_000)), clockTime);
}
