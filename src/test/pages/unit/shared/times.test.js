import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as times from '/shared/base/times.js';
import { importIn, setNow, simplified } from '../environment.js';

const { isoDate, toInstant, isoTime } = times;

beforeEach(() => {
  setNow('2026-03-04T08:00:00Z');
  times.setClock(new Date(Date.now()).toUTCString());
  times.useZone('Europe/Berlin');
});

test('a local time becomes an instant on both sides of a daylight saving change', () => {
  assert.equal(toInstant('2026-03-29', '01:30').toJSON(), '2026-03-29T00:30:00.000Z');
  assert.equal(toInstant('2026-03-29', '03:00').toJSON(), '2026-03-29T01:00:00.000Z');
  assert.equal(toInstant('2026-10-25', '00:00').toJSON(), '2026-10-24T22:00:00.000Z');
  assert.equal(toInstant('2026-10-25', '04:00').toJSON(), '2026-10-25T03:00:00.000Z');
});

test('repeated and skipped local times resolve as on the server, east and west of UTC', () => {
  assert.equal(toInstant('2026-10-25', '02:30').toJSON(), '2026-10-25T00:30:00.000Z');
  assert.equal(toInstant('2026-03-29', '02:30').toJSON(), '2026-03-29T01:30:00.000Z');
  times.useZone('America/New_York');
  assert.equal(toInstant('2026-11-01', '01:30').toJSON(), '2026-11-01T05:30:00.000Z');
  assert.equal(toInstant('2026-03-08', '02:30').toJSON(), '2026-03-08T07:30:00.000Z');
});

test('a period without a length is shown as its start', () => {
  const start = '2026-03-09T09:00:00Z';
  assert.equal(times.formatDatedPeriod(start, start), times.formatDayAndTime(new Date(start)));
});

test('a period in the skipped hour keeps its length', () => {
  const ends = ['2026-03-28', '2026-03-29'].map((day) =>
    isoTime(times.endAfter(toInstant(day, '02:00'), toInstant(day, '03:00'), 3_600_000)),
  );
  assert.deepEqual(ends, ['03:00', '04:00']);
});

test('a time can be formatted in another zone than that of the page', () => {
  const time = () => isoTime(new Date('2026-03-04T08:00:00Z'));
  assert.deepEqual([times.inZone('Asia/Tokyo', time), time(), times.inZone('', time)], ['17:00', '09:00', '09:00']);
});

test('dates and times follow a change of the time zone, but calendar days do not', () => {
  const instant = new Date('2026-12-31T23:30:00Z');
  assert.deepEqual([isoDate(instant), isoTime(instant)], ['2027-01-01', '00:30']);
  times.useZone('America/Los_Angeles');
  assert.deepEqual([isoDate(instant), isoTime(instant)], ['2026-12-31', '15:30']);
  assert.equal(times.formatDate('2027-04-01'), '1 Apr 2027');
  assert.deepEqual([times.formatWeekday(1), times.formatWeekday(7, 'short')], ['Monday', 'Sun']);
});

test('a long period past midnight names its last day', () => {
  const ends = [
    ['10:00', '10:00'],
    ['10:00', '00:00'],
    ['22:00', '02:00'],
  ]
    .map(([from, until]) => times.formatPeriod(toInstant('2026-03-04', from), toInstant('2026-03-05', until)))
    .map((text) => simplified(text.split(' – ')[1]).replace(/^0(?=\d)/, ''));
  assert.deepEqual(ends, ['Thu 5 Mar 10:00', '0:00', '2:00']);
});

test('a time has a date unless it is today', () => {
  assert.equal(times.formatTimeOrDate(toInstant('2026-03-04', '23:59')), '23:59');
  assert.equal(simplified(times.formatTimeOrDate(toInstant('2026-03-05', '10:00'))), 'Thu 5 Mar 10:00');
});

test('a deadline at midnight is shown as the last minute of the day before', () => {
  assert.equal(times.formatDeadline('2026-03-04T23:00:00Z'), '23:59');
  assert.equal(times.formatDeadline('2026-03-04T22:00:00Z'), '23:00');
  assert.equal(
    times.shownDeadline(new Date('2027-01-09T15:00:00Z'), 'Asia/Tokyo').toJSON(),
    '2027-01-09T14:59:00.000Z',
  );
  assert.equal(times.formatLastDay(toInstant('2026-04-01', '00:00')), '31 Mar 2026');
});

test('durations omit zero hours and zero minutes', () => {
  assert.deepEqual([45, 60, 90].map(times.formatMinutes).map(simplified), ['45 min', '1 h', '1 h 30 min']);
});

test('the remaining time is rounded down, and given in days from 24 hours on', () => {
  const left = (seconds) => simplified(times.formatTimeLeft(new Date(Date.now() + seconds * 1000)));
  assert.deepEqual([119, 86_399, 86_400, 259_199].map(left), ['1 min', '23 h 59 min', '1 day', '2 days']);
  assert.equal(left(59), left(-60));
});

test('days are counted by the calendar', () => {
  const days = (day, time) => times.daysUntil(toInstant(day, time));
  assert.deepEqual([days('2026-03-04', '23:59'), days('2026-03-05', '00:00'), days('2026-03-30', '00:00')], [0, 1, 26]);
});

test('the server corrects the clock only if it is more than three seconds off', () => {
  times.setClock('Wed, 04 Mar 2026 08:00:03 GMT');
  assert.equal(times.libraryNow().toJSON(), '2026-03-04T08:00:00.000Z');
  times.setClock('Wed, 04 Mar 2026 07:55:00 GMT');
  times.setClock(null);
  assert.equal(times.libraryNow().toJSON(), '2026-03-04T07:55:00.000Z');
});

for (const [locale, expected] of [
  ['en-GB', 'Tuesday 8 December 15:30'],
  ['en-US', 'Tuesday December 8 3:30 PM'],
  ['de-DE', 'Tuesday 8 December 15:30'],
]) {
  test(`English uses the formats of the browser's region: ${locale}`, async () => {
    const { formatClock, formatDay, useZone } = await importIn(locale, '/shared/base/times.js', 'en');
    const instant = new Date('2026-12-08T15:30:00Z');
    useZone('UTC');
    assert.equal(simplified(`${formatDay(instant)} ${formatClock(instant)}`), expected);
  });
}

test('times from the rules and large counts are formatted like all others', async () => {
  const times = await importIn('en-US', '/shared/base/times.js');
  const words = await importIn('en-US', '/shared/base/words.js');
  assert.equal(simplified(times.formatTimesOfDay('08:30-24:00')), '8:30 AM-12:00 AM');
  assert.equal(words.sayCount('staff.seat-count', 2000), '2,000 seats');
  assert.equal(words.say('staff.seat-named', { seat: 2000 }), 'Seat 2000');
});
