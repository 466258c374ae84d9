/** The dialog for one reservation and its staff actions. Staff can add a reason to actions that notify the user. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { clock, date, datedPeriod, deadline, libraryNow, moment, shortDay, time, timeOfDay } from '../../times.js';
import { count, say } from '../../words.js';
import { refreshAttention } from '../attention.js';
import { areaName, attempt, close, desk, open, sayOfSeat, seatKind } from '../desk.js';
import { field, form, unavailableReason, reasonField, seatChoices, select, unknownPeriodWarning } from '../parts.js';

/** @typedef {import('../desk.js').Reservation} Reservation */

/** @param {Reservation} each @param {string} what @param {object} [body] @returns {Promise<Reservation>} */
const act = (each, what, body = {}) => ask(`/v1/reservations/${each.id}:${what}`, { verb: 'POST', body });

/** @param {Reservation} each */
export const userName = (each) => (each.user_id ? (each.user_name ?? '') : say('staff.imported-nameless'));

/**
 * Checks a user in, either on arrival or after a break.
 * @param {Reservation} each
 */
export const checkIn = (each) =>
  attempt(
    async () => {
      await act(each, 'checkIn');
      desk.page?.seatsChanged?.();
    },
    sayOfSeat('staff.said-here', each.seat_id, { name: each.user_name ?? '' }),
  );

/** @param {Reservation} each */
export const isOpen = (each) => each.status === 'CONFIRMED' || each.status === 'CHECKED_IN';

/** The earliest check-in before the start that any rule allows. */
const checkInAheadMillis = 2 * 3_600_000;

/** @param {Reservation} each */
export const isFarAhead = (each) => +time(each.start_time) - +libraryNow() > checkInAheadMillis;

/** @param {string | undefined} text a time from the API */
export const dayAndTime = (text) => `${shortDay(time(text))}, ${clock(time(text))}`;

/** @param {string | undefined} text a deadline from the API */
export const dayAndDeadline = (text) => dayAndTime(deadline(time(text)).toISOString());

/** @param {Reservation} each */
const awaitsApproval = (each) => isOpen(each) && Boolean(each.party?.approval_deadline);

/**
 * @param {Reservation} each
 * @param {boolean} approve
 * @param {string} message the message for the user
 */
export async function decide(each, approve, message, wholeSeries = false) {
  try {
    await act(each, 'decide', { approve, reason: message, ...(wholeSeries && { whole_series: true }) });
  } finally {
    await refreshAttention(); // a colleague may have decided first
  }
}

/**
 * Renders the number of people, and the guests with their replies.
 * @param {Reservation} each
 */
export function partyDetails(each) {
  const { people: all = 0, guests = [], confirmations_needed: needed = 0, confirm_deadline: by } = each.party ?? {};
  return html`
    ${all ? html`<p>${count('staff.party', all)}</p>` : nothing}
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
        )}</span></li>`,
          )}</ul>`
        : nothing
    }
    ${
      by && isOpen(each)
        ? html`<p class="small">
      ${count('staff.confirm', needed, { time: dayAndDeadline(by) })}</p>`
        : nothing
    }`;
}

/** @param {Reservation} each */
export const roomAnswer = ({ room_answer: answer }) =>
  answer ? html`<span class="room-answer">${say('staff.room-answer', { answer })}</span>` : nothing;

/** The API names of the proof-of-presence methods. */
export const proofMethods = /** @type {const} */ (['network', 'code', 'desk', 'gate']);

/** @param {Reservation} each */
function extraDetails(each) {
  const proof = proofMethods.find((kind) => kind === each.proof);
  return each.party || each.room_answer || proof
    ? html`<div class="particulars">
    ${roomAnswer(each)}${partyDetails(each)}
    ${each.party?.approved ? html`<p>${say('staff.is-approved')}</p>` : nothing}
    ${proof ? html`<p>${say('staff.proven-by', { proof: say(`staff.proof-${proof}`) })}</p>` : nothing}</div>`
    : nothing;
}

/** @param {Reservation} each */
export function statusText(each) {
  if (awaitsApproval(each)) {
    return say('staff.awaits-approval', { time: dayAndDeadline(each.party?.approval_deadline) });
  }
  if (each.status === 'CONFIRMED' && !each.check_in_deadline) {
    return say('staff.needs-no-check-in');
  }
  const checkInBy = each.check_in_deadline ? clock(deadline(time(each.check_in_deadline))) : '';
  const text =
    each.reported_empty && isOpen(each)
      ? 'staff.is-reported'
      : each.away
        ? 'staff.is-away'
        : /** @type {const} */ ({
            CONFIRMED: 'staff.is-due',
            CHECKED_IN: 'staff.is-here',
            COMPLETED: 'staff.is-over',
            CANCELLED: 'staff.is-cancelled',
            NO_SHOW: 'staff.did-not-come',
            STATUS_UNSPECIFIED: 'staff.is-over',
          })[each.status ?? 'STATUS_UNSPECIFIED'];
  return say(text, { time: checkInBy });
}

