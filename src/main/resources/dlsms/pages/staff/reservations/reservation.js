/** The dialog for one reservation and its staff actions. Staff can add a reason to actions that notify the user. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  formatClock,
  formatDayAndTime,
  inZone,
  formatDatedPeriod,
  shownDeadline,
  libraryNow,
  parseTime,
} from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { seatLabel, textContext } from '../../shared/domain/availability.js';
import { refreshAttention } from '../common/attention.js';
import { field, form, reasonField } from '../common/components.js';
import {
  anyPlaceName,
  attempt,
  dismissDialog,
  desk,
  loadOptional,
  refreshInBackground,
  showDialog,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { loading } from '../common/view-state.js';
import { closeSeatButton } from '../seats/seat-forms.js';
import { initiatorFields, reasonForCut, typedReason } from './initiator.js';
import { openList } from './list-filter.js';
import { deskLibrary, loadLibrary, ReservationChange } from './reservation-change.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../../shared/base/words.js').Text} Text */

/** @param {Reservation} reservation @param {string} method @param {object} [body] @returns {Promise<Reservation>} */
const postAction = (reservation, method, body = {}) =>
  ask(`/v1/reservations/${reservation.id}:${method}`, { verb: 'POST', body });

/** @param {Reservation} reservation */
export const userName = (reservation) =>
  reservation.user_id ? (reservation.user_name ?? '') : say('staff.imported-nameless');

/** Returns the name of a reservation's seat, which may be in any library. @param {Reservation} reservation */
export const reservedSeatName = ({ seat_id: id, seat_label: label }) => seatLabel({ id, label });

/** @param {Reservation} reservation */
export const reservedSeatKind = (reservation) => say(reservation.group_room ? 'staff.has-group_room' : 'staff.seat');

/** Returns a text that names a reservation's seat or user. @param {Text} text @param {Reservation} reservation */
const sayOfReserved = (text, reservation) =>
  say(text, {
    seat: reservedSeatName(reservation),
    context: textContext(reservation.group_room),
    name: reservation.user_name,
  });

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
    sayOfReserved('staff.said-here', reservation),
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
 * Opens the dialog. A reservation in another library first loads that library's seats and time zone.
 * @param {Reservation} reservation
 * @param {import('./reservation-change.js').Prefill} [prefill]
 */
export function openReservation(reservation, prefill) {
  const open = (/** @type {import('./reservation-change.js').Library} */ library) => {
    const edit = new ReservationChange(reservation, library, prefill);
    let seriesSize = 0;
    showDialog(() => inZone(library.zone, () => reservationForm(edit, seriesSize)));
    if (reservation.series_id) {
      loadOptional(async () => {
        const query = `series_id=${reservation.series_id}&over=true&omit_continued=true&page_size=1`;
        seriesSize = (await ask(`/v1/branches/-/reservations?${query}`)).total_size;
      });
    }
  };
  if (reservation.branch === desk.branch) {
    open(deskLibrary());
    return;
  }
  const waiting = () => form(userName(reservation), feedback.problem ? nothing : loading());
  showDialog(waiting);
  refreshInBackground(async () => {
    const library = await loadLibrary(reservation.branch);
    if (desk.dialog === waiting) {
      open(library);
    }
  });
}

/** @param {Reservation} reservation @param {number} size */
const seriesLink = ({ series_id: series }, size) =>
  size > 1
    ? html` · ${sayCount('reschedule.series', size)}
      <button type="button" class="quiet show-series" @click=${() => openList({ series })}>
        ${say('reschedule.show-all')}</button>`
    : nothing;

