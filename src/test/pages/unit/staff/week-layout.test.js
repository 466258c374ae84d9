import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toInstant, useZone } from '/shared/base/times.js';
import { daysAfter } from '/shared/domain/slots.js';
import { layOutWeek } from '/staff/reservations/week-layout.js';

useZone('Europe/Berlin');

/** The clocks go forward on this week's Sunday. */
const spring = '2027-03-22';
/** They go back on this week's Sunday. */
const autumn = '2027-10-25';

/** Returns the period between two times of a day. An end that is not later is on the next day. */
const period = (date, from, until) => ({
  start_time: toInstant(date, from).toJSON(),
  end_time: toInstant(daysAfter(date, until <= from ? 1 : 0), until).toJSON(),
});

const stay = (date, from, until, status = 'CONFIRMED') => ({ ...period(date, from, until), status });

function layOut({ monday = spring, hours = ['08:00', '20:00'], closed = {}, room, now = '2027-01-01', ...week }) {
  const days = Array.from({ length: 9 }, (_, at) => daysAfter(monday, at - 1)).map((date) => ({
    date,
    reason: closed[date] ?? '',
    open_periods: date in closed ? [] : [period(date, ...hours)],
  }));
  const { from, until, columns } = layOutWeek(
    { firstDate: monday, days, rules: {}, reservations: [], ...week },
    { closings: [], lent_periods: [], taken: [], ...room },
    new Date(now),
  );
  const describe = ({ kind, top, bottom, reason }) => `${kind} ${top}-${bottom}${reason ? ` ${reason}` : ''}`;
  return { axis: [from, until], days: columns.map(({ blocks }) => blocks.map(describe)) };
}

test('closures have their reasons, and a reservation outside the hours widens the week', () => {
  const { axis, days } = layOut({
    closed: { '2027-03-26': 'Easter' },
    room: { closings: [{ ...period('2027-03-23', '12:00', '10:00'), reason: 'Painting' }] },
    reservations: [stay(spring, '19:00', '21:30')],
  });
  assert.deepEqual(axis, [8, 22]);
  assert.deepEqual(days[0], ['free 8-19', 'reserved 19-21.5', 'closed 21.5-22']);
  assert.deepEqual(days[1], ['free 8-12', 'closed 12-22 Painting']);
  assert.deepEqual(days[2], ['closed 8-10 Painting', 'free 10-20', 'closed 20-22']);
  assert.deepEqual(days[4], ['closed 8-22 Easter']);
});

test('a night stays in the column of the day on which it began', () => {
  const { axis, days } = layOut({
    monday: '2027-03-08',
    hours: ['08:00', '02:00'],
    reservations: [stay('2027-03-14', '23:00', '01:00')],
  });
  assert.deepEqual(axis, [8, 26]);
  assert.deepEqual(days[0], ['free 8-26']);
  assert.deepEqual(days[6], ['free 8-23', 'reserved 23-25', 'free 25-26']);
});

test('without a closing time, a reservation across midnight is in both days', () => {
  const { axis, days } = layOut({ hours: ['00:00', '00:00'], reservations: [stay(spring, '23:00', '01:00')] });
  assert.deepEqual(axis, [0, 24]);
  assert.deepEqual(days.slice(0, 2), [
    ['free 0-23', 'reserved 23-24'],
    ['reserved 0-1', 'free 1-24'],
  ]);
});

test('blocks are at their local times on days of 23 and of 25 hours', () => {
  for (const monday of [spring, autumn]) {
    const reservations = [stay(daysAfter(monday, 6), '10:00', '12:00')];
    const { axis, days } = layOut({ monday, hours: ['00:00', '00:00'], reservations });
    assert.deepEqual(axis, [0, 24]);
    assert.deepEqual(days[6], ['free 0-10', 'reserved 10-12', 'free 12-24']);
  }
});

test('a turnover follows the rules of its day, and is not free', () => {
  const { days } = layOut({
    rules: { '2027-03-21': { turnover_minutes: 15 }, '2027-03-23': {} },
    reservations: [
      stay(spring, '08:00', '10:00'),
      stay(spring, '10:30', '12:00'),
      stay('2027-03-23', '08:00', '10:00'),
    ],
  });
  assert.deepEqual(days[0], [
    'reserved 8-10',
    'turnover 10-10.25',
    'turnover 10.25-10.5',
    'reserved 10.5-12',
    'turnover 12-12.25',
    'free 12.25-20',
  ]);
  assert.deepEqual(days[1], ['reserved 8-10', 'free 10-20']);
});

test('past time is not free, and the time of a no-show or a cancellation is', () => {
  const { days } = layOut({
    now: '2027-03-23T11:00+01:00',
    reservations: [stay('2027-03-23', '10:00', '13:00', 'NO_SHOW'), stay('2027-03-23', '14:00', '15:00', 'CANCELLED')],
    room: { taken: [{ ...period('2027-03-23', '18:00', '20:00'), offered: true }] },
  });
  assert.deepEqual(days.slice(0, 2), [[], ['free 11-18', 'held 18-20']]);
});

test('a room that is closed until further notice has no free time', () => {
  assert.deepEqual(layOut({ room: { state: 'CLOSED' } }).days, Array(7).fill(['closed 8-20']));
});
