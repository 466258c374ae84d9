import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noticeText } from '/shared/domain/notice-texts.js';
import * as mine from '/student/state/mine.js';
import * as place from '/student/state/place.js';
import { currentNotices } from '/student/state/unread-notices.js';

const times = { start_time: '2027-01-11T12:00:00Z', end_time: '2027-01-11T14:00:00Z' };
const notice = { kind: 'REPORTED_BROKEN', reservation_id: 7, seat_id: 1, ...times };
const showSeat = (seat) => place.watch({ seats: new Map([[seat.id, seat]]), close() {} });

test('the warning of a broken seat is listed while the seat is reserved, unless its report has ended', () => {
  assert.match(noticeText(notice, { seat: 'H1' }), /^Seat H1 was reported as broken/);
  mine.setNotices([notice]);
  showSeat({ id: 1, report: { kind: 'BROKEN' } });
  assert.deepEqual(currentNotices(), []);

  mine.addReservations([{ id: 7, seat_id: 1, status: 'CONFIRMED', ...times }]);
  assert.deepEqual(currentNotices(), [notice]);

  showSeat({ id: 2 }); // another branch
  assert.deepEqual(currentNotices(), [notice]);

  showSeat({ id: 1 });
  assert.deepEqual(currentNotices(), []);
});

test('only the latest end of a loan is listed', () => {
  const april = { kind: 'LOAN_ENDS_SOON', loan_id: 3, end_time: '2999-05-01T00:00:00Z' };
  const march = { ...april, end_time: '2999-03-16T00:00:00Z' };
  mine.setNotices([march, april]);
  assert.deepEqual(currentNotices(), [march]);

  const thisTerm = { start_time: '2000-01-01T00:00:00Z', end_time: april.end_time };
  const ended = { kind: 'LOAN_ENDED', loan_id: 3, place_id: 1, create_time: new Date().toISOString(), ...thisTerm };
  mine.setNotices([ended, march, april]);
  assert.deepEqual(currentNotices(), [ended]);

  const corrected = { ...ended, kind: 'LOAN_MADE', loan_id: 4, create_time: new Date(Date.now() + 1).toISOString() };
  mine.setNotices([corrected, ended]);
  assert.deepEqual(currentNotices(), [corrected]);

  const moved = { ...corrected, place_id: 2 };
  mine.setNotices([moved, ended]);
  assert.deepEqual(currentNotices(), [moved, ended]);

  const nextTerm = { ...corrected, start_time: april.end_time, end_time: '2999-10-01T00:00:00Z' };
  mine.setNotices([nextTerm, ended]);
  assert.deepEqual(currentNotices(), [nextTerm, ended]);

  const nextTermEnded = { ...ended, start_time: nextTerm.start_time, end_time: nextTerm.end_time };
  mine.setNotices([corrected, nextTermEnded]);
  assert.deepEqual(currentNotices(), [corrected, nextTermEnded]);
  mine.setNotices([nextTerm, nextTermEnded]);
  assert.deepEqual(currentNotices(), [nextTerm]);
});
