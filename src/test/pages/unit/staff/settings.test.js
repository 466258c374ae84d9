import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Problem } from '/shared/api/api.js';
import { Draft } from '/staff/common/draft.js';
import { guardedSave } from '/staff/common/guarded-save.js';
import { findRules, ruleNames, ruleEffect } from '/staff/common/rule-catalogue.js';
import { PlanDraft } from '/staff/seats/draft.js';
import { describeWeek, watchHours } from '/staff/settings/saved-hours.js';
import { simplified } from '../environment.js';

test('the search finds rules by the words of librarians', () => {
  const expected = {
    ban: 'no_shows_max',
    block: 'no_shows_max',
    penalty: 'pause_days',
    quota: 'week_minutes_max',
    renew: 'extensions_max',
    'grace period': 'check_in_late_minutes',
    QR: 'presence',
    lunch: 'meal_away_minutes',
  };
  for (const [word, rule] of Object.entries(expected)) {
    assert.ok(findRules(word).includes(rule), word);
  }
  assert.deepEqual(findRules('grace period'), ['check_in_late_minutes']);
});

test('an unset rule says what applies', () => {
  const effect = (name, inherited, others = {}) =>
    simplified(ruleEffect(name, inherited, (other) => others[other]).text);
  assert.equal(effect('day_minutes_max'), 'No limit');
  assert.equal(effect('minutes_max'), '24 h');
  assert.equal(effect('day_minutes_max', 240), '4 h');
  assert.equal(effect('extensions_max', 0), '0');
  assert.equal(effect('check_in_late_minutes', 0), '15 min');
  assert.equal(effect('check_in_late_minutes', undefined, { no_check_in: true }), 'Off');
  assert.equal(effect('pause_days'), 'Off');
  assert.equal(effect('pause_days', undefined, { no_shows_max: 3 }), '7 days');
  assert.equal(effect('ahead_from', undefined, { ahead_days_max: 0 }), '00:00');
  assert.equal(effect('confirm_minutes', undefined, { confirmations_min: 0 }), 'Off');
  ruleNames.forEach((name) => assert.doesNotMatch(effect(name), /^$|rules\.|undefined|NaN/, name));
});

/** Saves with a server that gives these refusals in turn, and returns the revisions that it was sent. */
async function revisionsSent(...refusals) {
  const sent = [];
  await guardedSave(
    async () => ({ revision: `r${sent.length}` }),
    async ({ expected_revision: revision }) => {
      sent.push(revision);
      if (refusals.length) {
        throw new Problem(400, refusals.shift());
      }
    },
  );
  return sent;
}

test('a save that loses a race starts again, but not for ever', async () => {
  const lost = { reason: 'SETTINGS_CHANGED' };
  assert.deepEqual(await revisionsSent(lost), ['r0', 'r1']);
  await assert.rejects(revisionsSent(lost, lost, lost), lost);
});

test('a field that a colleague has changed too is replaced only after a warning', async () => {
  let stored = { name: 'Old', contact: 'Old' };
  const draft = new Draft(async () => ({ fields: stored }));
  const save = () =>
    draft.save(
      async () => (stored = draft.values),
      (name, value) => [name, value],
    );
  await draft.load();
  draft.edit('name', 'Mine');
  stored = { name: 'Theirs', contact: 'Desk' };
  await draft.load(); // staff return from another page

  await assert.rejects(save(), /name: Theirs/);
  await save();
  assert.deepEqual(stored, { name: 'Mine', contact: 'Desk' });
});

test('what staff type during a save remains as an edit', async () => {
  const draft = new Draft(async () => ({ fields: { name: 'Old', contact: 'Old' } }));
  await draft.load();
  draft.edit('name', 'Sent ');
  await draft.save(async () => {
    draft.edit('contact', 'Typed');
    return { name: 'Sent', contact: 'Old' };
  });
  assert.deepEqual(draft.values, { name: 'Sent', contact: 'Typed' });
  assert.deepEqual(draft.edits, { contact: 'Typed' });
});

test('a plan adopts what a colleague has drawn and erased, also in its undo history', () => {
  const shape = (kind, x) => ({ kind, x, y: 20, width: 900, height: 333, text: '' });
  const draft = new PlanDraft([], [shape('WALL', 1), shape('WALL', 2)]);
  const drawn = () => draft.shapesOf(draft.items).map(({ kind, x, text }) => text || `${kind} ${x}`);
  draft.addShape('LABEL', 'Mine');
  const stored = [shape('WALL', 2), shape('TABLE', 3)];

  assert.equal(draft.mergeShapes(stored), true);
  assert.deepEqual(drawn(), ['TABLE 3', 'WALL 2', 'Mine']);
  assert.equal(draft.mergeShapes(stored), false);
  draft.undo();
  assert.deepEqual(drawn(), ['TABLE 3', 'WALL 2']);
  assert.equal(draft.isChanged, false);
});

test('hours conflict only where the stored ones differ from the input', async ({ mock }) => {
  const place = { branch: 'Main', area: '' };
  const hours = (...opens) => ({
    ...place,
    week: ['MONDAY', 'TUESDAY'].map((day, at) => ({ days: [day], opens: opens[at], closes: '20:00' })),
  });
  mock.method(globalThis, 'fetch', async () => Response.json({ opening_hours: [hours('09:00', '10:00')] }));
  const conflictOf = async (input) =>
    (await watchHours([hours('08:00', '08:00')], place)(describeWeek, input)).conflict;

  assert.equal(await conflictOf(hours('09:00', '10:00')), ''); // saved, but the response was lost
  assert.match(await conflictOf(hours('09:00', '08:00')), /Their version: Tue: 10:00 – 20:00\. /);
});
