/** Lets staff reserve a seat for a user: now, for later, or repeated every week or two. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  isoDate,
  endAfter,
  formatEnd,
  libraryNow,
  toInstant,
  parseTime,
  isoTime,
  formatWeekday,
  weekdayOf,
  mapWeek,
} from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { isReported, isRoom } from '../../shared/domain/availability.js';
import { daysAheadMax, periodOn, seriesDates, toggleWeekday } from '../../shared/domain/series.js';
import { daysAfter } from '../../shared/domain/slots.js';
import {
  checkbox,
  form,
  turnoverWarning,
  unavailableReason,
  reasonField,
  select,
  unknownPeriodWarning,
  inputValue,
} from '../common/components.js';
import { dismissDialog, desk, showDialog, sayOfSeat, seatKind, branchSeats, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { SeatPicker, seatChoice } from '../common/seat-picker.js';
import { choosePerson, chosenPerson, personPicker } from '../common/user-picker.js';
import { closeSeatButton } from '../seats/seat-forms.js';
import { BookingPreview } from './booking-preview.js';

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
const datesMax = 100;

const state = {
  picker: new SeatPicker(),
  /** Whether the form was opened for a particular seat. */
  wasSeatChosen: false,
  date: '',
  from: '',
  until: '',
  isNow: true,
  /** Whether the user checks in at once. */
  isHere: false,
  dateCount: 1,
  /** @type {string | undefined} the series' last date, if staff have entered it instead of the number of dates */
  lastDate: undefined,
  intervalWeeks: 1,
  /** @type {readonly string[]} the weekdays of a series; empty for that of its first date */
  weekdays: [],
  preview: new BookingPreview(),
};