/** @param {Reservation} each */
export const periodText = (each) => datedPeriod(each.start_time, each.end_time);

/**
 * Changes a reservation's seat and end. The seat is changed first, because the new seat may be free for longer.
 * @param {Reservation} each
 * @param {{seat: number, until: Date}} to
 */
async function change(each, to, why = '') {
  const moved = to.seat === each.seat_id ? each : await act(each, 'move', { seat_id: to.seat, reason: why });
  if (to.until.getTime() !== time(each.end_time).getTime()) {
    const body = { end_time: to.until.toISOString() };
    await ask(`/v1/reservations/${moved.id}?reason=${encodeURIComponent(why)}`, { verb: 'PATCH', body });
  }
}

/**
 * @param {Reservation} each
 * @param {{seat: number, until: Date}} [wanted] the values to prefill
 */
export function openReservation(each, wanted = { seat: each.seat_id ?? 0, until: time(each.end_time) }) {
  const isHere = each.status === 'CHECKED_IN' && !each.away;
  const fits = (/** @type {import('../desk.js').Seat} */ seat) =>
    seat.id === wanted.seat || (seat.people || 1) >= (each.party?.people ?? 1);
  const note = (/** @type {import('../desk.js').Seat} */ seat) =>
    seat.id === each.seat_id
      ? ''
      : unavailableReason(seat, new Date(Math.max(+libraryNow(), +time(each.start_time))), time(each.end_time))
        || unknownPeriodWarning(seat, time(each.end_time));
  const done = async (/** @type {Promise<unknown>} */ work) => {
    await work;
    close();
    desk.page?.seatsChanged?.();
  };
  const why = () => /** @type {HTMLInputElement} */ (document.querySelector('dialog [name=reason]')).value;
  const press = (/** @type {() => Promise<unknown>} */ work, /** @type {import('../../words.js').Text} */ said) =>
    attempt(() => done(work()), sayOfSeat(said, each.seat_id, { name: each.user_name ?? '' }));
  const first = !isOpen(each)
    ? nothing
    : awaitsApproval(each)
      ? html`
    <button type="button" @click=${() => press(() => decide(each, true, why()), 'staff.said-approved')}>
      ${say('staff.approve')}</button>
    <button type="button" class="danger"
      @click=${() => press(() => decide(each, false, why()), 'staff.said-refused')}>
      ${say('staff.refuse')}</button>`
      : isHere
        ? html`
    <button type="button" autofocus
      @click=${() => press(() => act(each, 'end', { reason: why() }), 'staff.said-ended')}>
      ${say('staff.end')}</button>`
        : isFarAhead(each)
          ? nothing
          : html`
    <button type="button" autofocus @click=${() => press(() => act(each, 'checkIn'), 'staff.said-here')}>
      ${say(each.away ? 'staff.is-back' : 'staff.check-in')}</button>`;
  open(() =>
    form(
      userName(each),
      html`
    <p>${sayOfSeat('staff.seat-in', each.seat_id, { area: areaName(each.area) })}<br>
      ${periodText(each)}<br><span class="small">${[statusText(each), each.student_id]
        .filter(Boolean)
        .join(' · ')}</span></p>
    ${extraDetails(each)}
    ${
      isOpen(each)
        ? html`<div class="pair">
      ${select(seatKind(wanted.seat), 'seat', seatChoices(fits, note), wanted.seat)}
      ${field(say('staff.until'), 'until', timeOfDay(wanted.until), { type: 'time', isNeeded: true })}</div>
      ${
        awaitsApproval(each)
          ? reasonField()
          : field(say('staff.reason-for-change'), 'reason', '', { hint: say('staff.reason-hint') })
      }`
        : nothing
    }`,
      isOpen(each)
        ? {
            text: say('staff.change'),
            said: say('staff.said-changed', { name: each.user_name ?? '' }),
            send: (values) =>
              done(change(each, { seat: Number(values.seat), until: endOf(each, values.until) }, values.reason)),
          }
        : undefined,
      awaitsApproval(each)
        ? first
        : isOpen(each)
          ? html`${first}
    <button type="button" class="danger" @click=${() =>
      press(() => act(each, 'cancel', { reason: why() }), 'staff.said-cancelled')}>${say('staff.cancel')}</button>`
          : nothing,
    ),
  );
}

/**
 * Returns the first instant after the reservation's start that has the given local time.
 * @param {Reservation} each
 * @param {string} clockTime
 */
function endOf(each, clockTime) {
  const start = time(each.start_time);
  const sameDay = moment(date(start), clockTime);
  return sameDay > start ? sameDay : moment(date(new Date(start.getTime() + 24 * 3_600_000)), clockTime);
}
