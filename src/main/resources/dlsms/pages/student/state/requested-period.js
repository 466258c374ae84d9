/** Computes the user's requested period and the available durations. */

import {
  formatClock,
  isoDate,
  formatEnd,
  libraryNow,
  formatShortDay,
  formatMinutes,
  parseTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import {
  dayOn,
  dayStatus,
  firstStart,
  isLongEnough,
  latestEnd,
  lengthMax,
  lengthMin,
  nearestEnd,
  offeredEnds,
  offeredMinutesMin,
  offeredStarts,
  openDrawTime,
  openingDate,
  prescribedEnds,
  stayFrom,
} from '../../shared/domain/booking-times.js';
import { daysAfter, isWalkInOnly } from '../../shared/domain/slots.js';
import * as mine from './mine.js';
import * as place from './place.js';
import { show } from './render.js';
import * as selection from './selection.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {import('../../shared/domain/availability.js').Standing} Standing */

/** Returns the date whose rules and draw apply to a start time. @param {Date} start */
export const openingDay = (start) => openingDate(place.days ?? [], start);

/** Returns the user's entry in the daily draw for a date. @param {string} day */
export const drawEntryOn = (day) =>
  mine.overview?.draw_entries?.find((each) => openingDay(parseTime(each.start_time)) === day);

const minute = 60_000;

/** If a seat is free for longer than this, "as long as possible" is not offered as a duration. */
const longStayMillis = 16 * 60 * minute;

/**
 * Returns the area's booking rules for a date. If they vary by weekday, a date that is not loaded
 * gets the rules of the last loaded date with the same weekday.
 * @param {string} day
 */
export function rulesOn(day) {
  const changeDates = Object.keys(place.laterRules);
  const hasWeekdayRules = changeDates.some((first) =>
    place.laterRules[first].sources?.some((each) => each.weekdays?.length),
  );
  let lookupDay = day;
  while (hasWeekdayRules && place.days && lookupDay > place.lastDate()) {
    lookupDay = daysAfter(lookupDay, -7);
  }
  const effectiveDate = changeDates
    .filter((first) => first <= lookupDay)
    .sort()
    .pop();
  return effectiveDate ? place.laterRules[effectiveDate] : place.rules;
}

/** Returns the booking rules for a start. @param {Date} start */
export const rulesForStart = (start) => rulesOn(openingDay(start));

/** Returns the booking rules for the requested start. */
export const rulesAtRequestedStart = () => (selection.start ? rulesForStart(selection.start) : place.rules);

/** @returns {import('../../shared/domain/booking-times.js').Schedule} */
export const currentSchedule = () => ({
  days: place.days ?? [],
  openPeriods: place.openPeriods,
  rulesOn,
  mayEnterDraw: (day) =>
    !selection.changing && (libraryNow() >= parseTime(day.draw_entry_time) || Boolean(drawEntryOn(day.date))),
  now: libraryNow(),
});

/** Returns the day of the requested start, unless it is not loaded. */
export const requestedDay = () => dayOn(currentSchedule(), openingDay(selection.start ?? libraryNow()));

/** Returns the time of the daily draw for the requested day, provided that the user can enter that draw now. */
export const requestedDayDrawTime = () => selection.start && openDrawTime(currentSchedule(), requestedDay());

/** @param {Date} from */
const stayAt = (from) => stayFrom(currentSchedule(), from, from <= libraryNow());

/**
 * Returns the end times for the drop-down list.
 * @param {Wish} wish
 */
export function endChoices({ from, until, closing }) {
  const ends = new Set([...offeredEnds(stayAt(from), closing.getTime()), until.getTime()]);
  return [...ends].sort((one, other) => one - other).map((end) => new Date(end));
}

/** @param {Date | undefined} start undefined for now */
export function setStart(start) {
  selection.chooseStart(start);
  show();
}

/** Returns the starts to offer on a date. Today's include the rest of last night. @param {string} date */
export function startChoices(date) {
  const schedule = currentSchedule();
  return schedule.days
    .filter((day) => day.date === date || (day.date < date && date === isoDate(schedule.now)))
    .flatMap((day) => offeredStarts(schedule, day));
}

/** Returns the first start at or after `from` that needs no wait for its release. @param {Date} from */
function nextStart(from) {
  const schedule = currentSchedule();
  const firstDate = openingDay(from);
  for (const day of schedule.days.filter(({ date }) => date >= firstDate)) {
    const start = firstStart(schedule, day, from);
    if (start && dayStatus(schedule, day, start).kind !== 'UNRELEASED') {
      return start;
    }
  }
  return undefined;
}

/**
 * Returns the action that selects the first allowed start at or after `from`, if there is one.
 * @param {Date} from
 */
export function laterStartAction(from) {
  const start = nextStart(from);
  return start && startAction(start);
}

/** Returns the text and the action of a button that selects a start. @param {Date} start */
export function startAction(start) {
  const today = isoDate(libraryNow());
  const day =
    isoDate(start) === today
      ? say('when.today')
      : isoDate(start) === daysAfter(today, 1)
        ? say('when.tomorrow')
        : formatShortDay(start);
  return { text: say('out.from', { day, time: formatClock(start) }), act: () => setStart(start) };
}

/** Whether the rules allow a stay that starts now. */
export const canStartNow = () =>
  (isWalkInOnly(place.rules) || (!place.rules.reserve_before_minutes && !place.rules.reserve_before_days))
  && (!place.rules.slots || Boolean(prescribedEnds(stayAt(notBeforeNow(undefined)))?.length));

/**
 * The start time that was selected automatically because starting now is not allowed.
 * @type {Date | undefined}
 */
let proposedStart;

/** Whether the user has chosen a later start. */
export const isPlanningAhead = () => Boolean(selection.start) && selection.start !== proposedStart;

/** Whether the reservation being changed still has its original start time, which is never rounded. */
const keepsStart = () =>
  selection.changing && selection.start?.getTime() === parseTime(selection.changing.start_time).getTime();

/**
 * Moves the requested start to an allowed time, or back to "now" once an immediate start is allowed again. A chosen day
 * stays chosen even if it has no start, so that the page can say why.
 */
export function adjustStart() {
  if (selection.isMoving || keepsStart()) {
    return;
  }
  const chosenStart =
    selection.start !== proposedStart && selection.start && selection.start > libraryNow()
      ? selection.start
      : undefined;
  selection.chooseStart(chosenStart);
  const [schedule, day] = [currentSchedule(), requestedDay()];
  if (chosenStart) {
    selection.chooseStart(
      (day && (firstStart(schedule, day, chosenStart) ?? offeredStarts(schedule, day).pop())) ?? chosenStart,
    );
  } else if (!canStartNow()) {
    proposedStart = nextStart(schedule.now);
    selection.chooseStart(proposedStart);
  }
}

/**
 * The error margin of the estimated server time. It is subtracted so that "now" is never ahead of the server's clock.
 */
const clockErrorMillis = 3_000;

/**
 * Returns the start of the current minute, or `start` if that is later.
 * @param {Date | undefined} start
 */
export function notBeforeNow(start) {
  const now = new Date(libraryNow().getTime() - clockErrorMillis);
  now.setSeconds(0, 0);
  return start && start > now ? start : now;
}

/**
 * Returns the requested period, shortened if necessary to end at closing time.
 * @returns {Wish}
 */
export function requestedPeriod() {
  const from = notBeforeNow(selection.start);
  const closing = new Date(latestEnd(currentSchedule(), from));
  const ownEnd = parseTime(selection.changing?.end_time);
  if (selection.isMoving || (keepsStart() && selection.minutes === (ownEnd.getTime() - from.getTime()) / minute)) {
    return { from, closing, until: ownEnd };
  }
  const stay = stayAt(from);
  const length = Math.min(
    selection.minutes ? selection.minutes * minute : requestedDayDrawTime() ? lengthMax(stay) : lengthMin(stay),
    lengthMax(stay),
  );
  const millisToClosing = closing.getTime() - from.getTime();
  const desiredEnd = from.getTime() + (millisToClosing >= lengthMin(stay) ? Math.min(length, millisToClosing) : length);
  return { from, closing, until: new Date(nearestEnd(stay, desiredEnd, +closing)) };
}

/**
 * Returns the latest time at which a reservation of the seat can end.
 * @param {Wish} wish
 * @param {Standing} seatState
 */
export function latestPossibleEnd({ from, closing }, seatState) {
  const freeUntil = seatState.until ?? closing;
  const limit = Math.min(freeUntil.getTime(), closing.getTime());
  const stay = stayAt(from);
  return new Date(
    offeredEnds(stay, limit).pop() ?? (offeredEnds(stay).length ? from : Math.min(limit, +from + lengthMax(stay))),
  );
}

/**
 * Returns the end time for reserving this seat: the requested end, capped at the latest possible end.
 * @param {Wish} wish
 * @param {Standing} seatState
 */
export function endForSeat(wish, seatState) {
  const end = latestPossibleEnd(wish, seatState);
  return selection.minutes && wish.until < end ? wish.until : end;
}

/** @typedef {{minutes: number, end: Date}} Length 0 minutes means as long as possible */

/**
 * Returns a few durations to choose from: the first slots, or the durations closest to whole hours.
 * @param {Wish} wish
 * @param {number} count
 * @returns {Length[]}
 */
function suggestedDurations({ from, closing }, count) {
  const hours = Array.from({ length: count }, (_, at) => from.getTime() + (at + 1) * 60 * minute);
  const stay = stayAt(from);
  const ends = stay.rules.slots
    ? (prescribedEnds(stay) ?? []).filter((end) => end <= closing.getTime()).slice(0, count)
    : hours.map((end) => nearestEnd(stay, end, +closing));
  const last = from.getTime() + lengthMax(stay);
  return [...new Set(ends)].filter((end) => end <= last).map((end) => lengthUntil(from, end));
}

/**
 * Returns the duration from `from` to `end`. A stay that starts now has its end rounded to a quarter hour, which gives
 * odd durations such as 1 h 56 min. A duration this close to a whole number of hours is rounded to that number.
 * @returns {Length}
 */
function lengthUntil(/** @type {Date} */ from, /** @type {number} */ end) {
  const minutes = (end - from.getTime()) / minute;
  const hours = Math.round(minutes / 60) * 60;
  const isRounded = !selection.start && Math.abs(minutes - hours) <= offeredMinutesMin / 2;
  return { minutes: isRounded ? hours : minutes, end: new Date(end) };
}

/**
 * Returns a duration's label: its length, or its end time if that is more informative.
 * @param {Length} length
 */
export const durationLabel = ({ minutes, end }) =>
  minutes && !rulesAtRequestedStart().slots && (selection.start || minutes % 60 === 0)
    ? formatMinutes(minutes)
    : say('when.to', { time: formatEnd(end, selection.start ?? undefined) });

/**
 * Returns the possible durations.
 *
 * @param {Wish} wish
 * @param {Standing} seatState
 * @returns {Length[]}
 */
export function possibleDurations(wish, seatState) {
  const end = latestPossibleEnd(wish, seatState);
  const isEndless = end.getTime() - wish.from.getTime() > longStayMillis;
  const shorterDurations = suggestedDurations(wish, isEndless ? 4 : 3).filter((each) => each.end < end);
  const { minutes } = lengthUntil(wish.from, end.getTime());
  const isAsLongAsPossible = minutes % 60 && !rulesAtRequestedStart().slots;
  return isEndless && shorterDurations.length
    ? shorterDurations
    : [...shorterDurations, { minutes: isAsLongAsPossible ? 0 : minutes, end }];
}

/**
 * Whether the seat can be reserved, even if only for a shorter time.
 *
 * @param {{now: Standing}} shown @param {Wish} wish
 */
export const canReserve = ({ now }, wish) =>
  (now.kind === 'free' || now.kind === 'short')
  && isLongEnough(stayAt(wish.from), latestPossibleEnd(wish, now).getTime());
