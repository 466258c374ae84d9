/**
 * The starts and ends that the pages offer. The server says which days can be reserved, and when; this module applies
 * the rules within a day. `OfferedTimesTest` compares it with the server, and lists the intended differences.
 */

import { isoDate, isoTime, parseTime, toInstant } from '../base/times.js';
import { nextClosing } from './availability.js';
import { clockShiftMillis, daysAfter, elapsedMillisMax, possibleEnds, slotsOn } from './slots.js';

/** @typedef {import('./booking-rules.js').BookingRules} BookingRules */
/** @typedef {import('dlsms/api').components['schemas']['BookingDay']} BookingDay */

/**
 * What is known about an area at one moment.
 * @typedef {object} Schedule
 * @property {readonly BookingDay[]} days consecutive
 * @property {readonly import('./availability.js').Period[] | undefined} openPeriods those of all `days`
 * @property {(date: string) => BookingRules} rulesOn
 * @property {(day: BookingDay) => boolean} mayEnterDraw
 * @property {Date} now
 */

/**
 * A stay whose end is still to be chosen.
 * @typedef {object} Stay
 * @property {Date} from
 * @property {boolean} isNow whether it starts at once
 * @property {BookingRules} rules
 * @property {BookingRules} [rulesAfterMidnight]
 * @property {number} closing the next closing time, which ends a fixed slot early
 */

const minute = 60_000;
const dayMinutes = 1440;

/** The shortest stay offered, and the smallest interval between offered times, which keeps the lists short. */
export const offeredMinutesMin = 15;

/** Returns the smallest multiple of a rule's interval that is at least `offeredMinutesMin`. */
const pickerStep = (step = 1) => Math.ceil(offeredMinutesMin / step) * step;

/**
 * Returns the times of a day at intervals of `step` minutes from midnight.
 * @param {string} day
 * @param {number} step
 * @returns {Date[]}
 */
export function timesOfDay(day, step) {
  const midnight = toInstant(day, '00:00').getTime();
  const has24Hours = toInstant(day, '23:59').getTime() - midnight === (dayMinutes - 1) * minute;
  const minuteOffsets = Array.from({ length: Math.ceil(dayMinutes / step) }, (_, at) => at * step);
  if (has24Hours) {
    return minuteOffsets.map((minutes) => new Date(midnight + minutes * minute));
  }
  return minuteOffsets.flatMap((minutes) => {
    // skip times lost to a daylight saving change
    const text = new Date(minutes * minute).toISOString().slice(11, 16);
    const start = toInstant(day, text);
    return isoTime(start) === text ? [start] : [];
  });
}

/** Whether a time is a multiple of `step` minutes after local midnight. @param {Date} time */
const isOnStep = (time, step = 1) => step === 1 || Date.parse(`1970-01-01T${isoTime(time)}Z`) % (step * minute) === 0;

// Days ----------------------------------------------------------------------------------------------------------------

/** @param {Schedule} schedule @param {string} date */
export const dayOn = ({ days }, date) => days.find((each) => each.date === date);

/**
 * Returns the date whose rules and draw apply to a start time. If the area stays open past midnight, this is the date
 * on which it opened.
 * @param {readonly BookingDay[]} days @param {Date} start
 */
export const openingDate = (days, start) =>
  days.find((day) =>
    day.open_periods.some((each) => parseTime(each.start_time) <= start && start < parseTime(each.end_time)),
  )?.date ?? isoDate(start);

/**
 * Returns when `ahead_days_max` releases a day, or 0 if it is not set.
 * @param {BookingRules} rules @param {string} date
 */
export const releaseOfDay = ({ ahead_days_max: days, ahead_from: time = '00:00' }, date) =>
  days === undefined ? 0 : +toInstant(daysAfter(date, -days), time);

/** Returns when the limits that move with the clock release a start. @param {BookingRules} rules @param {Date} start */
const releaseOfStart = ({ only_for_now: isOnlyNow, ahead_hours_max: hours = 366 * 24 }, start) =>
  +start - (isOnlyNow ? minute : hours * 60 * minute); // the server takes a start within a minute as immediate

/** Returns when a start can be reserved. @param {Schedule} schedule @param {BookingDay} day @param {Date} start */
const releaseTime = ({ rulesOn }, day, start) =>
  Math.max(+parseTime(day.release_time), releaseOfStart(rulesOn(day.date), start));

/**
 * Returns the time of a day's draw, if that is how to get a seat now.
 * @param {Schedule} schedule @param {BookingDay} [day]
 */
export const openDrawTime = ({ now, mayEnterDraw }, day) =>
  day?.draw_time && now < parseTime(day.release_time) && mayEnterDraw(day) ? parseTime(day.draw_time) : undefined;

/**
 * Returns when a request for a start is decided at the earliest.
 * @param {Schedule} schedule @param {BookingDay} day @param {Date} start
 */
const requestTime = (schedule, day, start) =>
  openDrawTime(schedule, day)?.getTime() ?? Math.max(+schedule.now, releaseTime(schedule, day, start));

