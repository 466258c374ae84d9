/** Lets staff reserve a seat for a user: now, for later, or repeated every week or two. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { isoDate, endAfter, formatEnd, libraryNow, toInstant, parseTime, isoTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isReported, isRoom } from '../../shared/domain/availability.js';
import {
  checkbox,
  field,
  form,
  turnoverWarning,
  unavailableReason,
  reasonField,
  select,
  unknownPeriodWarning,
  inputValue,
} from '../common/components.js';
import {
  areaName,
  dismissDialog,
  desk,
  showDialog,
  sayOfSeat,
  seatKind,
  seatName,
  branchSeats,
  show,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { choosePerson, chosenPerson, personPicker } from '../common/user-picker.js';
import { closeSeatButton } from '../seats/seat-forms.js';

/** @typedef {import('../common/desk.js').User} User */
/** @typedef {import('../common/desk.js').Seat} Seat */

/**
 * @typedef {object} Wish the values to prefill
 * @property {User} [user]
 * @property {number} [seat]
 * @property {number} [like] a seat that is replaced by a similar one if it is taken
 * @property {string} [date]
 * @property {string} [from]
 * @property {string} [until]
 */

const hour = 3_600_000;
const weeksMax = 20;

const state = {
  seat: 0,
  /** Whether the form was opened for a particular seat. */
  wasSeatChosen: false,
  date: '',
  from: '',
  until: '',
  isNow: true,
};

/** @param {Wish} prefill */
export function openBookingForm(prefill) {
  const from = prefill.from && parseTime(prefill.from) > libraryNow() ? parseTime(prefill.from) : libraryNow();
  const isToday = !prefill.date || prefill.date === isoDate(libraryNow());
  const until = prefill.until ? parseTime(prefill.until) : new Date(from.getTime() + 2 * hour);
  Object.assign(state, {
    seat: prefill.seat ?? 0,
    wasSeatChosen: Boolean(prefill.seat),
    date: isToday ? isoDate(from) : prefill.date,
    from: isoTime(from),
    until: isoTime(until),
    isNow: isToday && !prefill.from,
  });
  const usableSeats = freeSeats().filter((seat) => !isReported(seat, start()));
  state.seat ||=
    wantedOrSimilarSeat(usableSeats, prefill.like)
    ?? (usableSeats.find((seat) => !isRoom(seat)) ?? usableSeats[0])?.id
    ?? 0;
  choosePerson(prefill.user);
  showDialog(view);
}

/**
 * Returns the seat with the given id if it is usable. Otherwise returns a usable seat of the same kind (desk or group
 * room), preferably in the same area.
 * @param {Seat[]} usableSeats
 */
function wantedOrSimilarSeat(usableSeats, id = 0) {
  const wantedSeat = desk.live?.seats.get(id);
  const similarSeats = usableSeats.filter(
    (seat) => isRoom(seat) === isRoom(wantedSeat) && (seat.people ?? 1) >= (wantedSeat?.people ?? 1),
  );
  return (
    wantedSeat
    && (
      similarSeats.find((seat) => seat === wantedSeat)
      ?? similarSeats.find((seat) => seat.area === wantedSeat.area)
      ?? similarSeats[0]
      ?? wantedSeat
    ).id
  );
}

const start = () => (state.isNow ? libraryNow() : toInstant(state.date, state.from || '00:00'));

/** Returns the end time. An end at or before the start time falls on the next day. */
function end() {
  const sameDayEnd = toInstant(state.date, state.until || '00:00');
  const lengthMillis = Date.parse(`${state.date}T${state.until}Z`) - Date.parse(`${state.date}T${state.from}Z`);
  if (!state.isNow && lengthMillis > 0) {
    return endAfter(start(), sameDayEnd, lengthMillis);
  }
  return sameDayEnd > start()
    ? sameDayEnd
    : toInstant(isoDate(new Date(sameDayEnd.getTime() + 24 * hour)), state.until || '00:00');
}

/**
 * Returns the seats that are free for the selected period, judging by their listed upcoming reservations.
 * @returns {Seat[]}
 */
