import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useZone } from '/shared/base/times.js';
import { noticeText } from '/shared/domain/notice-texts.js';

const textOf = (kind, reason = '') =>
  noticeText({ kind, reason, start_time: '2027-01-11T12:00:00Z', end_time: '2027-01-11T14:30:00Z' }, {});

test('a suspension is told with the time at which it ends, and with its place', () => {
  useZone('UTC');
  assert.match(textOf('PAUSED'), /can’t reserve until .*11.*(14|2):30/);
  assert.match(textOf('PAUSED_HERE', 'Loft'), /can’t reserve in Loft until .*11.*(14|2):30/);
});

test('a block is told with its end, if it has one', () => {
  assert.match(textOf('BLOCKED'), /again from .*11.*2027/);
  assert.doesNotMatch(noticeText({ kind: 'BLOCKED', reason: '' }, {}), /again/);
});

test('the end of a loan is told with its last day', () => {
  useZone('UTC');
  assert.match(noticeText({ kind: 'LOAN_ENDS_SOON', end_time: '2027-05-01T00:00:00Z' }, {}), /ends on .*30.*2027/);
});

test('no notice promises what a block or another suspension can prevent', () => {
  for (const kind of ['PAUSED', 'PAUSED_HERE', 'PAUSE_LIFTED', 'UNBLOCKED', 'DRAW_STOPPED']) {
    assert.doesNotMatch(textOf(kind), /you can /i, kind);
  }
});

test('a pending request that the library has moved is not presented as granted', () => {
  const moved = { kind: 'MOVED', interrupted: true, start_time: '2027-01-11T12:00Z', end_time: '2027-01-11T14:00Z' };
  assert.match(noticeText(moved, { seat: 'R2' }), /^You now have/);
  assert.match(noticeText({ ...moved, pending: true }, { seat: 'R2' }), /^Your reservation has changed.*R2.*penalty/);
});
