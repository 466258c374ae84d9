/** When the user wants a seat, and for how long they can have it. */

import { closes } from '../../standing.js';
import { clock, date, libraryNow, moment, span, time } from '../../times.js';
import { say } from '../../words.js';
import { keepDays, rulesOn } from './days.js';
import { page, show } from '../page.js';
import { daysAfter, possibleEnds } from './slots.js';
import { ofDay, starts, stepOf } from './starts.js';

/** @typedef {import('../../standing.js').Wish} Wish */
/** @typedef {import('../../standing.js').Standing} Standing */

const minute = 60_000;
const dayMinutes = 1440;

/** A shorter time is not worth the walk to the seat. */
const leastMinutes = 15;

/** Nobody wants to sit for longer. If a seat is free for this long, its end is not offered as a choice. */
const longDay = 16 * 60 * minute;

/** The rules of the day for which a seat is wanted. */
export const rulesThen = () => (page.start ? rulesOn(date(page.start)) : page.rules);

const least = (rules = rulesThen()) => Math.max(rules.minutes_min ?? 0, leastMinutes) * minute;
const most = (rules = rulesThen()) => (rules.minutes_max ?? dayMinutes) * minute;

/** The ends that the rules allow, in order; undefined: every end. @param {Date} from */
function ends(from, rules = rulesThen()) {
  const [first, last] = [from.getTime() + least(rules), from.getTime() + most(rules)];
  return possibleEnds(rules, from)?.filter((end) => end >= first && end <= last);
}

/**
 * Returns the ends that are offered, in order. They are round times wherever the rules allow that.
 *
 * @param {Date} from
 */
function goodEnds(from) {
  const { slots, length_step_minutes: step = 1 } = rulesThen();
  const isByClock = !slots && (step === 1 || from <= libraryNow());
  const days = isByClock ? [date(from), daysAfter(date(from), 1)] : [];
  const round = days.flatMap((day) => ofDay(day, stepOf(step))).map((end) => end.getTime())
    .filter((end) => end >= from.getTime() + least() && end <= from.getTime() + most());
  return round.length ? round : ends(from) ?? [];
}

/** The ends that are offered up to a limit. It is one of them if the rules allow every end. */
function endsUpTo(/** @type {Date} */ from, /** @type {number} */ limit) {
  const isEnd = limit >= from.getTime() + least() && limit <= from.getTime() + most() && !ends(from);
  return [...goodEnds(from).filter((end) => (isEnd ? end < limit : end <= limit)), ...(isEnd ? [limit] : [])];
}

/**
 * Returns the offered end that is nearest to the desired one. If none is possible, the library will say why.
 *
 * @param {Date} from @param {number} desired @param {Date} limit
 */
function nearestEnd(from, desired, limit) {
  const fitting = endsUpTo(from, limit.getTime());
  const all = fitting.length ? fitting : goodEnds(from);
  const off = (/** @type {number} */ end) => Math.abs(end - desired);
  return new Date(all.reduce((one, other) => (off(other) < off(one) ? other : one), all[0] ?? desired));
}

/** The ends in the list. @param {Wish} wish */
export function endsToChoose({ from, until, closing }) {
  const all = new Set([...endsUpTo(from, closing.getTime()), until.getTime()]);
  return [...all].sort((one, other) => one - other).map((end) => new Date(end));
}

/** @param {Date | undefined} start undefined: now */
export function startAt(start) {
  page.start = start;
  page.chosen = undefined;
  show();
}

/** The possible starts after now, by day. */
export function possibleStarts() {
  keepDays();
  return starts(page.open ?? [], rulesOn, libraryNow());
}

/** Whether the rules allow a reservation from now on. */
export const canStartNow = () =>
  !page.rules.reserve_before_minutes && (!page.rules.slots || Boolean(ends(fromNow(undefined), page.rules)?.length));

/** @type {Date | undefined} the start that the page has chosen, because none is possible now */
let proposed;

/** A reservation that is being changed keeps its start until the user chooses another, even if it isn't round. */
const keepsStart = () => page.changing && page.start?.getTime() === time(page.changing.start_time).getTime();

/** Moves the desired start to the next one that the rules allow, and back to now when they allow that again. */
export function fitStart() {
  if (keepsStart()) {
    return;
  }
  const chosen = page.start !== proposed && page.start && page.start > libraryNow() ? page.start : undefined;
  page.start = chosen;
  if (page.open && (chosen || !canStartNow())) {
    const next = [...possibleStarts().values()].flat();
    page.start = next.find((each) => !chosen || each >= chosen) ?? (canStartNow() ? undefined : next[0]);
    proposed = chosen ? undefined : page.start;
  }
}

/**
 * The clocks of device and library may still differ by this much. A start in the library's future would be a
 * reservation for later.
 */
const clockErrorMillis = 3_000;

