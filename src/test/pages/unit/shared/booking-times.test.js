import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dayStatus, latestEnd } from '/shared/domain/booking-times.js';

test('a later draw is announced although stays can only start now', () => {
  const [entry, draw, end] = ['01', '08', '09'].map((day) => `2027-03-${day}T00:00:00Z`);
  const periods = [{ start_time: draw, end_time: end }];
  const day = { date: '2027-03-08', state: 'RESERVABLE', open_periods: periods, release_time: draw };
  const dayWithDraw = { ...day, draw_time: draw, draw_entry_time: entry };
  const statusAt = (time, each) => {
    const now = new Date(time);
    const rulesOn = () => ({ only_for_now: true });
    const mayEnterDraw = () => now >= new Date(entry);
    return dayStatus({ days: [each], openPeriods: periods, rulesOn, mayEnterDraw, now }, each);
  };

  assert.deepEqual(statusAt('2027-02-20T12:00:00Z', dayWithDraw), {
    kind: 'UNRELEASED',
    time: new Date(draw),
    drawFrom: new Date(entry),
  });
  assert.deepEqual(statusAt('2027-03-02T12:00:00Z', dayWithDraw), { kind: 'DRAW', time: new Date(draw) });
  assert.deepEqual(statusAt('2027-03-02T12:00:00Z', day), { kind: 'ONLY_FOR_NOW' });
});

test('a stay that starts within a minute can reach a day on which stays must start now', () => {
  const [opening, midnight, closing] = ['07', '08', '09'].map((day) => `2027-03-${day}T00:00:00Z`);
  const schedule = {
    days: [
      { date: '2027-03-07', state: 'RESERVABLE', open_periods: [{ start_time: opening, end_time: midnight }] },
      { date: '2027-03-08', state: 'RESERVABLE', open_periods: [{ start_time: midnight, end_time: closing }] },
    ],
    openPeriods: [{ start_time: opening, end_time: closing }],
    rulesOn: (date) => ({ only_for_now: date === '2027-03-08' }),
    now: new Date('2027-03-07T19:44:30Z'),
  };

  assert.equal(latestEnd(schedule, new Date('2027-03-07T19:45:00Z')), +new Date(closing));
  assert.equal(latestEnd(schedule, new Date('2027-03-07T20:00:00Z')), +new Date(midnight));
});