/** @param {Wish} prefill */
export function openBookingForm(prefill) {
  const from = prefill.from && parseTime(prefill.from) > libraryNow() ? parseTime(prefill.from) : libraryNow();
  const isToday = !prefill.date || prefill.date === isoDate(libraryNow());
  const until = prefill.until ? parseTime(prefill.until) : new Date(from.getTime() + 2 * hour);
  Object.assign(state, {
    picker: new SeatPicker(prefill.seat),
    wasSeatChosen: Boolean(prefill.seat),
    date: isToday ? isoDate(from) : prefill.date,
    from: isoTime(from),
    until: isoTime(until),
    isNow: isToday && !prefill.from,
    isHere: false,
    dateCount: 1,
    lastDate: undefined,
    intervalWeeks: 1,
    weekdays: [],
    preview: new BookingPreview(),
  });
  const usableSeats = freeSeats().filter((seat) => !isReported(seat, start()));
  state.picker.chosen ||=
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

/** @param {Partial<typeof state>} changes */
function change(changes) {
  Object.assign(state, changes);
  show();
}

const chosenWeekdays = () => (state.weekdays.length ? state.weekdays : [weekdayOf(state.date)]);

/** Returns the dates that the form describes. There is one too many if the last date is too far ahead. */
function requestedDates() {
  const { date, dateCount, lastDate, intervalWeeks } = state;
  if (!date || state.isNow || (lastDate === undefined ? dateCount < 2 || dateCount > datesMax : lastDate <= date)) {
    return date ? [date] : [];
  }
  const pattern = { weekdays: chosenWeekdays(), intervalWeeks };
  return lastDate
    ? seriesDates(date, pattern, datesMax + 1).filter((each) => each <= lastDate)
    : seriesDates(date, pattern, dateCount);
}

const hasTooManyDates = () => requestedDates().length > datesMax;

const isSeries = () => (state.lastDate === undefined ? state.dateCount > 1 : state.lastDate > state.date);

/** Returns the reservations that the form describes. "Now" is the start of the minute, so that it changes seldom. */
function requestedItems() {
  if (!state.date) {
    return [];
  }
  const period = { from: new Date(+start() - (+start() % 60_000)), until: end() };
  return requestedDates().map((date) => ({
    seat_id: state.picker.chosen,
    ...periodOn(period, state.date, date),
  }));
}

function previewRequest() {
  const user = chosenPerson();
  return user && state.date && state.from && state.until && requestedDates().length && !hasTooManyDates()
    ? { user: String(user.id), reservations: requestedItems(), isWalkIn: state.isNow && state.isHere }
    : undefined;
}

const checkInBox = () =>
  checkbox(say('staff.sits-down'), 'here', state.isHere, () => change({ isHere: !state.isHere }));

/** The number of dates and the last date each follow the one that staff have changed last. */
const repetitionFields = (dates = requestedDates()) => html`
  <div class="triple repetition">
    <label class="field">${say('staff.dates')}
      <input name="weeks" type="number" min="1" max=${datesMax} autocomplete="off"
        .value=${String((state.lastDate === undefined ? state.dateCount : dates.length) || '')}
        @input=${(/** @type {Event} */ event) =>
          change({ dateCount: Number(inputValue(event)), lastDate: undefined })}></label>
    <label class="field">${say('staff.last-date')}
      <input name="last" type="date" required min=${state.date}
        max=${state.date && daysAfter(state.date, daysAheadMax - 1)}
        .value=${state.lastDate ?? dates[dates.length - 1] ?? ''}
        @change=${(/** @type {Event} */ event) => change({ lastDate: inputValue(event) })}></label>
    ${select(
      say('several.repeat'),
      'interval_weeks',
      [
        { id: 1, text: say('staff.every-week') },
        { id: 2, text: say('staff.every-two-weeks') },
      ],
      state.intervalWeeks,
      (event) => change({ intervalWeeks: Number(inputValue(event)) }),
    )}
  </div>
  ${isSeries() && state.date ? weekdayChips() : nothing}`;

const weekdayChips = () => html`
  <div class="series-weekdays" role="group" aria-label=${say('staff.series-weekdays')}>${mapWeek(
    (weekday, at) => html`
    <button type="button" class="chip" value=${weekday} aria-pressed=${chosenWeekdays().includes(weekday)}
      @click=${() => change({ weekdays: toggleWeekday(chosenWeekdays(), weekday) })}
      >${formatWeekday(at + 1, 'short')}</button>`,
  )}</div>`;

/** @param {Seat} seat @param {Date} from @param {Date} until */
const seatNote = (seat, from, until) =>
  [
    unavailableReason(seat, from, until) || turnoverWarning(seat, from, until) || unknownPeriodWarning(seat, until),
    isReported(seat, from) && say(`staff.problem-${/** @type {'BROKEN'} */ (seat.report?.kind)}`),
  ]
    .filter(Boolean)
    .join(' · ');

function view() {
  const choices = freeSeats();
  state.picker.chosen ||= choices[0]?.id ?? 0; // no seat was known or free when the form opened
  state.preview.follow(previewRequest());
  const [from, until] = [start(), end()];
  const mayBeUnavailable = (/** @type {Seat} */ seat) =>
    isReported(seat, from) || Boolean(turnoverWarning(seat, from, until) || unknownPeriodWarning(seat, until));
  const sortedSeats = [...choices].sort((one, other) => +mayBeUnavailable(one) - +mayBeUnavailable(other));
  const listedSeats = [...new Set([...sortedSeats, ...branchSeats()])];
  return form(
    say('staff.book-for'),
    html`
    ${personPicker()}
    ${state.picker.render(
      seatKind(state.picker.chosen),
      listedSeats.map((seat) => seatChoice(seat, seatNote(seat, from, until))),
    )}
    <div class="triple">
      <label class="field">${say('staff.date')} <input type="date" name="date" required .value=${state.date}
        @change=${fieldSetter('date')}></label>
      <label class="field">${say('staff.from')} <input type="time" name="from" required .value=${state.from}
        @change=${fieldSetter('from')}></label>
      <label class="field">${say('staff.until')} <input type="time" name="until" required .value=${state.until}
        @change=${fieldSetter('until')}></label></div>
    ${state.isNow ? checkInBox() : repetitionFields()}
    ${reasonField()}
    <div role="status">${
      hasTooManyDates()
        ? html`<p class="warning">${say('staff.dates-too-many', { max: datesMax })}</p>`
        : state.preview.render(requestedItems())
    }</div>`,
    { text: say(state.preview.isClosed ? 'staff.book-closed' : 'staff.book'), send },
    state.wasSeatChosen ? closeSeatButton(state.picker.chosen) : undefined,
  );
}

/** @param {Record<string, string>} values */
async function send(values) {
  const request = previewRequest();
  if (!request) {
    feedback.showProblem(say(chosenPerson() ? 'staff.dates-missing' : 'staff.whom-missing'));
    return;
  }
  const name = chosenPerson()?.name ?? '';
  if (!(await state.preview.confirm(request))) {
    return;
  }
  const items = state.preview.chosen(request.reservations);
  if (!items.length) {
    feedback.showProblem(say('staff.dates-missing'));
    return;
  }
  const { user } = request;
  const [{ seat_id: seat, end_time: until }] = items;
  if (request.isWalkIn) {
    await ask(`/v1/seats/${seat}:sitDown`, { verb: 'POST', body: { user, end_time: until } });
  } else if (items.length === 1) {
    const item = state.isNow ? { ...items[0], start_time: start() } : items[0];
    await ask('/v1/reservations', { verb: 'POST', body: { user, ...item, reason: values.reason } });
  } else {
    const body = { user, reservations: items, reason: values.reason };
    await ask('/v1/reservations:batchCreate', { verb: 'POST', body });
  }
  feedback.confirm(
    items.length > 1
      ? sayCount('staff.said-series', items.length, { name })
      : sayOfSeat('staff.said-booked', seat, { name, time: formatEnd(until) }),
  );
  dismissDialog();
  desk.page?.seatsChanged?.();
}
