import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ruleLists } from '/shared/domain/rule-texts.js';
import { markupOf } from '../environment.js';

const textOf = (rules) => markupOf(ruleLists(rules, []));

test('no extension is promised where none is possible', () => {
  const rules = { minutes_max: 60, extra_minutes: 30, extend_within_minutes: 15, extensions_max: 1 };
  const promises = /You can extend|beyond the maximum/g;
  assert.equal(textOf(rules).match(promises).length, 3);
  assert.doesNotMatch(textOf({ ...rules, extensions_max: 0 }), promises);
  assert.doesNotMatch(textOf({ ...rules, approval_hours: 24 }), promises);
});

test('an automatic check-in needs no proof, and excuses leaving', () => {
  const rules = {
    presence: 'desk',
    no_shows_max: 3,
    late_return_counts: true,
    late_cancel_counts: true,
    leaving_counts: true,
  };
  const duties = /Check in at the library desk|counts as a no-show/g;
  assert.equal(textOf(rules).match(duties).length, 4);
  assert.doesNotMatch(textOf({ ...rules, no_check_in: true }), duties);
});

test('users who can only sit down always check in', () => {
  const text = textOf({ only_for_now: true, reserve_before_minutes: 1, no_check_in: true, presence: 'code' });
  assert.match(text, /you need the code/);
  assert.doesNotMatch(text, /don’t need to check in/);
});

test('nobody can reserve on their own if a guest must confirm', () => {
  const sources = [{ rule: 'people_min', first_day: '2027-02-01', last_day: '2027-02-28' }];
  const laterText = (rules) => markupOf(ruleLists({ people_min: 1, sources, ...rules }, [], '2027-02-01'));
  assert.match(laterText({}), /on your own/);
  assert.doesNotMatch(laterText({ confirmations_min: 1 }), /on your own/);
});
