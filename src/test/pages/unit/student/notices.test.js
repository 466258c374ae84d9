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
