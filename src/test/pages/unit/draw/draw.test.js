import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { canonicalNumber, parseFrozenList } from '/draw/list.js';
import { drawOrder, replayRounds, sha256 } from '/draw/method.js';

const reference = (text) => createHash('sha256').update(text).digest('hex');
const ignoreProgress = () => {};
const ticket = (code, wishes, more) => ({ code, weight: 1, wishes, anyOther: false, ...more });

test('a hash has the digits that sha256sum prints', async () => {
  for (const text of ['', 'Zoë 图书馆']) {
    assert.equal(await sha256(text), reference(text));
  }
});

test('a frozen list has terms, places and tickets', () => {
  const list = parseFrozenList('allocation 1 Lockers\nplace 7 Basement / L01\nticket AB 2 7 9 any\nticket CD 1\n');
  assert.deepEqual([list.termLines, list.places], [['allocation 1 Lockers'], [7]]);
  assert.deepEqual(list.tickets, [ticket('AB', [7, 9], { weight: 2, anyOther: true }), ticket('CD', [])]);
});

test('lottery numbers are sorted, whatever their separators', () => {
  const read = (text) => canonicalNumber(text, { count: 3 });
  assert.deepEqual(['10, 02 – 7', '１０、７、２'].map(read), ['2-7-10', '2-7-10']);
  assert.deepEqual(['1 2', '1 2 3 4', '1 2 x', ''].map(read), ['', '', '', '']);
});

test('a beacon value is read from hex digits or from its JSON', () => {
  const digits = 'ab'.repeat(32);
  const read = (text) => canonicalNumber(text, {});
  assert.deepEqual(
    [`0x${digits.toUpperCase()}`, `{"round": 1, "randomness": "${digits}"}`, digits.slice(1)].map(read),
    [digits, digits, ''],
  );
});

test('a ticket is ranked by the smallest of its hashes', async () => {
  const tickets = Array.from({ length: 250 }, (_, at) => ticket(`T${at}`, [], { weight: (at % 2) + 1 }));
  const rank = ({ code, weight }) => [1, weight].map((copy) => reference(`4-8 ${code} ${copy}`)).sort()[0];
  const order = await drawOrder('4-8', tickets, ignoreProgress);
  assert.equal(order.length, 250);
  assert.deepEqual(order.map(rank), tickets.map(rank).sort());
});

async function places(order, draw) {
  const result = await replayRounds({ rounds: 1, tickets: [], changes: [], ...draw }, order, [1, 2], ignoreProgress);
  return [...result.values()];
}

test('tickets get their best free wish in order, and another place only if they accept any', async () => {
  assert.deepEqual(
    await places([ticket('A', [2, 1]), ticket('B', [2]), ticket('C', [2], { anyOther: true })]),
    [2, 0, 1],
  );
});

const rivals = [ticket('A', [1]), ticket('B', [1, 2]), ticket('C', [2])];
const leaves = { code: 'A', leaving: { after_round: 1 } };

test('when a ticket leaves, others move up unless they keep their place', async () => {
  assert.deepEqual(await places(rivals, { rounds: 2, tickets: [leaves] }), [0, 1, 2]);
  assert.deepEqual(await places(rivals, { rounds: 2, tickets: [leaves, { code: 'B', kept_after: [1] }] }), [0, 2, 0]);
});

test('a withdrawn place is given to nobody until it is put back', async () => {
  const withdrawn = { kind: 'TAKEN_OUT', place_id: 1, after_round: 1 };
  const putBack = { kind: 'PUT_BACK', place_id: 1, after_round: 2 };
  assert.deepEqual(await places(rivals, { rounds: 2, changes: [withdrawn] }), [0, 2, 0]);
  assert.deepEqual(await places(rivals, { rounds: 3, changes: [withdrawn, putBack] }), [1, 2, 0]);
});