function freeSeats() {
  const [from, until] = [start(), end()];
  return branchSeats().filter((seat) => !unavailableReason(seat, from, until));
}

/** @param {'date' | 'from' | 'until'} name */
const fieldSetter = (name) => (/** @type {Event} */ event) => {
  state[name] = inputValue(event);
  if (name !== 'until') {
    state.isNow = false;
  }
  show();
};

const repetitionFields = () => html`
  ${field(say('staff.dates'), 'weeks', 1, { type: 'number', least: 1, most: weeksMax })}
  ${select(say('several.repeat'), 'interval_weeks', [
    { id: 1, text: say('staff.every-week') },
    { id: 2, text: say('staff.every-two-weeks') },
  ])}`;

function view() {
  const choices = freeSeats();
  const chosenSeat = desk.live?.seats.get(state.seat);
  const isTaken = chosenSeat && !choices.includes(chosenSeat);
  const [from, until] = [start(), end()];
  const mayBeUnavailable = (/** @type {Seat} */ seat) =>
    isReported(seat, from) || Boolean(turnoverWarning(seat, from, until) || unknownPeriodWarning(seat, until));
  const sortedSeats = [...choices].sort((one, other) => +mayBeUnavailable(one) - +mayBeUnavailable(other));
  const listedSeats = isTaken ? [chosenSeat, ...sortedSeats] : sortedSeats;
  return form(
    say('staff.book-for'),
    html`
    ${personPicker()}
    ${select(
      seatKind(state.seat),
      'seat',
      listedSeats.map((seat) => ({
        id: seat.id ?? 0,
        text: [
          seatName(seat),
          areaName(seat.area),
          unavailableReason(seat, from, until)
            || turnoverWarning(seat, from, until)
            || unknownPeriodWarning(seat, until),
          isReported(seat, from) && say(`staff.problem-${/** @type {'BROKEN'} */ (seat.report?.kind)}`),
        ]
          .filter(Boolean)
          .join(' · '),
      })),
      state.seat,
      (event) => {
        state.seat = Number(inputValue(event));
        show();
      },
    )}
    <div class="triple">
      <label class="field">${say('staff.date')} <input type="date" name="date" required .value=${state.date}
        @change=${fieldSetter('date')}></label>
      <label class="field">${say('staff.from')} <input type="time" name="from" required .value=${state.from}
        @change=${fieldSetter('from')}></label>
      <label class="field">${say('staff.until')} <input type="time" name="until" required .value=${state.until}
        @change=${fieldSetter('until')}></label></div>
    ${state.isNow ? checkbox(say('staff.sits-down'), 'here') : repetitionFields()}
    ${reasonField()}`,
    { text: say('staff.book'), send },
    state.wasSeatChosen ? closeSeatButton(state.seat) : undefined,
  );
}

/** @param {Record<string, string>} values */
async function send(values) {
  const user = chosenPerson();
  if (!user) {
    feedback.showProblem(say('staff.whom-missing'));
    return;
  }
  const seat = Number(values.seat);
  const times = { start_time: start().toISOString(), end_time: end().toISOString() };
  if (state.isNow && values.here) {
    await ask(`/v1/seats/${seat}:sitDown`, { verb: 'POST', body: { user: String(user.id), end_time: times.end_time } });
  } else if (Number(values.weeks ?? 1) < 2) {
    const body = { user: String(user.id), seat_id: seat, ...times, reason: values.reason };
    await ask('/v1/reservations', { verb: 'POST', body });
  } else {
    const body = {
      user: String(user.id),
      reservations: [{ seat_id: seat, ...times }],
      weeks: Number(values.weeks),
      // During an upgrade, older nodes refuse this field, so it is sent only if it is needed.
      interval_weeks: values.interval_weeks === '2' ? 2 : undefined,
    };
    await ask('/v1/reservations:batchCreate', { verb: 'POST', body });
  }
  feedback.confirm(sayOfSeat('staff.said-booked', seat, { name: user.name ?? '', time: formatEnd(end()) }));
  dismissDialog();
  desk.page?.seatsChanged?.();
}