/** The current minute, or `start` if that is later. @param {Date | undefined} start */
export function fromNow(start) {
  const now = new Date(libraryNow().getTime() - clockErrorMillis);
  now.setSeconds(0, 0);
  return start && start > now ? start : now;
}

/**
 * Returns until when seats can be reserved now. If tomorrow can't be reserved yet, that is midnight, or closing time if
 * it is later.
 *
 * @param {Date} from
 */
function opened(from) {
  const ahead = rulesThen().ahead_days_max;
  const noon = moment(date(libraryNow()), '12:00').getTime();
  const next = (ahead ?? 0) + 1;
  const midnight = moment(date(new Date(noon + next * dayMinutes * minute)), '00:00').getTime();
  if (ahead === undefined || midnight - from.getTime() > dayMinutes * minute) {
    return Infinity;
  }
  const night = page.open?.find((each) =>
    time(each.start_time).getTime() < midnight && time(each.end_time).getTime() > midnight);
  return night ? time(night.end_time).getTime() : midnight;
}

/** The time for which a seat is wanted. Before closing time, it ends when the library closes. @returns {Wish} */
export function wanted() {
  const from = fromNow(page.start);
  const closing = new Date(Math.min(closes(page.open, from).getTime(), opened(from)));
  const ownEnd = time(page.changing?.end_time);
  if (keepsStart() && page.minutes === (ownEnd.getTime() - from.getTime()) / minute) {
    return { from, closing, until: ownEnd };
  }
  const length = Math.min(page.minutes ? page.minutes * minute : least(), most());
  const rest = closing.getTime() - from.getTime();
  const desired = from.getTime() + (rest >= least() ? Math.min(length, rest) : length);
  return { from, closing, until: nearestEnd(from, desired, closing) };
}

/**
 * Returns the latest possible end of a reservation of the seat.
 *
 * @param {Wish} wish
 * @param {Standing} now
 */
export function latest({ from, closing }, now) {
  const free = now.until ?? closing;
  const limit = Math.min(free.getTime(), closing.getTime());
  const otherwise = goodEnds(from).length ? from : Math.min(limit, from.getTime() + most());
  return new Date(endsUpTo(from, limit).pop() ?? otherwise);
}

/**
 * Returns the end that a reservation of this seat would have.
 *
 * @param {Wish} wish
 * @param {Standing} now
 */
export function endAt(wish, now) {
  const end = latest(wish, now);
  return page.minutes && wish.until < end ? wish.until : end;
}

/** @typedef {{minutes: number, end: Date}} Length 0 minutes: as long as possible */

/**
 * Returns some durations to choose from: the first slots, or those that are nearest to whole hours.
 *
 * @param {Wish} wish
 * @param {number} count
 * @returns {Length[]}
 */
export function someLengths({ from, closing }, count) {
  const hours = Array.from({ length: count }, (_, at) => from.getTime() + (at + 1) * 60 * minute);
  const all = rulesThen().slots ? (ends(from) ?? []).filter((end) => end <= closing.getTime()).slice(0, count)
    : hours.map((end) => nearestEnd(from, end, closing).getTime());
  return [...new Set(all)].filter((end) => end - from.getTime() <= most()).map((end) => lengthUntil(from, end));
}

/** An end that was rounded to a quarter of an hour still counts as whole hours. @returns {Length} */
function lengthUntil(/** @type {Date} */ from, /** @type {number} */ end) {
  const minutes = (end - from.getTime()) / minute;
  const hours = Math.round(minutes / 60) * 60;
  const isRounded = !page.start && Math.abs(minutes - hours) <= leastMinutes / 2;
  return { minutes: isRounded ? hours : minutes, end: new Date(end) };
}

/** Names a duration, or the end if that says more. @param {Length} length */
export const lengthName = ({ minutes, end }) =>
  (minutes && !rulesThen().slots && (page.start || minutes % 60 === 0)
    ? span(minutes) : say('when.to', { time: clock(end) }));

/**
 * Returns the possible durations.
 *
 * @param {Wish} wish
 * @param {Standing} now
 * @returns {Length[]}
 */
export function lengths(wish, now) {
  const end = latest(wish, now);
  const isEndless = end.getTime() - wish.from.getTime() > longDay;
  const whole = someLengths(wish, isEndless ? 4 : 3).filter((each) => each.end < end);
  const { minutes } = lengthUntil(wish.from, end.getTime());
  const isRest = minutes % 60 && !rulesThen().slots;
  return isEndless && whole.length ? whole : [...whole, { minutes: isRest ? 0 : minutes, end }];
}

/**
 * Whether the seat can be reserved, even if only for a shorter time.
 *
 * @param {{now: Standing}} shown @param {Wish} wish
 */
export const canHave = ({ now }, wish) =>
  (now.kind === 'free' || now.kind === 'short') && latest(wish, now).getTime() - wish.from.getTime() >= least();
