/** Group room guests: the form in which the host adds them, and their replies on the host's card. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDeadline } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { act } from '../actions/actions.js';
import { settingsRead } from '../messages/messages.js';
import { getsNoEmail, warnOfGuestsWithoutEmail } from '../state/guests.js';
import { rulesAt } from '../state/load.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';

/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */
/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {import('dlsms/api').components['schemas']['Guest']} Guest */
/** @typedef {import('../state/types.js').People} People */

const peopleMax = 1_000;
const answerCharsMax = 200;

const answerTextKeys = /** @type {const} */ ({
  INVITED: 'party.invited',
  CONFIRMED: 'party.confirmed',
  DECLINED: 'party.declined',
});

/**
 * The rules that need several people don't apply to a seat for one.
 * @param {{people?: number} | undefined} seat @param {BookingRules} rules
 */
export const peopleMin = (seat, rules) =>
  seat?.people === 1 ? 1 : Math.max(rules.people_min ?? 1, (rules.confirmations_min ?? 0) + 1);

/**
 * Whether reserving this seat requires the form for the number of people and the guests.
 * @param {Seat | undefined} seat
 * @param {BookingRules} rules
 */
export const asksForPeople = (seat, rules) => isRoom(seat) || peopleMin(seat, rules) > 1;

/** @param {BookingRules} rules */
export const approvalHint = (rules) =>
  rules.approval_hours ? html`<p class="small">${say('party.needs-approval')}</p>` : nothing;

/**
 * Warns that an approval applies only to the current room and time.
 * @param {import('../state/types.js').Reservation} old the reservation that would be moved
 */
export const approvalWarning = ({ party }) =>
  party?.approved ? html`<p class="small loses-approval" role="note">${say('party.loses-approval')}</p>` : nothing;

/** @param {HTMLFormElement} form @returns {People} */
export function partyFromForm(form) {
  const data = new FormData(form);
  const guests = [
    ...new Set(
      String(data.get('guests'))
        .split(/[\n,;，；、]/)
        .map((each) => each.trim()),
    ),
  ].filter(Boolean);
  const people = Math.max(Number(data.get('people')), guests.length + 1);
  return { people, guests, room_answer: form.room_answer?.value || undefined };
}

/**
 * Raises the number of people as guests are entered.
 * @param {Event} event
 */
function updatePeopleCount(event) {
  const form = /** @type {HTMLFormElement} */ (/** @type {HTMLTextAreaElement} */ (event.target).form);
  form.people.value = Math.min(partyFromForm(form).people, Number(form.people.max));
}

/**
 * Renders the form for the number of people, the guests, and the answer to the question in the `room_question` rule.
 * The fields keep their input across renders.
 * @param {{seat: {people?: number} | undefined, rules: BookingRules, known?: People}} room
 * @param {unknown} button its label
 * @param {(people: People) => void} send
 */
export function peopleForm({ seat, rules, known: initialParty }, button, send) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    send(partyFromForm(/** @type {HTMLFormElement} */ (event.target)));
  };
  const partySizeMin = peopleMin(seat, rules);
  const confirmationsNeeded = partySizeMin > 1 ? (rules.confirmations_min ?? 0) : 0;
  return html`
    <form class="people" @submit=${submit}>
      <label class="count">${say('party.people')}
        <input name="people" type="number" min=${partySizeMin} max=${Math.max(seat?.people ?? peopleMax, partySizeMin)}
          value=${initialParty?.people ?? partySizeMin} required></label>
      <label>${say('party.guests')}
        <textarea name="guests" rows="2" autocapitalize="off" spellcheck="false" ?required=${confirmationsNeeded > 0}
          @input=${updatePeopleCount} .defaultValue=${initialParty?.guests.join('\n') ?? ''}></textarea></label>
      <p class="small">${
        confirmationsNeeded ? sayCount('rule.confirm', confirmationsNeeded) : say('party.guests-optional')
      }</p>
      ${
        rules.room_question
          ? html`
        <label class="room-question"><bdi>${rules.room_question}</bdi>
          <input name="room_answer" dir="auto" maxlength=${answerCharsMax} autocomplete="off"
            value=${initialParty?.room_answer ?? ''} aria-description=${say('party.answer-optional')}></label>
        <p class="small">${say('party.answer-optional')}</p>`
          : nothing
      }
      <button class="main wide">${button}</button>
    </form>`;
}

/** @type {number | undefined} the reservation whose guests are being changed */
let editedReservationId;

/** @param {Reservation} reservation */
function toggle({ id }) {
  editedReservationId = editedReservationId === id ? undefined : id;
  show();
}

/** @param {Reservation} reservation @param {People} people */
const save = (reservation, people) =>
  act(async () => {
    const changed = await ask(`/v1/reservations/${reservation.id}:setParty`, { verb: 'POST', body: people });
    await warnOfGuestsWithoutEmail(changed);
    editedReservationId = undefined;
    return say('party.said-saved');
  });

/**
 * Describes the confirmations and approval that a reservation is still waiting for.
 * @param {Reservation} reservation
 */
export function pendingText({ party }) {
  const confirmedCount = (party?.guests ?? []).filter((each) => each.answer === 'CONFIRMED').length;
  const missingCount = (party?.confirmations_needed ?? 0) - confirmedCount;
  return [
    party?.confirm_deadline && sayCount('party.waits', missingCount, { time: formatDeadline(party.confirm_deadline) }),
    party?.approval_deadline && say('party.waits-approval', { time: formatDeadline(party.approval_deadline) }),
    party?.approved && say('party.approved'),
  ].filter(Boolean);
}

/** @param {Guest} guest */
function guestLine(guest) {
  const { name, invited_as: invitedAs = '', answer } = guest;
  const lacksEmail = answer !== 'DECLINED' && getsNoEmail(guest, mine.cachedAt ? undefined : settingsRead().value);
  return html`<li>${say(answerTextKeys[/** @type {'INVITED'} */ (answer)], { guest: name || invitedAs })}
    ${lacksEmail ? html`<small class="no-email">${say('party.no-email')}</small>` : nothing}</li>`;
}

/**
 * Renders the guest section of a reservation's card.
 * @param {Reservation} reservation
 */
export function partySection(reservation) {
  const seat = place.live?.seats.get(reservation.seat_id ?? 0);
  const { people = 1, guests = [] } = reservation.party ?? {};
  const isShared = isRoom(seat) || reservation.group_room || people > 1;
  if (!isShared && !reservation.party && !reservation.room_answer) {
    return nothing;
  }
  const isOpen = editedReservationId === reservation.id && !mine.cachedAt;
  const initialParty = { people, guests: guests.map((each) => each.invited_as ?? '') };
  return html`
    <div class="party detail">
      ${
        reservation.room_answer
          ? html`
        <small class="room-answer">${say('party.answer', { answer: reservation.room_answer })}</small>`
          : nothing
      }
      ${guests.length ? html`<ul>${guests.map(guestLine)}</ul>` : nothing}
      ${
        isShared
          ? html`<div class="row">
        <small class="grow">${say('party.count', { count: people })}</small>
        ${
          mine.cachedAt
            ? nothing
            : html`<button class="quiet" aria-expanded=${isOpen} @click=${() => toggle(reservation)}>
          ${say('party.change')}</button>`
        }</div>`
          : nothing
      }
      ${
        isOpen
          ? peopleForm(
              { seat, rules: { ...rulesAt(reservation), room_question: '' }, known: initialParty },
              say('party.save'),
              (enteredParty) => save(reservation, enteredParty),
            )
          : nothing
      }
    </div>`;
}
