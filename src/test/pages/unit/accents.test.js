import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exclusionReason } from '/student/account/barred.js';
import { isForMyGroup } from '/student/loans/loan-hints.js';
import { page } from '/student/page.js';
import { findByName } from '/student/presence/scan.js';

test('booking rules distinguish groups that differ by an accent, as the server does', () => {
  page.user = { role: 'STUDENT', group: 'invité' };
  assert.equal(exclusionReason({ groups_excluded: 'invite' }), undefined);
  assert.equal(exclusionReason({ groups_only: 'doctoral, invité' }), undefined);
  assert.ok(exclusionReason({ groups_excluded: 'invité' }));
  assert.ok(exclusionReason({ groups_only: 'invite' }));
});

test('allocations ignore the case of a group, but not its accents', () => {
  page.user = { role: 'STUDENT', group: 'invité' };
  assert.equal(isForMyGroup({ groups: ['INVITÉ'] }), true);
  assert.equal(isForMyGroup({ groups: ['invite'] }), false);
});

test('a typed name finds the seat with the same accents first', () => {
  const seats = ['A1', 'Ä1', 'Ö1'].map((label) => ({ label }));
  assert.deepEqual(
    ['a1', 'ä1', 'o1'].map((name) => findByName(seats, name)),
    seats,
  );
});
