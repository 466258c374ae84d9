/** Lets staff reserve a seat for a user: now, for later or weekly. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { isReported, isRoom } from '../../standing.js';
import { date, formatEnd, libraryNow, moment, time, timeOfDay } from '../../times.js';
import { say } from '../../words.js';
import { areaName, close, desk, open, sayOfSeat, seatKind, seatName, seats, show } from '../desk.js';
import {
  checkbox,
  field,
  form,
  unavailableReason,
  reasonField,
  select,
  unknownPeriodWarning,
  value,
} from '../parts.js';
import { choosePerson, chosenPerson, personPicker } from '../who.js';

/** @typedef {import('../desk.js').User} User */
/** @typedef {import('../desk.js').Seat} Seat */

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
  date: '',
  from: '',
  until: '',
  isNow: true,
};

/** @param {Wish} wish */
export function bookFor(wish) {
  const from = wish.from && time(wish.from) > libraryNow() ? time(wish.from) : libraryNow();
  const isToday = !wish.date || wish.date === date(libraryNow());
  const until = wish.until ? time(wish.until) : new Date(from.getTime() + 2 * hour);
  Object.assign(state, {
    seat: wish.seat ?? 0,
    date: isToday ? date(from) : wish.date,
    from: timeOfDay(from),
    until: timeOfDay(until),
    isNow: isToday && !wish.from,
  });
  const usable = freeSeats().filter((seat) => !isReported(seat, start()));
  state.seat ||= wantedOrSimilarSeat(usable, wish.like) ?? (usable.find((seat) => !isRoom(seat)) ?? usable[0])?.id ?? 0;
  choosePerson(wish.user);
  open(view);
}

/**
 * Returns the wanted seat if it is usable, or else one of its kind, preferably in its area.
 * @param {Seat[]} usable
 */
function wantedOrSimilarSeat(usable, id = 0) {
  const wanted = desk.live?.seats.get(id);
  const similar = usable.filter(
    (seat) => isRoom(seat) === isRoom(wanted) && (seat.people ?? 1) >= (wanted?.people ?? 1),
  );
  return (
    wanted
    && (
      similar.find((seat) => seat === wanted)
      ?? similar.find((seat) => seat.area === wanted.area)
      ?? similar[0]
      ?? wanted
    ).id
  );
}

const start = () => (state.isNow ? libraryNow() : moment(state.date, state.from || '00:00'));

/** Returns the end time. An end at or before the start time falls on the next day. */
function end() {
  const same = moment(state.date, state.until || '00:00');
  return same > start() ? same : moment(date(new Date(same.getTime() + 24 * hour)), state.until || '00:00');
}

/**
 * Returns the seats that are free for the selected period, judging by their listed upcoming reservations.
 * @returns {Seat[]}
 */
function freeSeats() {
  const [from, until] = [start(), end()];
  return seats().filter((seat) => !unavailableReason(seat, from, until));
}

/** @param {'date' | 'from' | 'until'} name */
const fieldSetter = (name) => (/** @type {Event} */ event) => {
  state[name] = value(event);
  if (name !== 'until') {
    state.isNow = false;
  }
  show();
};

function view() {
  const choices = freeSeats();
  const chosen = desk.live?.seats.get(state.seat);
  const isTaken = chosen && !choices.includes(chosen);
  const [from, until] = [start(), end()];
  const mayBeUnavailable = (/** @type {Seat} */ seat) =>
    isReported(seat, from) || Boolean(unknownPeriodWarning(seat, until));
  const sorted = [...choices].sort((one, other) => +mayBeUnavailable(one) - +mayBeUnavailable(other));
  const shown = isTaken ? [chosen, ...sorted] : sorted;
  return form(
    say('staff.book-for'),
    html`
    ${personPicker()}
    ${select(
      seatKind(state.seat),
      'seat',
      shown.map((seat) => ({
        id: seat.id ?? 0,
        text: [
          seatName(seat),
          areaName(seat.area),
          unavailableReason(seat, from, until) || unknownPeriodWarning(seat, until),
          isReported(seat, from) && say(`staff.problem-${/** @type {'BROKEN'} */ (seat.report?.kind)}`),
        ]
          .filter(Boolean)
          .join(' · '),
      })),
      state.seat,
      (event) => {
        state.seat = Number(value(event));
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
    ${
      state.isNow
        ? checkbox(say('staff.sits-down'), 'here')
        : field(say('staff.weeks'), 'weeks', 1, { type: 'number', least: 1 })
    }
    ${reasonField()}`,
    { text: say('staff.book'), send },
  );
}

/** @param {Record<string, string>} values */
async function send(values) {
  const user = chosenPerson();
  if (!user) {
    desk.problem = say('staff.whom-missing');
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
      weeks: Math.min(Number(values.weeks ?? 1), weeksMax),
    };
    await ask('/v1/reservations:batchCreate', { verb: 'POST', body });
  }
  desk.said = sayOfSeat('staff.said-booked', seat, { name: user.name ?? '', time: formatEnd(end()) });
  close();
  desk.page?.seatsChanged?.();
}
