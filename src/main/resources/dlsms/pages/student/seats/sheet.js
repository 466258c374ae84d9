/** The detail sheet for the selected seat, with the button that reserves it. */

import { html, nothing } from '../../lib/lit-html.js';
import { featureName } from '../../shared/domain/features.js';
import { formatEnd, formatMinutes, formatPeriod, parseTime, formatTimeOrDate } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isReported, isRoom, seatLabel, overlaps, textContext } from '../../shared/domain/availability.js';
import { nextStepText, plannedStep } from '../../shared/domain/next-step.js';
import { isWalkInOnly } from '../../shared/domain/slots.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import { seatStateText } from '../../shared/ui/seat-plan.js';
import { moveTo, reserveAll, reserveAny, sitDown, joinWaitlist } from '../actions/actions.js';
import { hasSpace, moveOffer, resolveOverlap, tooSmallNote } from '../reservations/own-seat.js';
import {
  approvalHint,
  approvalWarning,
  asksForPeople,
  partyFromForm,
  peopleForm,
  peopleMin,
} from '../reservations/party.js';
import { waitlistCards } from '../reservations/waits.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { seatTextValues } from '../state/names.js';
import { show } from '../state/render.js';
import { canReserve, endForSeat, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { nearestSeatSuggestion } from './alternatives.js';
import { isFavourite, anySeatPreferences, toggleFavourite } from './choice.js';
import { dayAxis, dayBar } from './day.js';
import { toggleTimePicker } from './header.js';
import { roomDetails } from './pictures.js';
import { featuresOf, seatTitle } from './rooms.js';

/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** @param {Shown} shown */
const freeUntil = ({ now: seatState }) => seatState.until?.getTime() ?? Infinity;

/**
 * @param {Shown[]} group the chosen seat, and those that are reserved with it
 * @param {Wish} wish
 * @param {unknown} [restriction] why the user can't make another reservation
 */
export function seatSheet(group, wish, restriction) {
  const [shown] = group;
  const { seat } = shown;
  const isOpen = seat.id === selection.chosen; // an open sheet shows all details
  const { now: seatState } = group.reduce((one, other) => (freeUntil(other) < freeUntil(one) ? other : one));
  const seats = group.map((each) => each.seat).sort((one, other) => one.id - other.id);
  const title = group.length > 1 ? say('several.title', { seat: seats.map(seatLabel).join(', ') }) : seatTitle(seat);
  const commonFeatures = featuresOf(seat).filter((feature) => seats.every((each) => each.features.includes(feature)));
  const details = [...commonFeatures.map(featureName), seatStateText(seatState)].join(' · ');
  const isFree = selection.isMoving ? seatState.kind === 'free' : canReserve({ now: seatState }, wish);
  if (!isOpen && isFree && isRoom(seat) && !selection.changing && peopleMin(seat, rulesAtRequestedStart()) === 1) {
    return roomBar(seat, wish.from, endForSeat(wish, seatState));
  }
  const until = isFree ? endForSeat(wish, seatState) : wish.until;
  const overlapResult = seats.length > 1 ? { until } : resolveOverlap(seat, wish.from, until);
  const isBarred = seatState.kind !== 'yours' && Boolean(restriction) && !overlapResult.old;
  const needsAlternative = !isFree ? seatState.kind !== 'yours' : seatState.kind === 'short' && feedback.notice;
  return html`
    <section class="sheet" aria-label=${title}>
      <div class="row">
        <div class="grow"><h2>${title}</h2><small>${details}</small>
          ${isOpen && seat.note ? html`<p class="small">${seat.note}</p>` : nothing}</div>
        ${
          isOpen
            ? html`${favouriteButton(seat.id ?? 0)}
          <button class="quiet close" aria-label=${say('seats.close')}
            @click=${() => {
              selection.clearSeat();
              show();
            }}>✕</button>`
            : html`<button class="quiet more" @click=${() => openSheet(seat)}>${say('seats.more')}</button>`
        }
      </div>
      ${isOpen ? roomDetails(seat) : nothing}
      ${
        isOpen
          ? html`<div class="row bar"><div class="grow">
        ${dayBar(seat, wish.from, isFree ? until : wish.from)}${dayAxis(wish.from)}</div>
        <button class="retime" ?hidden=${selection.isMoving} @click=${toggleTimePicker}>
          ${say('when.change')}</button></div>`
          : nothing
      }
      ${isOpen ? turnoverNote(seat) : nothing}
      ${needsAlternative && !isBarred ? nearestSeatSuggestion(seat, wish) : nothing}
      ${isFree ? seats.map((each) => reportNote(each, wish.from)) : nothing}
      ${
        isBarred
          ? html`<p class="barred">${restriction}</p>`
          : isFree
            ? reserveButton(seats, wish.from, overlapResult, isOpen)
            : ['taken', 'short'].includes(seatState.kind) && !isWalkInOnly(rulesAtRequestedStart())
              ? waitlistButton(seat, wish)
              : nothing
      }
    </section>`;
}

/**
 * Renders the button that joins a seat's waitlist, or the user's place on it.
 * @param {Seat} seat @param {Wish} wish
 */
export function waitlistButton({ id }, { from, until }) {
  const entry = mine.waiting.find(
    (each) =>
      each.seat_id === id && overlaps({ start_time: each.desired_time, end_time: each.desired_end_time }, from, until),
  );
  return entry
    ? waitlistCards([entry])
    : html`
    <button class="wide wait" @click=${() => joinWaitlist(from, until, id)}>${say(
      'seats.wait-this',
      seatTextValues(id),
    )}</button>`;
}

/** Renders a warning if the seat has an open report. @param {Seat} seat @param {Date} from */
export const reportNote = (seat, from) =>
  isReported(seat, from)
    ? html`<p class="alert seat-report" role="status">
  ${say(`problem.reported-${/** @type {'BROKEN'} */ (seat.report?.kind)}`, {
    ...seatTextValues(seat.id),
    time: formatTimeOrDate(parseTime(seat.report?.create_time)),
  })}</p>`
    : nothing;

/** @param {Seat} seat */
export function openSheet({ id }) {
  selection.chooseSeat(id);
  selection.closeTimePicker();
  show();
}

/** @param {Seat[]} seats @param {Date} from @param {Date} until */
const requestsFor = (seats, from, until) => seats.map(({ id }) => ({ seat_id: id, start_time: from, end_time: until }));

/** Renders the button that opens the series sheet. @param {Seat[]} seats @param {Date} from @param {Date} until */
function repeatButton(seats, from, until) {
  const open = () => {
    const form = /** @type {HTMLFormElement | null} */ (document.querySelector('.sheet form.people'));
    if (form?.reportValidity() ?? true) {
      selection.closeTimePicker();
      selection.chooseSeries({ seats, from, until, people: form ? partyFromForm(form) : undefined });
      show();
    }
  };
  return html`<button class="quiet repeat" aria-haspopup="dialog" @click=${open}>${say('several.repeat')}</button>`;
}

/**
 * Renders the button that reserves the suggested room. It is used only if the rules require no guests. If the
 * `room_question` rule is set, the button opens the form in which the user answers that question.
 * @param {Seat} seat @param {Date} from @param {Date} until
 */
const roomBar = (seat, from, until) => html`
  <section class="sheet suggested" aria-label=${seatTitle(seat)}>
    ${approvalHint(rulesAtRequestedStart())}
    <button class="main wide"
      @click=${() =>
        rulesAtRequestedStart().room_question ? openSheet(seat) : reserveAll(requestsFor([seat], from, until))}>
      ${withWholePeriods(say('room.reserve', { seat: seatLabel(seat), when: formatPeriod(from, until) }))}</button>
    <button class="quiet more" @click=${() => openSheet(seat)}>${say('party.begin')}</button>
  </section>`;

/**
 * Renders the button that lets the server choose the seats.
 * @param {Shown[]} group seats that would fit now
 * @param {Wish} wish
 * @param {Shown[]} freeSeats the free seats of the area that match the filters
 */
export function anySeatSheet(group, wish, freeSeats) {
  const { from } = wish;
  const until = new Date(Math.min(...group.map(({ now: seatState }) => +endForSeat(wish, seatState))));
  const count = group.length;
  const send = () =>
    reserveAny(
      { start_time: from, end_time: until, preferences: anySeatPreferences(freeSeats, count), together: count },
      requestsFor(
        group.map((each) => each.seat),
        from,
        until,
      ),
    );
  const kind = count > 1 ? 'together' : 'seat';
  return html`
    <section class="sheet any" aria-label=${say('any.title')}>
      ${approvalHint(rulesAtRequestedStart())}
      <button class="main wide" @click=${send}>${
        selection.start
          ? withWholePeriods(say(`any.${kind}`, { count, when: formatPeriod(from, until) }))
          : say(`any.${kind}-now`, { count, time: formatEnd(until) })
      }</button>
      <p class="small">${say(
        !freeSeats.length ? 'any.other-area' : selection.isList.desks ? 'any.or-list' : 'any.or-plan',
      )}</p>
    </section>`;
}

/** Renders the explanation that replaces the main button where nobody can reserve. */
export const walkInOnlySheet = () => html`
  <section class="sheet sitting">
    <p>${say('rule.only-sitting-down')}</p><p class="small">${say('desk.select-own')}</p>
  </section>`;

/** Renders the explanation that replaces the main button for a user who can't reserve. @param {unknown} reason */
export const barredSheet = (reason) => html`<section class="sheet barred"><p>${reason}</p></section>`;

/** Renders a disabled sheet while offline, because seats that were free may have been taken since. */
export const offlineSheet = () => html`
  <div class="sheet">
    <button class="main wide" disabled aria-describedby="reserving-waits">${say('offline.reserve')}</button>
    <p class="small" id="reserving-waits">${say('offline.waits')}</p>
  </div>`;

/** @param {number} seat */
function favouriteButton(seat) {
  const isFavouriteSeat = isFavourite(seat);
  return html`<button class="quiet star" aria-pressed=${isFavouriteSeat} @click=${() => {
    toggleFavourite(seat);
    show();
  }}>
    <span aria-hidden="true">${isFavouriteSeat ? '★' : '☆'}</span> ${say('seats.favourite')}</button>`;
}

/**
 * @param {import('../state/types.js').Reservation} oldReservation
 * @param {Seat} seat
 * @param {Date} from
 * @param {Date} until
 */
function changeButton(oldReservation, seat, from, until) {
  if (!hasSpace(seat, oldReservation)) {
    return tooSmallNote(seat);
  }
  const isSame =
    seat.id === oldReservation.seat_id
    && +from === +parseTime(oldReservation.start_time)
    && +until === +parseTime(oldReservation.end_time);
  return isSame
    ? html`<p>${say('change.how')}</p>`
    : html`
    ${approvalWarning(oldReservation)}
    <button class="main wide" @click=${() => moveTo(oldReservation, seat, { start_time: from, end_time: until })}>
      ${withWholePeriods(say('change.to', { when: formatPeriod(from, until) }))}</button>`;
}

/**
 * Renders the reserve button. If the user already has a seat at that time, the button moves that reservation here.
 * @param {Seat[]} seats
 * @param {Date} from
 * @param {ReturnType<typeof resolveOverlap>} fitted
 * @param {boolean} isOpen whether there is room for the form for guests
 */
function reserveButton(seats, from, { until, old: oldReservation }, isOpen) {
  const [seat] = seats;
  if (selection.changing && !selection.isMoving) {
    return changeButton(selection.changing, seat, from, until);
  }
  const rules = rulesAtRequestedStart();
  const isShared = asksForPeople(seat, rules);
  if (oldReservation) {
    return moveOffer(oldReservation, seat);
  }
  if (isWalkInOnly(rules)) {
    return html`
      <button class="main wide" @click=${() => sitDown(seat, until)}>${say('desk.sit', {
        time: formatEnd(until),
      })}</button>
      <p class="small">${say('desk.at-once')}</p>`;
  }
  if (isShared && !isOpen) {
    return html`<button class="main wide" @click=${() => openSheet(seat)}>
      ${say('party.begin')}</button>`;
  }
  const text = selection.start
    ? withWholePeriods(say('seats.reserve', { when: formatPeriod(from, until) }))
    : say('seats.reserve-now', { time: formatEnd(until) });
  const send = (/** @type {import('../reservations/party.js').People | undefined} */ people) =>
    reserveAll(requestsFor(seats, from, until), people);
  return html`
    ${approvalHint(rules)}
    ${
      isShared
        ? peopleForm({ seat, rules }, text, send)
        : html`<button class="main wide" @click=${() => send(undefined)}>${text}</button>`
    }
    ${
      isOpen && selection.start
        ? html`<div class="row"><div class="grow">${nextStepNote(seat, from, until)}</div>
      ${repeatButton(seats, from, until)}</div>`
        : nextStepNote(seat, from, until)
    }`;
}

/** Says what the user will have to do after reserving. @param {Seat} seat @param {Date} from @param {Date} until */
function nextStepNote(seat, from, until) {
  const rules = rulesAtRequestedStart();
  const terms = rules.checkIn;
  if (!terms?.automatic && (rules.approval_hours || (rules.confirmations_min && peopleMin(seat, rules) > 1))) {
    return html`<p class="small">${say('next.once-confirmed')}</p>`;
  }
  const followsOwnStay =
    !isRoom(seat)
    && mine.reservations.some(
      (each) =>
        each.seat_id === seat.id && each.status === 'CHECKED_IN' && !each.away && +parseTime(each.end_time) === +from,
    );
  const step = terms && plannedStep(terms, from, until, followsOwnStay);
  return step ? html`<p class="small">${nextStepText(step, textContext(isRoom(seat)))}</p>` : nothing;
}

/** Explains the time that the bar keeps free around reservations. @param {import('../state/types.js').Seat} seat */
function turnoverNote(seat) {
  const minutes = seat.turnovers?.length && rulesAtRequestedStart().turnover_minutes;
  return minutes ? html`<p class="small">${say('rule.turnover', { span: formatMinutes(minutes) })}</p>` : nothing;
}