/**
 * Says how a day, or one start on it, can be reserved. `RESERVABLE` means now. `DRAW` and `UNRELEASED` have a time. An
 * unreleased day whose draw can't be entered yet also has `drawFrom`.
 * @param {Schedule} schedule @param {BookingDay} day @param {Date} [start]
 * @returns {{kind: BookingDay['state'] | 'DRAW' | 'UNRELEASED' | 'ONLY_FOR_NOW' | 'TOO_LATE', time?: Date,
 *   drawFrom?: Date}}
 */
export function dayStatus(schedule, day, start) {
  if (day.state !== 'RESERVABLE') {
    return { kind: day.state };
  }
  const first = firstStart(schedule, day);
  if (!first) {
    return { kind: schedule.rulesOn(day.date).only_for_now ? 'ONLY_FOR_NOW' : 'TOO_LATE' };
  }
  const time = new Date(requestTime(schedule, day, start ?? first));
  const drawFrom = parseTime(day.draw_entry_time);
  if (schedule.now < drawFrom && !openDrawTime(schedule, day)) {
    return { kind: 'UNRELEASED', time, drawFrom };
  }
  return { kind: openDrawTime(schedule, day) ? 'DRAW' : time > schedule.now ? 'UNRELEASED' : 'RESERVABLE', time };
}

// Starts --------------------------------------------------------------------------------------------------------------

/**
 * Returns the times at which the rules let a stay start, in order.
 * @param {Schedule} schedule @param {BookingDay} day
 */
function startTimes({ rulesOn, openPeriods }, { date, open_periods: periods }) {
  const rules = rulesOn(date);
  return periods.flatMap((period) => {
    const [opens, closes] = [parseTime(period.start_time), parseTime(period.end_time)];
    const dates = [...new Set([isoDate(opens), isoDate(new Date(+closes - 1))])];
    const times = rules.slots
      ? dates.flatMap((each) => slotsOn(rules, each)).map((each) => each.start)
      : dates.flatMap((each) => timesOfDay(each, pickerStep(rules.start_step_minutes)));
    // A slot that has begun before the area opens starts at the opening time.
    const opening = openPeriods?.some((each) => each.end_time === period.start_time) ? [] : [opens];
    return [...new Set([...opening, ...times].map(Number))]
      .filter((time) => time >= +opens && time < +closes)
      .sort((one, other) => one - other)
      .map((time) => new Date(time));
  });
}

/**
 * Whether a start can be reserved, now or later.
 * @param {Schedule} schedule @param {BookingDay} day @param {Date} from
 */
function isPossibleStart(schedule, day, from) {
  const rules = schedule.rulesOn(day.date);
  const { reserve_before_minutes: minutes = 0, reserve_before_days: days } = rules;
  const asked = requestTime(schedule, day, from);
  return (
    from > schedule.now
    && (!rules.only_for_now || +from === +parseTime(day.draw_time)) // a stay can start at the time of its draw
    && asked >= releaseTime(schedule, day, from)
    && +from >= asked + minutes * minute
    && (!days || isoDate(from) >= daysAfter(isoDate(new Date(asked)), days))
    && isOnStep(from, rules.start_step_minutes)
    && shortestEnd(stayFrom(schedule, from, false)) <= latestEnd(schedule, from)
  );
}

/** Returns a day's first possible start at or after `from`. @param {Schedule} schedule @param {BookingDay} day */
export const firstStart = (schedule, day, from = schedule.now) =>
  startTimes(schedule, day).find((start) => start >= from && isPossibleStart(schedule, day, start));

/**
 * Returns the starts to offer on a day: those that can be reserved now. If none has been released yet, returns all, so
 * that the user can prepare.
 * @param {Schedule} schedule @param {BookingDay} day
 */
export function offeredStarts(schedule, day) {
  const starts = startTimes(schedule, day).filter((start) => isPossibleStart(schedule, day, start));
  const releasedStarts = starts.filter((start) => releaseTime(schedule, day, start) <= +schedule.now);
  return releasedStarts.length ? releasedStarts : starts;
}

// Ends ----------------------------------------------------------------------------------------------------------------

/** @param {Schedule} schedule @param {Date} from @param {boolean} isNow @returns {Stay} */
export const stayFrom = ({ days, openPeriods, rulesOn }, from, isNow) => ({
  from,
  isNow,
  rules: rulesOn(openingDate(days, from)),
  rulesAfterMidnight: rulesOn(openingDate(days, toInstant(daysAfter(isoDate(from), 1), '00:00'))),
  closing: +nextClosing(openPeriods, from),
});

/**
 * Returns the next closing time, or the beginning of a later day that a stay could reach but that can't be reserved
 * yet. A stay can reach two later days if the first has only 23 hours.
 * @param {Schedule} schedule @param {Date} from
 */
