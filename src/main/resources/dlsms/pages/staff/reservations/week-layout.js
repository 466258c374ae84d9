/** Works out the columns of a room's week. Positions are wall-clock hours after a column's midnight. */

import { isoDate, isoTime, parseTime, toInstant, weekdays } from '../../shared/base/times.js';
import { closedPeriods, mergedPeriods, isClosedIndefinitely } from '../../shared/domain/availability.js';
import { daysAfter } from '../../shared/domain/slots.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {{start: number, end: number}} Period */
/** @typedef {'closed' | 'lent' | 'held' | 'turnover' | 'reserved' | 'free'} Kind */
/** @typedef {Period & {kind: Kind, reason?: string, reservation?: Reservation}} Block */
/** @typedef {{date: string, blocks: (Block & {top: number, bottom: number})[]}} Column */

/**
 * @typedef {object} Week
 * @property {string} firstDate
 * @property {Schemas['BookingDay'][]} days from the day before the week to the day after it
 * @property {Record<string, Schemas['BookingRules']>} rules by the date from which they apply
 * @property {Reservation[]} reservations those of the room
 */

const minute = 60_000;
const hour = 60 * minute;

/** Nobody is offered a shorter stay. */
const freeMillisMin = 15 * minute;

/** The hours that are shown of a week in which the room never opens. */
const defaultHours = [8, 20];

/** @param {string} date @param {number} at */
const hoursOf = (date, at) =>
  (Date.parse(`${isoDate(new Date(at))}T${isoTime(new Date(at))}Z`) - Date.parse(date)) / hour;

/** The inverse of {@link hoursOf}. @param {string} date @param {number} hours */
export function instantAt(date, hours) {
  const wallTime = new Date(Date.parse(date) + hours * hour).toISOString();
  return +toInstant(wallTime.slice(0, 10), wallTime.slice(11, 16));
}

/** @param {{start_time: string, end_time: string}} each @returns {Period} */
const periodOf = (each) => ({ start: +parseTime(each.start_time), end: +parseTime(each.end_time) });

/** @template {Period} T @param {T[]} periods @param {Period} limits */
const within = (periods, { start, end }) =>
  periods
    .map((each) => ({ ...each, start: Math.max(each.start, start), end: Math.min(each.end, end) }))
    .filter((each) => each.start < each.end);

/** @template {Period} T @param {T[]} periods @param {Period[]} others @returns {T[]} */
const without = (periods, others) =>
  others.reduce(
    (rest, { start, end }) =>
      rest.flatMap((each) => [
        ...within([each], { start: -Infinity, end: start }),
        ...within([each], { start: end, end: Infinity }),
      ]),
    periods,
  );

/**
 * Returns the seven columns, and the full hours from which and until which they are shown.
 * @param {Week} week @param {import('../common/desk.js').Seat} room @param {Date} now
 * @returns {{from: number, until: number, columns: Column[]}}
 */
export function layOutWeek(week, room, now) {
  const dates = weekdays.map((_, at) => daysAfter(week.firstDate, at));
  const open = mergedPeriods(week.days);
  const used = usedBlocks(week, room, now);
  const turnovers = turnoverBlocks(used, week.rules, now);
  const dayStart = dayStartHours(week.days);
  const hours = dates.flatMap((date) =>
    within([...open, ...used.filter((each) => each.kind === 'reserved')], {
      start: instantAt(date, dayStart),
      end: instantAt(date, dayStart + 24),
    }).flatMap((each) => [hoursOf(date, each.start), hoursOf(date, each.end)]),
  );
  const from = Math.floor(Math.min(...(hours.length ? hours : defaultHours)));
  const until = Math.max(Math.ceil(Math.max(...(hours.length ? hours : defaultHours))), from + 1);
  const columns = dates.map((date) => {
    const shown = { start: instantAt(date, from), end: instantAt(date, until) };
    const reason = week.days.find((each) => each.date === date)?.reason;
    const closed = without([{ ...shown, kind: /** @type {Kind} */ ('closed'), reason }], open);
    // A block shows only where no earlier one does.
    const taken = [...within(used, shown), ...closed, ...within(turnovers, shown)].reduce(
      (/** @type {Block[]} */ placed, each) => [...placed, ...without([each], placed)],
      [],
    );
    const rest = { ...shown, start: Math.max(shown.start, +now), kind: /** @type {Kind} */ ('free') };
    const free = without([rest], taken).filter((each) => each.end - each.start >= freeMillisMin);
    const blocks = [...taken, ...free]
      .sort((one, other) => one.start - other.start)
      .map((each) => ({ ...each, top: hoursOf(date, each.start), bottom: hoursOf(date, each.end) }));
    return { date, blocks };
  });
  return { from, until, columns };
}

/**
 * Returns the hour at which one column ends and the next begins. A night belongs to the day on which the area opened,
 * unless it lasts until another day's opening time.
 * @param {Schemas['BookingDay'][]} days
 */
function dayStartHours(days) {
  const spans = days.flatMap(({ date, open_periods: periods }) =>
    periods.map(periodOf).map(({ start, end }) => [hoursOf(date, start), hoursOf(date, end)]),
  );
  const nightEnd = Math.ceil(Math.max(24, ...spans.map(([, end]) => end))) - 24;
  return spans.every(([start]) => start >= nightEnd) ? nightEnd : 0;
}

/**
 * Returns the times in which the room can't be reserved although it may be open, the most important first.
 * @param {Week} week @param {import('../common/desk.js').Seat} room @param {Date} now
 * @returns {Block[]}
 */
function usedBlocks({ reservations }, room, now) {
  const stays = reservations.filter(({ status }) => status !== 'CANCELLED' && status !== 'NO_SHOW');
  const closures = closedPeriods(room);
  const as = (/** @type {Kind} */ kind, /** @type {Period[]} */ periods) => periods.map((each) => ({ ...each, kind }));
  return [
    ...as(
      'reserved',
      stays.map((reservation) => ({ ...periodOf(reservation), reservation })),
    ),
    ...as('closed', isClosedIndefinitely(room) ? [...closures, { start: +now, end: Infinity }] : closures),
    ...as('lent', room.lent_periods.map(periodOf)),
    ...as('held', room.taken.filter((each) => each.offered).map(periodOf)),
  ];
}

/**
 * Returns the reservations, each extended by its turnovers. The room lists the turnovers of only its next few
 * reservations, which is too few for a week.
 * @param {Block[]} used @param {Week['rules']} rules @param {Date} now
 * @returns {Block[]}
 */
function turnoverBlocks(used, rules, now) {
  const changeDates = Object.keys(rules).sort();
  const blocks = used
    .filter(({ kind }) => kind === 'reserved')
    .map(({ start, end }) => {
      const first = changeDates.filter((each) => each <= isoDate(new Date(start))).pop() ?? changeDates[0];
      const millis = (rules[first]?.turnover_minutes ?? 0) * minute;
      return { kind: /** @type {Kind} */ ('turnover'), start: start - millis, end: end + millis };
    });
  return within(blocks, { start: +now, end: Infinity });
}
