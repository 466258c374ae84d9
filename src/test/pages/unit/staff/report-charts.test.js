import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useWeekStart } from '/shared/base/times.js';
import { dayScale, weekGrid } from '/staff/reports/report-charts.js';
import { dailyTotals, occupancyOf } from '/staff/reports/report-figures.js';

test('the charts start their weeks on the first weekday of the library', () => {
  const week = [1, 3, 7].map((weekday) => ({ weekday, hour: 9, past_open_minutes: 60, used_minutes: 30 }));
  const days = dailyTotals({ first_day: '2027-01-01', last_day: '2027-01-16', days: [] });
  const starts = () => [
    weekGrid(week, () => 1).rows.map((row) => row.weekday),
    dayScale(days).labelled.map((at) => days[at].day),
  ];

  assert.deepEqual(starts(), [
    [1, 3, 7],
    ['2027-01-04', '2027-01-11'],
  ]);
  useWeekStart(7);
  assert.deepEqual(starts(), [
    [7, 1, 3],
    ['2027-01-03', '2027-01-10'],
  ]);
});

test('the occupancy of a day before the upgrade stops at 100 %', () => {
  assert.equal(occupancyOf({ past_open_minutes: '240', used_minutes: '250' }), 1);
});
