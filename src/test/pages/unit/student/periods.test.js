import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as place from '/student/state/place.js';
import * as selection from '/student/state/selection.js';
import { latestEnd, lengthMax } from '/shared/domain/booking-times.js';
import { daysAfter, possibleEnds } from '/shared/domain/slots.js';
import {
  canReserve,
  canStartNow,
  adjustStart,
  possibleDurations,
  rulesOn,
  requestedPeriod,
  startChoices,
} from '/student/state/requested-period.js';
import { isoDate, isoTime, useZone } from '/shared/base/times.js';
import { setNow } from '../environment.js';

/** Returns a time in March 2026, given as "04T10:00". */
const at = (time) => new Date(`2026-03-${time}Z`);
const period = (from, until) => ({ start_time: at(from).toJSON(), end_time: at(until).toJSON() });

/** Returns two weeks of days as a node reports them if no day waits for its release. */
const daysWith = (open) =>
  Array.from({ length: 14 }, (_, days) => daysAfter(isoDate(new Date(open[0].start_time)), days)).map((date) => {
    const periods = open.filter((each) => isoDate(new Date(each.start_time)) === date);
    return { date, state: periods.length ? 'RESERVABLE' : 'CLOSED', open_periods: periods, reason: '' };
  });

/** Changes the named fields of the place and the selection, and keeps the others. */
function given(changes) {
  const { rules, laterRules, open, start, minutes } = { ...place, open: place.openPeriods, ...selection, ...changes };
  place.setRules(rules, laterRules);
  place.setDays(daysWith(open));
  selection.chooseStart(start);
  selection.chooseMinutes(minutes);
}

beforeEach(() => {
  setNow('2026-03-04T10:07:30Z');
  useZone('UTC');
  given({
    rules: {},
    laterRules: {},
    start: undefined,
    minutes: 120,
    open: [period('04T08:00', '04T20:00'), period('05T08:00', '05T20:00')],
  });
});

/** Returns one line for each day, with the start times in UTC. */
function offered(open, rules, now, laterRules = {}) {
  setNow(at(now).toJSON());
  given({ open, rules, laterRules });
  return place.days
    .map(({ date }) => [date.slice(8), ...startChoices(date).map((each) => each.toJSON().slice(11, 16))])
    .filter((line) => line.length > 1)
    .map((line) => line.join(' '));
}

test('start times count from local midnight', () => {
  useZone('Asia/Kolkata');
  assert.deepEqual(offered([period('04T04:00', '04T07:00')], { start_step_minutes: 60 }, '03T12:00'), [
    '04 04:30 05:30 06:30',
  ]);
});

test('start times skip the hour that daylight saving removes', () => {
  useZone('Europe/Berlin');
  assert.deepEqual(offered([period('29T00:00', '29T03:00')], { start_step_minutes: 40 }, '28T12:00'), [
    '29 00:20 01:20 02:00 02:40',
  ]);
});

test('short steps are widened, and the last start leaves 15 minutes', () => {
  const open = [period('04T22:00', '04T23:55')];
  assert.deepEqual(offered(open, { start_step_minutes: 10 }, '04T22:30'), ['04 22:40 23:00 23:20 23:40']);
});

test('start times respect the required notice', () => {
  const open = [period('04T10:00', '04T14:00'), period('05T10:00', '05T12:00')];
  const withRule = (rule) => offered(open, { start_step_minutes: 60, ...rule }, '04T10:00');
  assert.deepEqual(withRule({ reserve_before_minutes: 90 }), ['04 12:00 13:00', '05 10:00 11:00']);
  assert.deepEqual(withRule({ reserve_before_days: 1 }), ['05 10:00 11:00']);
  assert.deepEqual(withRule({ only_for_now: true }), []);
});

test('a slot that has begun before the library opens starts at opening time', () => {
  assert.deepEqual(offered([period('05T09:00', '05T18:00')], { slots: '08:00-13:00, 13:00-18:00' }, '04T12:00'), [
    '05 09:00 13:00',
  ]);
});

test('a reservation ends with one of the back-to-back slots, also after midnight', () => {
  const rules = { slots: '08:00-12:00, 12:00-16:00, 18:00-02:00' };
  assert.deepEqual(possibleEnds(rules, at('04T09:00')), [+at('04T12:00'), +at('04T16:00')]);
  assert.deepEqual(possibleEnds(rules, at('04T01:00')), [+at('04T02:00')]);
  assert.deepEqual(possibleEnds(rules, at('04T16:00')), []);
  assert.equal(possibleEnds({}, at('04T09:00')), undefined);
});

test('a stay past midnight is limited by the second day’s own quota', () => {
  const stay = { from: at('04T23:30'), isNow: false, rules: { minutes_max: 480, day_minutes_max: 300 } };
  assert.equal(lengthMax(stay), 330 * 60_000);
  assert.equal(lengthMax({ ...stay, rulesAfterMidnight: {} }), 480 * 60_000);
  assert.equal(lengthMax({ ...stay, rules: {}, rulesAfterMidnight: { day_minutes_max: 120 } }), 150 * 60_000);
});

