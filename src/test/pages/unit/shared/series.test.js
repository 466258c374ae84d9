import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useWeekStart, useZone, weekdayList } from '/shared/base/times.js';
import { periodOn, seriesDates, toggleWeekday } from '/shared/domain/series.js';
import { startOfWeek } from '/shared/domain/slots.js';

test('a series has several weekdays, and every second week counts from the week of its first date', () => {
  const dates = (intervalWeeks) =>
    seriesDates('2027-03-10', { weekdays: ['MONDAY', 'WEDNESDAY'], intervalWeeks }, 4).map((each) => each.slice(5));
  assert.deepEqual(dates(1), ['03-10', '03-15', '03-17', '03-22']);
  assert.deepEqual(dates(2), ['03-10', '03-22', '03-24', '04-05']);
});

test('a date keeps its local times across a clock change, also after midnight', () => {
  useZone('Europe/Berlin');
  const night = { from: new Date('2027-03-20T23:30Z'), until: new Date('2027-03-21T00:30Z') };
  assert.deepEqual(periodOn(night, '2027-03-20', '2027-04-03'), {
    start_time: new Date('2027-04-03T22:30Z'),
    end_time: new Date('2027-04-03T23:30Z'),
  });
});

test('the last weekday of a series cannot be removed', () => {
  assert.deepEqual(toggleWeekday(['MONDAY'], 'FRIDAY'), ['MONDAY', 'FRIDAY']);
  assert.deepEqual(toggleWeekday(['MONDAY', 'FRIDAY'], 'MONDAY'), ['FRIDAY']);
  assert.deepEqual(toggleWeekday(['FRIDAY'], 'FRIDAY'), ['FRIDAY']);
});

test('weeks start on Monday, unless the library has another first weekday', (context) => {
  context.after(() => useWeekStart(undefined));
  const starts = () => ['2027-03-22', '2027-03-28', '2027-03-29'].map((date) => startOfWeek(date).slice(5));
  assert.deepEqual(starts(), ['03-22', '03-22', '03-29']);

  useWeekStart(7);
  const pattern = { weekdays: ['TUESDAY', 'SUNDAY'], intervalWeeks: 2 };
  assert.deepEqual(starts(), ['03-21', '03-28', '03-28']);
  assert.deepEqual(seriesDates('2027-03-07', pattern, 3), ['2027-03-07', '2027-03-09', '2027-03-21']);
  assert.equal(weekdayList(pattern.weekdays), 'Sunday and Tuesday');
});