/** @param {ReservationChange} edit @param {number} seriesSize 0 if it is unknown, or there is no series */
function reservationForm(edit, seriesSize) {
  const { reservation } = edit;
  const summary = html`
    <div class="particulars">
      <p>${sayOfReserved('staff.seat-named', reservation)} · ${anyPlaceName(reservation)} ·
        <b>${anyPlaceName({ branch: reservation.branch })}</b>${seriesLink(reservation, seriesSize)}</p>
      ${reservation.purpose ? html`<p class="purpose" dir="auto">${reservation.purpose}</p>` : nothing}
      <p class="small">${[periodText(reservation), statusText(reservation), reservation.student_id]
        .filter(Boolean)
        .join(' · ')}</p></div>
    ${extraDetails(reservation)}`;
  if (!isActive(reservation)) {
    return form(userName(reservation), summary);
  }
  const reasonInput = awaitsApproval(reservation)
    ? reasonField()
    : field(say('staff.library-reason'), 'reason', '', { hint: say('staff.reason-hint') });
  const closing = edit.closingTime();
  const endAtClosing = closing && {
    text: say('reschedule.end-at', { time: formatClock(closing) }),
    act: () => {
      edit.setEnd(closing);
      attempt(() => sendChange(edit));
    },
  };
  return form(
    userName(reservation),
    html`${summary}${edit.fields(reservedSeatKind(reservation))}${initiatorFields(reasonInput)}`,
    {
      text: say(edit.warnings().length ? 'reschedule.anyway' : 'staff.change'),
      send: () => sendChange(edit),
      alternative: endAtClosing,
    },
    awaitsApproval(reservation) ? approvalButtons(edit) : stayButtons(edit),
  );
}

/** @param {ReservationChange} edit @param {boolean} [checksIn] whether the same command also checks the user in */
async function sendChange(edit, checksIn = false) {
  const change = edit.change();
  if (!change) {
    dismissDialog();
    return;
  }
  const changed = await edit.send(checksIn ? { ...change, check_in: true } : change);
  if (changed) {
    finish(checksIn ? 'staff.said-here' : 'staff.said-changed', changed);
  }
}

/** @param {Text} confirmation @param {Reservation} reservation */
function finish(confirmation, reservation) {
  feedback.confirm(sayOfReserved(confirmation, reservation));
  dismissDialog();
  desk.page?.seatsChanged?.();
}

/**
 * Returns a button's handler.
 * @param {Reservation} reservation @param {Text} confirmation @param {() => Promise<unknown>} work
 */
const action = (reservation, confirmation, work) => () =>
  attempt(async () => {
    await work();
    finish(confirmation, reservation);
  });

/** An approval is for the stored seat and period, so a change must be made first. @param {ReservationChange} edit */
function approvalButtons(edit) {
  const { reservation } = edit;
  const decide = (/** @type {boolean} */ isApproval) => () => decideApproval(reservation, isApproval, typedReason());
  return html`
    <button type="button" ?disabled=${Boolean(edit.change())}
      @click=${action(reservation, 'staff.said-approved', decide(true))}>${say('staff.approve')}</button>
    <button type="button" class="danger"
      @click=${action(reservation, 'staff.said-refused', decide(false))}>${say('staff.refuse')}</button>`;
}

/** @param {ReservationChange} edit */
function stayButtons(edit) {
  const { reservation } = edit;
  const cut = (/** @type {string} */ method) => () => postAction(reservation, method, { reason: reasonForCut() });
  const checkInAsShown = (/** @type {Event} */ event) => {
    if (/** @type {HTMLButtonElement} */ (event.currentTarget).form?.reportValidity()) {
      if (edit.change()) {
        attempt(() => sendChange(edit, true));
      } else {
        action(reservation, 'staff.said-here', () => postAction(reservation, 'checkIn'))();
      }
    }
  };
  const presenceButton =
    reservation.status === 'CHECKED_IN' && !reservation.away
      ? html`<button type="button" autofocus @click=${action(reservation, 'staff.said-ended', cut('end'))}>
          ${say('staff.end')}</button>`
      : isFarAhead(reservation)
        ? nothing
        : html`<button type="button" autofocus @click=${checkInAsShown}>
            ${say(reservation.away ? 'staff.is-back' : 'staff.check-in')}</button>`;
  return html`${presenceButton}
    <button type="button" class="danger" @click=${action(reservation, 'staff.said-cancelled', cut('cancel'))}>
      ${say('staff.cancel')}</button>
    ${closeSeatButton(reservation.seat_id)}`;
}