for (const [start, end] of [
  ['2026-03-28T21:00Z', '2026-03-29T04:00Z'],
  ['2026-10-24T20:00Z', '2026-10-25T05:00Z'],
]) {
  test(`a night slot is offered although clocks change after ${start}`, () => {
    useZone('Europe/Berlin');
    given({
      rules: { slots: '06:00-14:00, 22:00-06:00', minutes_min: 480, minutes_max: 480 },
      start: new Date(start),
      open: [{ start_time: start, end_time: end }],
    });
    const [wish, now] = [requestedPeriod(), { kind: 'free' }];
    assert.deepEqual(wish.until, new Date(end));
    assert.ok(canReserve({ now }, wish));
    assert.deepEqual(possibleDurations(wish, now).pop().end, new Date(end));
  });
}

function wantedWith(settings) {
  given(settings);
  const { from, until } = requestedPeriod();
  return `${isoTime(from)}-${isoTime(until)}`;
}

test('a stay starts in the current minute and ends at a round time', () => {
  assert.equal(wantedWith({}), '10:07-12:00');
  setNow('2026-03-04T10:08:02Z'); // the server's clock may still be in the previous minute
  assert.equal(wantedWith({}), '10:07-12:00');
});

test('a stay is shortened to the longest duration and to closing time', () => {
  assert.equal(wantedWith({ start: at('04T19:00') }), '19:00-20:00');
  assert.equal(wantedWith({ start: at('04T12:00'), rules: { minutes_max: 90 } }), '12:00-13:30');
});

test('the daily limit shortens a stay only within one day', () => {
  given({ open: [period('04T00:00', '06T00:00')], minutes: 240, rules: { day_minutes_max: 120 } });
  assert.equal(wantedWith({ start: at('04T12:00') }), '12:00-14:00');
  assert.equal(wantedWith({ start: at('04T23:00') }), '23:00-02:00');
});

test('a stay is never longer than the whole weekly limit', () => {
  assert.equal(wantedWith({ start: at('04T12:00'), rules: { week_minutes_max: 60 } }), '12:00-13:00');
});

test('a stay ends at midnight or closing time if the next day cannot be reserved yet', () => {
  given({ minutes: 240, start: at('04T23:00') });
  const always = [period('04T00:00', '05T00:00'), period('05T00:00', '06T00:00')];
  assert.equal(wantedWith({ rules: { ahead_days_max: 0 }, open: always }), '23:00-00:00');
  assert.equal(wantedWith({ open: [period('04T12:00', '05T02:00')] }), '23:00-02:00');
  assert.equal(wantedWith({ rules: { ahead_days_max: 1 }, open: always }), '23:00-03:00');
  assert.equal(wantedWith({ rules: {} }), '23:00-03:00');
});

test('a day has the rules of the latest change up to it', () => {
  given({ laterRules: { '2026-03-10': { minutes_max: 60 }, '2026-03-06': { minutes_max: 90 } } });
  assert.deepEqual(
    ['05', '06', '09', '10'].map((day) => rulesOn(`2026-03-${day}`).minutes_max),
    [undefined, 90, 90, 60],
  );
});

test('the first allowed start is proposed only while starting now is not allowed', () => {
  given({ rules: { reserve_before_days: 1 } });
  adjustStart();
  assert.deepEqual([canStartNow(), selection.start], [false, at('05T08:00')]);
  given({ rules: {} });
  adjustStart();
  assert.deepEqual([canStartNow(), selection.start], [true, undefined]);
});

test('a partly free seat offers durations up to its next reservation, and at least 15 minutes', () => {
  given({ start: at('04T12:00') });
  const freeUntil = (time) => ({ kind: 'short', until: at(time) });
  assert.deepEqual(
    possibleDurations(requestedPeriod(), freeUntil('04T14:30')).map(({ minutes, end }) => `${minutes} ${isoTime(end)}`),
    ['60 13:00', '120 14:00', '0 14:30'],
  );
  assert.deepEqual(
    ['04T12:14', '04T12:15'].map((time) => canReserve({ now: freeUntil(time) }, requestedPeriod())),
    [false, true],
  );
});

test('starts after midnight belong to the day that opened, and to today once midnight has passed', () => {
  const open = [period('04T22:00', '05T03:00'), period('05T22:00', '06T03:00')];
  const offeredAt = (now) =>
    offered(open, { start_step_minutes: 60 }, now, { '2026-03-05': { start_step_minutes: 120 } }).pop();
  assert.equal(offeredAt('04T12:00'), '05 22:00 00:00 02:00');
  assert.equal(offeredAt('05T00:30'), '05 01:00 02:00 22:00 00:00 02:00');
});

test('a chosen day stays chosen, whether it is closed or has no start that late', () => {
  given({ start: at('06T12:00') });
  adjustStart();
  assert.deepEqual(selection.start, at('06T12:00'));
  given({ start: at('04T21:00') });
  adjustStart();
  assert.deepEqual(selection.start, at('04T19:45'));
});

test('a stay that spans a day of 23 hours ends before the next day, if that is not released', () => {
  useZone('Europe/Berlin');
  const openPeriods = [period('27T23:00', '28T23:00'), period('28T23:00', '29T22:00'), period('29T22:00', '30T22:00')];
  const days = openPeriods.map((each) => ({
    date: isoDate(new Date(each.start_time)),
    state: 'RESERVABLE',
    open_periods: [each],
  }));
  const rulesOf = (date) => ({ ahead_days_max: date === '2026-03-29' ? 14 : 0 });
  const schedule = { days, openPeriods, rulesOn: rulesOf, now: at('28T09:00') };
  assert.equal(latestEnd(schedule, at('28T22:45')), +at('29T22:00'));
  assert.ok(latestEnd(schedule, at('28T12:00')) > +at('29T22:00'), 'an earlier stay cannot reach that day');
});
