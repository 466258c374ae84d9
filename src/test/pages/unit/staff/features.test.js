import assert from 'node:assert/strict';
import { test } from 'node:test';
import { featureName, useOwnFeatures } from '/shared/domain/features.js';
import { columnTitle, isBooleanColumn } from '/staff/imports/mapping.js';
import { unusedId } from '/staff/seats/own-features.js';
import { featureChange } from '/staff/seats/seat-forms.js';

useOwnFeatures([
  { id: 'own_dock', name: 'Dockingstation', names: { en: 'Dock' } },
  { id: 'own_feature', name: '台灯', names: {} },
]);

test("an own feature has its name in the reader's language, or else its default name", () => {
  assert.deepEqual(
    ['own_dock', 'own_feature', 'own_removed', 'power'].map((id) => featureName(id)),
    ['Dock', '台灯', 'own_removed', 'Power'],
  );
  assert.equal(columnTitle('own_dock'), 'Dock');
  assert.ok(isBooleanColumn('own_dock'));
});

test('a new feature gets a readable id that no other has', () => {
  assert.equal(unusedId(['Höhen-verstellbar', '']), 'own_hohenverstellbar');
  assert.equal(unusedId(['扩展坞', 'Dock!']), 'own_dock2');
  assert.equal(unusedId(['扩展坞', '']), 'own_feature2');
});

test('a change separates built-in features from own ones', () => {
  assert.deepEqual(featureChange(['quiet']), { quiet: true });
  assert.deepEqual(
    featureChange(['quiet', 'own_dock'], (id) => id === 'quiet'),
    { quiet: true, own_features: { own_dock: false } },
  );
});
