import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useZone } from '/shared/base/times.js';
import { periodOn, seriesDates, toggleWeekday } from '/shared/domain/series.js';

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