export function latestEnd(schedule, from) {
  const closing = +nextClosing(schedule.openPeriods, from);
  const day = dayOn(schedule, openingDate(schedule.days, from));
  if (!day) {
    return closing;
  }
  for (const date of [1, 2].map((days) => daysAfter(day.date, days))) {
    const opening = dayOn(schedule, date)?.open_periods[0]?.start_time;
    if (!opening || closing <= +parseTime(opening) || +parseTime(opening) > +from + dayMinutes * minute) {
      return closing;
    }
    const rules = schedule.rulesOn(date);
    const isIncluded =
      !openDrawTime(schedule, day)
      && (!rules.group_refusal || day.state === 'OTHER_GROUPS')
      && Math.max(releaseOfDay(rules, date), releaseOfStart(rules, from)) <= requestTime(schedule, day, from);
    if (!isIncluded) {
      return +parseTime(opening);
    }
  }
  return closing;
}

/** @param {Stay} stay */
export const lengthMin = ({ rules }) => Math.max(rules.minutes_min ?? 0, offeredMinutesMin) * minute;

/**
 * Returns the longest duration that the rules allow. No day can have more than a whole quota, but a stay that crosses
 * midnight may count towards two, and the second day may have another daily quota.
 * @param {Stay} stay
 */
export function lengthMax({ from, isNow, rules, rulesAfterMidnight = rules }) {
  const longerQuotas = [rules.week_minutes_max, rules.month_minutes_max, rules.term_minutes_max];
  const [firstDayMax, secondDayMax] = [rules, rulesAfterMidnight].map(({ day_minutes_max: quota }) =>
    isNow && rules.sitting_down_is_free
      ? Infinity
      : Math.min(...[quota, ...longerQuotas].map((each) => each ?? Infinity)) * minute,
  );
  const hasQuota = Math.min(firstDayMax, secondDayMax) < Infinity;
  const millisToMidnight = hasQuota ? +toInstant(daysAfter(isoDate(from), 1), '00:00') - +from : 0;
  return Math.min(
    elapsedMillisMax(rules, from, rules.minutes_max ?? dayMinutes),
    millisToMidnight <= firstDayMax ? millisToMidnight + secondDayMax : firstDayMax,
  );
}

/**
 * Returns the elapsed and the nominal length. A fixed slot counts in full even if a clock change shortens it.
 * @param {Stay} stay @param {number} end
 */
const lengthsUntil = ({ from, rules }, end) => [end - +from, end - +from + clockShiftMillis(rules, from, end - +from)];

/** @param {Stay} stay @param {number} end */
export const isLongEnough = (stay, end) => Math.max(...lengthsUntil(stay, end)) >= lengthMin(stay);

/**
 * Returns the ends that slots or length steps allow, in order, or undefined if any end is allowed.
 * @param {Stay} stay
 */
export function prescribedEnds(stay) {
  const { from, rules, closing } = stay;
  const step = rules.length_step_minutes ?? 1;
  const last = +from + lengthMax(stay);
  const ends = possibleEnds(rules, from)?.map((end) => (rules.slots && closing > +from ? Math.min(end, closing) : end));
  const fitsStep = (/** @type {number} */ end) =>
    lengthsUntil(stay, end).some((millis) => millis % (step * minute) === 0)
    || (stay.isNow && isOnStep(new Date(end), step));
  return ends && [...new Set(ends)].filter((end) => end <= last && isLongEnough(stay, end) && fitsStep(end));
}

/** Returns NaN if the rules allow no end. @param {Stay} stay */
function shortestEnd(stay) {
  const ends = prescribedEnds(stay) ?? (lengthMin(stay) <= lengthMax(stay) ? [+stay.from + lengthMin(stay)] : []);
  return ends[0] ?? NaN;
}

/**
 * Returns the ends to offer up to `limit`, in order. They are round times if the rules allow, and include `limit`
 * itself if they allow any end.
 * @param {Stay} stay
 */
export function offeredEnds(stay, limit = Infinity) {
  const { from, rules } = stay;
  const step = rules.length_step_minutes ?? 1;
  const [first, last] = [+from + lengthMin(stay), Math.min(+from + lengthMax(stay), limit)];
  const prescribed = prescribedEnds(stay);
  const isByClock = !rules.slots && (step === 1 || stay.isNow);
  const roundEnds = (isByClock ? [0, 1, 2].map((days) => daysAfter(isoDate(from), days)) : [])
    .filter((day) => day <= isoDate(new Date(last)))
    .flatMap((day) => timesOfDay(day, pickerStep(step)))
    .map(Number);
  const ends = [...new Set([...roundEnds, ...(prescribed ? [] : [limit])])]
    .filter((end) => end >= first && end <= last)
    .sort((one, other) => one - other);
  return ends.length ? ends : (prescribed ?? [shortestEnd(stay)]).filter((end) => end <= limit);
}

/**
 * Returns the offered end closest to `desiredEnd`. If the rules allow no end, returns `desiredEnd` itself, so that the
 * server refuses the request and tells the user why.
 * @param {Stay} stay @param {number} desiredEnd @param {number} limit
 */
export function nearestEnd(stay, desiredEnd, limit) {
  const endsWithinLimit = offeredEnds(stay, limit);
  const ends = endsWithinLimit.length ? endsWithinLimit : offeredEnds(stay);
  const distance = (/** @type {number} */ end) => Math.abs(end - desiredEnd);
  return ends.reduce((one, other) => (distance(other) < distance(one) ? other : one), ends[0] ?? desiredEnd);
}
