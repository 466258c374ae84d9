import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatGroups, parseGroups } from '/shared/domain/groups.js';

test('semicolons and commas separate groups', () => {
  assert.deepEqual(parseGroups('doctoral, access; law'), ['doctoral', 'access', 'law']);
});

test('a name that contains a separator stays one group', () => {
  const groups = ['staff, academic', 'law; evening', 'access'];
  assert.deepEqual(parseGroups(formatGroups(groups)), groups);
});
