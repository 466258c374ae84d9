/** Computes the user's requested period and the available durations. */

import {
  formatClock,
  isoDate,
  formatEnd,
  libraryNow,
  toInstant,
  formatShortDay,
  formatMinutes,
  parseTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { nextClosing } from '../../shared/domain/availability.js';
import {
  clockShiftMillis,
  daysAfter,
  elapsedMillisMax,
  isWalkInOnly,
  possibleEnds,
} from '../../shared/domain/slots.js';
import { daysAheadMax, timesOfDay, startsByDate, pickerStep } from '../../shared/domain/starts.js';
import * as mine from './mine.js';
import * as place from './place.js';
import { show } from './render.js';
import * as selection from './selection.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {import('../../shared/domain/availability.js').Standing} Standing */

/**
 * Returns the date whose rules and draw apply to a start time. If the area stays open past midnight, this is the date
 * on which it opened.
 * @param {Date} start
 */
export function openingDay(start) {
  const openPeriod = place.openPeriods?.find(
    (each) => parseTime(each.start_time) <= start && start < parseTime(each.end_time),
  );
  return isoDate(openPeriod ? parseTime(openPeriod.start_time) : start);
}

/** Returns the user's entry in the daily draw for a date. @param {string} day */
export const drawEntryOn = (day) =>
  mine.overview?.draw_entries?.find((each) => openingDay(parseTime(each.start_time)) === day);

const minute = 60_000;
const dayMinutes = 1440;

/** The minimum duration offered. A shorter stay is not worth the walk to the seat. */
const durationMinutesMin = 15;

/** If a seat is free for longer than this, "as long as possible" is not offered as a duration. */
const longStayMillis = 16 * 60 * minute;

/**
 * Returns the area's booking rules for a date. Rules are loaded for only two weeks. If they vary by weekday, a later
 * date gets the rules of the last loaded date with the same weekday.
 * @param {string} day
 */
export function rulesOn(day) {
  const changeDates = Object.keys(place.laterRules);
  const hasWeekdayRules = changeDates.some((first) =>
    place.laterRules[first].sources?.some((each) => each.weekdays?.length),
  );
  let lookupDay = day;
  while (hasWeekdayRules && lookupDay > daysAfter(isoDate(libraryNow()), daysAheadMax)) {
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

/** A daily draw starts accepting entries this long before it takes place. */
const drawOpenMillis = 7 * dayMinutes * minute;

/**
 * Returns the time of the daily draw for a day's seats, provided that the user can enter that draw now.
 * @param {string} day
 */
function openDrawTime(day) {
  const { daily_draw: isOn, ahead_days_max: days, ahead_from: from = '00:00' } = rulesOn(day);
  const at = isOn && days !== undefined && !selection.changing ? toInstant(daysAfter(day, -days), from) : undefined;
  return at && at > libraryNow() && (drawEntryOn(day) || +at - +libraryNow() <= drawOpenMillis) ? at : undefined;
}

/** Returns the time of the daily draw for the requested day, provided that the user can enter that draw now. */
export const requestedDayDrawTime = () => selection.start && openDrawTime(openingDay(selection.start));

const stayMillisMin = (rules = rulesAtRequestedStart()) =>
  Math.max(rules.minutes_min ?? 0, durationMinutesMin) * minute;

/** Whether a period has the minimum length. A fixed slot counts in full even if a clock change shortens it. */
function isLongEnough(/** @type {Date} */ from, /** @type {number} */ end, rules = rulesAtRequestedStart()) {
  const [millis, millisMin] = [end - from.getTime(), stayMillisMin(rules)];
  return millis >= millisMin || millis + clockShiftMillis(rules, from, millis) >= millisMin;
}

/**
 * Returns the longest duration that the rules allow for a start at `from`. The daily limit applies to each calendar day
 * separately, so a stay that crosses midnight can be longer than that limit.
 */
function stayMillisMax(/** @type {Date} */ from, rules = rulesAtRequestedStart()) {
  const dailyLimitMillis =
    (((selection.start || !rules.sitting_down_is_free) && rules.day_minutes_max) || Infinity) * minute;
  const millisToMidnight = dailyLimitMillis < Infinity ? +toInstant(daysAfter(isoDate(from), 1), '00:00') - +from : 0;
  return Math.min(
    elapsedMillisMax(rules, from, rules.minutes_max ?? dayMinutes),
    millisToMidnight <= dailyLimitMillis ? millisToMidnight + dailyLimitMillis : dailyLimitMillis,
  );
}

/**
 * Returns the allowed end times in order, or undefined if any end time is allowed.
 * @param {Date} from
 */
function allowedEnds(from, rules = rulesAtRequestedStart()) {
  const last = from.getTime() + stayMillisMax(from, rules);
  // A slot ends early if the area closes during it.
  const closing = rules.slots && place.openPeriods ? nextClosing(place.openPeriods, from).getTime() : Infinity;
  const ends = possibleEnds(rules, from)?.map((end) => (closing > from.getTime() ? Math.min(end, closing) : end));
  return ends && [...new Set(ends)].filter((end) => isLongEnough(from, end, rules) && end <= last);
}

/**
 * Returns the end times to offer, in order. They are rounded if the rules allow.
 * @param {Date} from
 */
function offeredEnds(from) {
  const { slots, length_step_minutes: step = 1 } = rulesAtRequestedStart();
  const isByClock = !slots && (step === 1 || from <= libraryNow());
  const days = isByClock ? [isoDate(from), daysAfter(isoDate(from), 1)] : [];
  const [first, last] = [from.getTime() + stayMillisMin(), from.getTime() + stayMillisMax(from)];
  const roundedEnds = days
    .flatMap((day) => timesOfDay(day, pickerStep(step)))
    .map((end) => end.getTime())
    .filter((end) => end >= first && end <= last);
  return roundedEnds.length ? roundedEnds : (allowedEnds(from) ?? []);
}

/** Returns the end times to offer up to `limit`, including `limit` itself if the rules allow any end time. */
function endsUpTo(/** @type {Date} */ from, /** @type {number} */ limit) {
  const canEndAtLimit =
    limit >= from.getTime() + stayMillisMin() && limit <= from.getTime() + stayMillisMax(from) && !allowedEnds(from);
  return [
    ...offeredEnds(from).filter((end) => (canEndAtLimit ? end < limit : end <= limit)),
    ...(canEndAtLimit ? [limit] : []),
  ];
}

/**
 * Returns the offered end time closest to `desiredEnd`. If the rules allow no end time, returns `desiredEnd` itself, so
 * that the server refuses the request and tells the user why.
 * @param {Date} from
 * @param {number} desiredEnd
 * @param {Date} limit
 */
function nearestEnd(from, desiredEnd, limit) {
  const endsWithinLimit = endsUpTo(from, limit.getTime());
  const ends = endsWithinLimit.length ? endsWithinLimit : offeredEnds(from);
  const distance = (/** @type {number} */ end) => Math.abs(end - desiredEnd);
  return new Date(ends.reduce((one, other) => (distance(other) < distance(one) ? other : one), ends[0] ?? desiredEnd));
}

/**
 * Returns the end times for the drop-down list.
 * @param {Wish} wish
 */
export function endChoices({ from, until, closing }) {
  const ends = new Set([...endsUpTo(from, closing.getTime()), until.getTime()]);
  return [...ends].sort((one, other) => one - other).map((end) => new Date(end));
}

/** @param {Date | undefined} start undefined for now */
export function setStart(start) {
  selection.chooseStart(start);
  show();
}

/** Returns the allowed start times after now, grouped by date. They include the days with an open draw. */
export function possibleStarts() {
  const rules = (/** @type {string} */ day) =>
    openDrawTime(day) ? { ...rulesOn(day), ahead_days_max: undefined } : rulesOn(day);
  return startsByDate(place.openPeriods ?? [], rules, libraryNow());
}

/**
 * Returns the action that selects the first allowed start at or after `from`, if there is one.
 * @param {Date} from
 */
export function laterStartAction(from) {
  const start = [...possibleStarts().values()].flat().find((each) => each >= from);
  if (!start) {
    return undefined;
  }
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
  && (!place.rules.slots || Boolean(allowedEnds(notBeforeNow(undefined), place.rules)?.length));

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

/** Moves the requested start to the next allowed time, or back to "now" once an immediate start is allowed again. */
export function adjustStart() {
  if (keepsStart()) {
    return;
  }
  const chosenStart =
    selection.start !== proposedStart && selection.start && selection.start > libraryNow()
      ? selection.start
      : undefined;
  selection.chooseStart(chosenStart);
  if (place.openPeriods && (chosenStart || !canStartNow())) {
    const allowedStarts = [...possibleStarts().values()].flat();
    selection.chooseStart(
      allowedStarts.find((each) => !chosenStart || each >= chosenStart)
        ?? (canStartNow() ? undefined : allowedStarts[0]),
    );
    proposedStart = chosenStart ? undefined : selection.start;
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
 * Returns the latest end that the limit on reserving ahead allows. This is the midnight that ends the last reservable
 * day, or closing time if the area stays open past that midnight. Returns Infinity if there is no limit, or if that
 * midnight is more than a day after `from`.
 * @param {Date} from
 */
function reservableUntil(from) {
  const aheadDays = rulesAtRequestedStart().ahead_days_max;
  const last = requestedDayDrawTime() ? openingDay(from) : daysAfter(isoDate(libraryNow()), aheadDays ?? 0);
  const midnight = toInstant(daysAfter(last, 1), '00:00').getTime();
  if (aheadDays === undefined || midnight - from.getTime() > dayMinutes * minute) {
    return Infinity;
  }
  const overnightPeriod = place.openPeriods?.find(
    (each) => parseTime(each.start_time).getTime() < midnight && parseTime(each.end_time).getTime() > midnight,
  );
  return overnightPeriod ? parseTime(overnightPeriod.end_time).getTime() : midnight;
}

/**
 * Returns the requested period, shortened if necessary to end at closing time.
 * @returns {Wish}
 */
export function requestedPeriod() {
  const from = notBeforeNow(selection.start);
  const closing = new Date(Math.min(nextClosing(place.openPeriods, from).getTime(), reservableUntil(from)));
  const ownEnd = parseTime(selection.changing?.end_time);
  if (keepsStart() && selection.minutes === (ownEnd.getTime() - from.getTime()) / minute) {
    return { from, closing, until: ownEnd };
  }
  const length = Math.min(
    selection.minutes ? selection.minutes * minute : requestedDayDrawTime() ? stayMillisMax(from) : stayMillisMin(),
    stayMillisMax(from),
  );
  const millisToClosing = closing.getTime() - from.getTime();
  const desiredEnd = from.getTime() + (millisToClosing >= stayMillisMin() ? Math.min(length, millisToClosing) : length);
  return { from, closing, until: nearestEnd(from, desiredEnd, closing) };
}

/**
 * Returns the latest time at which a reservation of the seat can end.
 * @param {Wish} wish
 * @param {Standing} seatState
 */
export function latestPossibleEnd({ from, closing }, seatState) {
  const freeUntil = seatState.until ?? closing;
  const limit = Math.min(freeUntil.getTime(), closing.getTime());
  const fallbackEnd = offeredEnds(from).length ? from : Math.min(limit, from.getTime() + stayMillisMax(from));
  return new Date(endsUpTo(from, limit).pop() ?? fallbackEnd);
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
  const ends = rulesAtRequestedStart().slots
    ? (allowedEnds(from) ?? []).filter((end) => end <= closing.getTime()).slice(0, count)
    : hours.map((end) => nearestEnd(from, end, closing).getTime());
  const last = from.getTime() + stayMillisMax(from);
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
  const isRounded = !selection.start && Math.abs(minutes - hours) <= durationMinutesMin / 2;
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
  (now.kind === 'free' || now.kind === 'short') && isLongEnough(wish.from, latestPossibleEnd(wish, now).getTime());
