import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findPlace, placesNamed } from '/shared/domain/places.js';

const hall = { id: 'Reading Room', name: 'Großer Saal', usual_name: 'Great Hall', names: { de: 'Großer Saal' } };
const room = { id: 'Reading Room (2)', name: 'Reading Room' };

test('an address finds a place by its id, its name or a translation', () => {
  for (const text of ['Reading Room', ' great  HALL', 'GROSSER SAAL']) {
    assert.equal(findPlace([room, hall], text), hall);
  }
  assert.equal(findPlace([room, hall], 'Attic'), undefined);
  assert.equal(findPlace([room, hall], null), undefined);
});

test('an address does not choose between two places with the same name', () => {
  assert.equal(findPlace([hall, { id: 'Attic', name: 'Great Hall' }], 'Great Hall'), undefined);
});

test('a form means the place that has the name now', () => {
  assert.deepEqual(placesNamed([hall, room], 'reading room'), [room]);
  assert.deepEqual(placesNamed([hall], 'Reading Room'), []);
});
