import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  alreadyFreeSeat,
  hasOffer,
  hasPressingOffer,
  nextClosing,
  nextOpening,
  availability,
  isStillWaiting,
  isTaken,
  keepsPosition,
} from '/shared/domain/availability.js';
import { setNow } from '../environment.js';

const at = (time) => new Date(`2026-03-04T${time}Z`);
const period = (from, until, more) => ({ start_time: at(from).toJSON(), end_time: at(until).toJSON(), ...more });
const wish = { from: at('10:00'), until: at('12:00'), closing: at('20:00') };

setNow('2026-03-04T10:00:30Z');

function check(seat, kind, until, mine = []) {
  assert.deepEqual(availability({ id: 1, ...seat }, wish, mine), { kind, until: until && at(until) });
}

test('a seat is free until its next reservation or closing time', () => {
  check({}, 'free', '20:00');
  check({ taken: [period('08:00', '10:00'), period('12:00', '13:00')] }, 'free', '12:00');
  check({ more_taken_from: at('15:00').toJSON() }, 'free', '15:00');
});

test('a refusal says "taken" only if somebody else has the seat', () => {
  const reasons = [
    'SEAT_TAKEN',
    'SEAT_TURNOVER',
    'OFFERED',
    'SEAT_CLOSED_THEN',
    'HAS_SEAT_THEN',
    'CARD_TAKEN',
    undefined,
  ];
  assert.deepEqual(
    reasons.filter((reason) => isTaken({ reason })),
    ['SEAT_TAKEN', 'SEAT_TURNOVER', 'OFFERED'],
  );
});

test('a seat is partly free if a reservation starts within the period', () => {
  check({ taken: [period('11:00', '13:00')] }, 'short', '11:00');
});

test('a seat is taken until the end of back-to-back reservations', () => {
  check({ taken: [period('09:00', '11:00'), period('11:00', '13:00'), period('14:00', '15:00')] }, 'taken', '13:00');
  check({ taken: [period('09:00', '11:00')], more_taken_from: at('11:00').toJSON() }, 'taken', undefined);
});

test('a newly taken seat is not partly free, although the search starts in the previous minute', () => {
  const seat = { id: 1, taken: [period('10:00:29', '11:00')] };
  assert.equal(availability(seat, { ...wish, from: at('09:59') }, []).kind, 'taken');
});

test('offers, closures and loans have kinds of their own', () => {
  check({ taken: [period('10:00', '11:00', { offered: true })] }, 'offered', undefined);
  check({ taken: [period('10:00', '11:00', { closed: true })] }, 'closed', '11:00');
  check({ state: 'CLOSED', lent: true, taken: [period('10:00', '11:00', { lent: true })] }, 'lent', '11:00');
  check({ state: 'CLOSED' }, 'closed', undefined);
  check({ state: 'CLOSED', closing: period('06:00', '07:00') }, 'closed', undefined);
  assert.equal(availability({ id: 1 }, { ...wish, closing: at('11:59') }, []).kind, 'closed');
});

test('a seat is yours only if your reservation of it overlaps the period', () => {
  check({}, 'yours', undefined, [period('11:00', '13:00', { seat_id: 1 })]);
  check({}, 'free', '20:00', [period('12:00', '13:00', { seat_id: 1 }), period('10:00', '12:00', { seat_id: 2 })]);
});

test('back-to-back opening periods close once, and a closed area closes immediately', () => {
  const open = [period('08:00', '12:00'), period('12:00', '14:00'), period('16:00', '20:00')];
  assert.deepEqual(
    ['09:00', '14:00', '16:00'].map((time) => nextClosing(open, at(time))),
    [at('14:00'), at('14:00'), at('20:00')],
  );
  assert.deepEqual([nextOpening(open, at('15:00')), nextOpening(open, at('16:00'))], [at('16:00'), undefined]);
});

test('the end of the loaded opening hours is no closing time', () => {
  const open = [{ start_time: '2026-03-04T00:00:00Z', end_time: '2026-03-18T00:00:00Z' }];
  const closing = nextClosing(open, wish.from);
  assert.deepEqual(availability({ id: 1 }, { ...wish, closing }, []), { kind: 'free', until: undefined });
});

test('a waitlist entry waits until it is notified or its period is over', () => {
  const entries = [{}, { desired_end_time: at('10:01') }, { desired_end_time: at('10:00') }, { notify_time: 'x' }];
  assert.deepEqual(entries.map(isStillWaiting), [true, true, false, false]);
});

test('an offer is open until its deadline, if it has one, whether or not the seat is held', () => {
  assert.ok(hasOffer({ available_seat_id: 1 }));
  assert.ok(hasOffer({ available_seat_id: 1, offer_end_time: at('10:10').toJSON() }));
  assert.ok(!hasOffer({ available_seat_id: 1, offer_end_time: at('10:00').toJSON() }));
  assert.ok(!hasOffer({ notify_time: at('09:00').toJSON() }));
});

test('the server says whether an entry outlasts its offer', () => {
  const offered = { notify_time: at('10:00').toJSON(), available_seat_id: 1, offer_end_time: at('10:10').toJSON() };
  assert.deepEqual([{}, offered, { ...offered, keeps_position: true }].map(keepsPosition), [true, false, true]);
});

test('an entry without a period is shown a usable seat that it asks for', () => {
  const seats = [
    { taken: [period('09:00', '11:00')] },
    { report: period('09:00', '11:00') },
    { features: ['group_room'] },
    { features: ['accessible'], area: 'Hall' },
    {},
  ].map((each, index) => ({ id: index + 1, branch: 'Main', ...each }));
  const found = (entry) => alreadyFreeSeat({ branch: 'Main', ...entry }, seats, wish)?.id;
  assert.deepEqual([{}, { area: 'Hall' }, { seat_id: 3 }].map(found), [5, 4, 3]);
  assert.ok(![{ seat_id: 1 }, { branch: 'Annex' }, { desired_end_time: at('12:00').toJSON() }].some(found));
});

test('an offer for another time comes first only if it has a deadline', () => {
  const later = { available_seat_id: 1, desired_time: at('14:00').toJSON(), desired_end_time: at('16:00').toJSON() };
  assert.ok(!hasPressingOffer(later, wish));
  assert.ok(hasPressingOffer(later, { ...wish, until: at('15:00') }));
  assert.ok(hasPressingOffer({ ...later, offer_end_time: at('10:10').toJSON() }, wish));
});
