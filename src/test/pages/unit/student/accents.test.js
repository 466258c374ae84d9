import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exclusionReason } from '/student/account/barred.js';
import { isForMyGroup } from '/student/state/loan-hints.js';
import * as session from '/student/state/session.js';
import { findByName } from '/student/presence/scan.js';

test('only the server decides whether the booking rules admit a group', () => {
  session.setUser({ role: 'STUDENT', groups: ['law', 'invité'] });
  assert.equal(exclusionReason({ groups_excluded: 'invité' }), undefined);
  assert.ok(exclusionReason({ groups_only: 'invite', group_refusal: 'ONLY_FOR_GROUPS' }));
  assert.ok(exclusionReason({ groups_excluded: 'invité', group_refusal: 'NOT_FOR_GROUP' }));
});

test('allocations ignore the case of a group, but not its accents', () => {
  session.setUser({ role: 'STUDENT', groups: ['law', 'invité'] });
  assert.equal(isForMyGroup({ groups: ['INVITÉ'] }), true);
  assert.equal(isForMyGroup({ groups: ['invite'] }), false);
});

test('a typed name finds the seat with the same accents first, whichever seats are shown', async () => {
  const seats = ['A1', 'Ä1', 'Ö1'].map((label) => ({ label }));
  for (const shownSeats of [[], [seats[0]], [seats[1]], seats]) {
    const found = ['a1', 'ä1', 'o1'].map((name) => findByName(name, shownSeats, async () => seats));
    assert.deepEqual(await Promise.all(found), seats);
  }
});

test('a typed name prefers the shown seat to others with the same label', async () => {
  const [other, shown] = [1, 2].map((id) => ({ id, label: 'Ä1' }));
  assert.equal(await findByName('ä1', [shown], assert.fail), shown);
  assert.equal(await findByName('a1', [shown], async () => [other, shown]), shown);
});
