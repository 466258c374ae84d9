import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roomRows } from '/rooms/day.js';
import { isoTime, useZone } from '/shared/base/times.js';

const period = (start, end) => ({ start_time: `2027-03-${start}`, end_time: `2027-03-${end}` });
const open = period('26T08:00+01:00', '26T20:00+01:00');
const room = (label, fields) => ({ label, people: 4, features: [], free_periods: [], closed_periods: [], ...fields });
const anyRoom = { people: 0, features: [] };

function rows(rooms, { date = '2027-03-26', now = '2027-03-26T09:00:30+01:00', filter = anyRoom } = {}) {
  useZone('Europe/Berlin');
  return roomRows({ open_periods: [open], rooms }, date, filter, new Date(now));
}

const timesOf = ({ parts }) =>
  parts.map(
    (each) => `${each.isFree ? 'free' : 'closed'} ${isoTime(new Date(each.from))}-${isoTime(new Date(each.until))}`,
  );

test('a closure is listed between the free times, and what is over is left out', () => {
  const [row] = rows([
    room('G1', {
      free_periods: [period('26T08:30+01:00', '26T12:00+01:00'), period('26T15:00+01:00', '26T20:00+01:00')],
      closed_periods: [period('26T08:00+01:00', '26T08:30+01:00'), period('26T13:00+01:00', '26T15:00+01:00')],
    }),
  ]);
  assert.deepEqual(timesOf(row), ['free 09:00-12:00', 'closed 13:00-15:00', 'free 15:00-20:00']);
});

test('rooms without a free time come last, and a closed one differs from a reserved one', () => {
  const tomorrow = period('27T08:00+01:00', '27T20:00+01:00');
  const all = rows([
    room('G10', { closed_periods: [open] }),
    room('G2', { free_periods: [tomorrow] }),
    room('G30', { free_periods: [open] }),
  ]);
  assert.deepEqual(
    all.map((each) => [each.room.label, each.isClosed, each.nextFree]),
    [
      ['G30', false, undefined],
      ['G2', false, new Date(tomorrow.start_time)],
      ['G10', true, undefined],
    ],
  );
});

test('a room must have the size and all chosen features', () => {
  const rooms = [
    room('small', { features: ['monitor', 'own_board'] }),
    room('bare', { people: 8, features: ['monitor'] }),
    room('right', { people: 6, features: ['monitor', 'own_board'] }),
  ];
  const matches = rows(rooms, { filter: { people: 6, features: ['monitor', 'own_board'] } });
  assert.deepEqual(
    matches.map((each) => each.room.label),
    ['right'],
  );
});

test('a free period is cut to the day, also if the clocks change', () => {
  const rooms = [room('G1', { free_periods: [period('27T23:00+01:00', '29T04:00+02:00')] })];
  assert.deepEqual(
    ['27', '28', '29', '30'].map((day) => timesOf(rows(rooms, { date: `2027-03-${day}` })[0])),
    [['free 23:00-00:00'], ['free 00:00-00:00'], ['free 00:00-04:00'], []],
  );
});
