import assert from 'node:assert/strict';
import { test } from 'node:test';
import { freeHoursOn } from '/rooms/hours.js';
import { isoTime, useZone } from '/shared/base/times.js';

const hoursOn = (day, start, end) =>
  freeHoursOn(day)([{ start_time: start, end_time: end }]).map(
    ({ from, until }) => `${isoTime(new Date(from))}-${isoTime(new Date(until))}`,
  );

test('a free period is divided at the local full hours, and a short rest joins its neighbour', () => {
  useZone('Asia/Kolkata');
  assert.deepEqual(hoursOn('2027-01-18', '2027-01-18T09:45+05:30', '2027-01-18T13:10+05:30'), [
    '09:45-11:00',
    '11:00-12:00',
    '12:00-13:10',
  ]);
});

test('a free period is cut to the day, also if the clocks change', () => {
  useZone('Europe/Berlin');
  const period = ['2027-03-27T23:00+01:00', '2027-03-28T04:00+02:00'];
  assert.deepEqual(hoursOn('2027-03-27', ...period), ['23:00-00:00']);
  assert.deepEqual(hoursOn('2027-03-28', ...period), ['00:00-01:00', '01:00-03:00', '03:00-04:00']);
  assert.deepEqual(hoursOn('2027-03-29', ...period), []);
});
