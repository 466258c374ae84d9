import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { rememberSeat } from '/student/state/last-seat.js';
import * as place from '/student/state/place.js';
import * as selection from '/student/state/selection.js';
import {
  bestSeat,
  favourites,
  nearestTo,
  anySeatPreferences,
  adjacentFreeSeats,
  toggleFavourite,
} from '/student/seats/choice.js';

/** Six seats in a row. There is an aisle between 3 and 4. Seat 1 is accessible. */
const area = [0, 100, 200, 600, 700, 800].map((x, at) => ({
  seat: { id: at + 1, area: 'Hall', position: { x, y: 0 }, features: at ? [] : ['accessible'] },
}));
const room = { seat: { id: 9, area: 'Hall', features: ['group_room'] } };
const seats = (...numbers) => numbers.map((id) => area[id - 1]);
const ids = (found) => found?.map(({ seat }) => seat.id).sort();

beforeEach(() => {
  localStorage.clear();
  selection.clearFilters();
  selection.toggleFeature('power');
  place.chooseBranch('Main');
  place.chooseArea('Hall');
  place.watch({ seats: new Map(area.map(({ seat }) => [seat.id, seat])), close() {} });
});

test('the best seat is a free favourite, or else the nearest to the last seat', () => {
  rememberSeat(6);
  assert.equal(bestSeat(seats(2, 3, 4)).seat.id, 4);
  toggleFavourite(2);
  assert.equal(bestSeat(seats(2, 3, 4)).seat.id, 2);
  toggleFavourite(2);
  assert.deepEqual(favourites(), []);
  assert.equal(bestSeat([]), undefined);
});

test('accessible desks and rooms are suggested last, unless the user sat there before', () => {
  assert.equal(bestSeat([room, ...seats(1, 6)]).seat.id, 6);
  assert.equal(bestSeat([room, ...seats(1)]).seat.id, 1);
  assert.equal(bestSeat([room]).seat.id, 9);
  rememberSeat(1);
  assert.equal(bestSeat(seats(1, 6)).seat.id, 1);
});

test('a seat in the same area is nearer than any other', () => {
  const elsewhere = { seat: { id: 7, area: 'Attic', position: { x: 100, y: 0 } } };
  assert.equal(nearestTo(area[1].seat, [elsewhere, ...seats(6)]).seat.id, 6);
});

test('seats together are not separated by an aisle or a taken seat', () => {
  assert.deepEqual(ids(adjacentFreeSeats(3, { area, free: seats(2, 3, 4, 5, 6) })), [4, 5, 6]);
  assert.equal(adjacentFreeSeats(2, { area, free: seats(3, 4, 6) }), undefined);
  assert.deepEqual(ids(adjacentFreeSeats(2, { area, free: area, chosen: area[5] })), [5, 6]);
  assert.deepEqual(ids(adjacentFreeSeats(2, { area, free: seats(1, 2, 4) })), [1, 2]);
});

test('a seat without a position is beside none, and the plan still tells the others apart', () => {
  const added = { seat: { id: 7, area: 'Hall' } };
  assert.equal(adjacentFreeSeats(2, { area: [...area, added], free: [...seats(1, 3, 4, 6), added] }), undefined);
});

test('without a plan, neighbours follow the order of the list', () => {
  const list = [10, 30, 20, 40].map((id) => ({ seat: { id, area: 'Hall' } }));
  assert.deepEqual(ids(adjacentFreeSeats(2, { area: list, free: [list[0], list[2], list[3]] })), [20, 40]);
});

test('a request prefers three favourites, then the area, then the branch', () => {
  [2, 3, 4, 5].forEach(toggleFavourite);
  rememberSeat(6);
  const wider = (near) => [
    { branch: 'Main', area: 'Hall', features: ['power'], near_seat_id: near },
    { branch: 'Main', features: ['power'] },
  ];
  assert.deepEqual(anySeatPreferences(area, 1), [{ seat_id: 2 }, { seat_id: 3 }, { seat_id: 4 }, ...wider(6)]);
  assert.deepEqual(anySeatPreferences(area, 2), wider(2));
});
