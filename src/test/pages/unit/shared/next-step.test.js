import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { useZone } from '/shared/base/times.js';
import { nextStepOf, nextStepText, plannedStep } from '/shared/domain/next-step.js';
import { setNow, simplified } from '../environment.js';

const at = (time, day = 11) => new Date(`2027-01-${day}T${time}:00Z`);
const usualTerms = { automatic: false, early_minutes: 0, late_minutes: 15, counts_no_shows: false, presence: 'none' };

const planned = (terms, from = at('12:00'), until = at('14:00'), followsOwnStay = false) =>
  simplified(nextStepText(plannedStep({ ...usualTerms, ...terms }, from, until, followsOwnStay), ''));

beforeEach(() => {
  useZone('UTC');
  setNow('2027-01-11T12:00:00Z');
});

test('a check-in is named with its deadline and what missing it costs', () => {
  assert.equal(planned({}), 'Check in by 12:15 or the seat will be released.');
  assert.match(planned({ counts_no_shows: true }), /released\. Missing this deadline counts as a no-show\.$/);
});

test('a deadline on another day has its date, and check-in is said to open later', () => {
  const text = planned({ early_minutes: 10 }, at('10:00', 14), at('12:00', 14));
  assert.match(text, /Check in by .*14.*10:15/);
  assert.match(text, /You can check in from 0?9:50\.$/);
});

test('a seat that is kept until the end is not said to be released', () => {
  assert.equal(planned({ late_minutes: 180 }), 'Please check in by 14:00.');
});

test('no check-in is demanded where it is automatic', () => {
  assert.equal(planned({ automatic: true }), 'You don’t need to check in.');
});

test('a check-in carries over only if it needs no proof', () => {
  assert.match(planned({}, at('12:00'), at('14:00'), true), /Otherwise: Check in by 12:15/);
  assert.match(planned({ presence: 'desk' }, at('12:00'), at('14:00'), true), /^Check in by 12:15.*desk/);
});

test('a saved reservation without a step gets it from its deadline', () => {
  const textOf = (reservation) => simplified(nextStepText(nextStepOf(reservation), ''));
  const deadline = at('12:15').toJSON();
  assert.match(textOf({ status: 'CONFIRMED', check_in_deadline: deadline }), /^Check in by 12:15/);
  assert.match(textOf({ status: 'CHECKED_IN', away: true, check_in_deadline: deadline }), /^Be back .* by 12:15/);
  assert.equal(textOf({ status: 'CONFIRMED' }), 'You don’t need to check in.');
  assert.equal(textOf({ status: 'CHECKED_IN' }), '');
});
