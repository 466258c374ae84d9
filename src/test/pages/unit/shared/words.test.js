import assert from 'node:assert/strict';
import { test } from 'node:test';
import { refusalText } from '/shared/api/refusals.js';
import { ruleLists } from '/shared/domain/rule-texts.js';
import { useZone } from '/shared/base/times.js';
import { byName, comparisonKey, sayCount, localName, toSearchText, say } from '/shared/base/words.js';
import { importIn, markupOf, setNow, simplified } from '../environment.js';

test('the count selects the plural form of the language', async () => {
  assert.deepEqual(
    [0, 1, 2].map((days) => simplified(sayCount('span.days', days))),
    ['0 days', '1 day', '2 days'],
  );
  const french = await importIn('fr-FR', '/shared/base/words.js');
  assert.deepEqual(
    [0, 2].map((days) => simplified(french.sayCount('span.days', days))),
    ['0 jour', '2 jours'],
  );
});

test('the context selects a variant, and a label does not repeat the noun', () => {
  assert.equal(say('seats.seat', { seat: 'A1' }), 'Seat A1');
  assert.equal(say('seats.seat', { seat: 'G2', context: 'room' }), 'Room G2');
  assert.equal(say('seats.seat', { seat: 'Study Room 2', context: 'room' }), 'Study Room 2');
});

test('values are inserted literally', () => {
  assert.equal(say('seats.seat', { seat: '$& {{x}}' }), 'Seat $& {{x}}');
});

test('a local name falls back to the base language', () => {
  const names = { pt: 'Sala', 'pt-BR': 'Salão' };
  assert.deepEqual(
    ['pt-BR', 'pt-PT', 'de'].map((tag) => localName(names, tag)),
    ['Salão', 'Sala', undefined],
  );
});

test('names are sorted naturally and searched without accents', () => {
  assert.deepEqual(['Floor 10', 'floor 2', 'Étage'].sort(byName), ['Étage', 'floor 2', 'Floor 10']);
  assert.equal(toSearchText(' Zoë Großkreutz-Łøkke '), 'zoe grosskreutz-lokke');
  assert.equal(toSearchText('D’Angelo'), "d'angelo");
});

test('rules use the singular for every number', () => {
  const rules = {
    check_in_early_minutes: 1,
    check_in_late_minutes: 1,
    no_shows_max: 2,
    no_show_days: 1,
    pause_days: 1,
    further_pause_days: '1',
  };
  const text = markupOf(ruleLists(rules, []));
  assert.match(text, /1 min before/);
  assert.match(text, /1 day/);
  assert.doesNotMatch(text, /minutes|days|\{/);
});

test('a refusal shows the English detail if its reason is unknown or a value is missing', () => {
  assert.equal(refusalText({ reason: 'FROM_A_LATER_RELEASE', detail: 'not today' }), 'not today');
  assert.equal(refusalText({ reason: 'LONGER_THAN_ALLOWED', detail: 'too long' }), 'too long');
  assert.equal(refusalText({}), say('NO_ANSWER'));
});

test('a refusal gives durations in the usual format, and a wait in seconds or minutes', () => {
  const tooLong = (minutes) => refusalText({ reason: 'LONGER_THAN_ALLOWED', details: { minutes_max: minutes } });
  assert.match(tooLong('240'), /4 h\./);
  assert.match(tooLong('90'), /1 h 30 min/);
  const busy = (millis) => refusalText({ reason: 'BUSY', retry_after_ms: millis });
  assert.match(busy(0), /in 1 second\b/);
  assert.match(busy(90_000), /in 90 seconds/);
  assert.match(busy(90_001), /in 2 minutes/);
});

test('a refusal says from when the request is possible, with the date unless that is today', () => {
  setNow('2026-03-04T08:00:00Z');
  useZone('UTC');
  const from = (time) =>
    refusalText({ reason: 'LONGER_THAN_ALLOWED', details: { minutes_max: '90', possible_from_time: time } });
  assert.match(from('2026-03-04T16:00:00Z'), /16:00/);
  assert.doesNotMatch(from('2026-03-04T16:00:00Z'), /Mar/);
  assert.match(from('2026-03-05T16:00:00Z'), /5 Mar.*16:00/);
});

test('names are compared without case, extra spaces and invisible characters, but with accents', () => {
  for (const name of [
    'new library',
    ' New \u00a0 Library ',
    'New\tLibrary',
    'New Li\u00adbrary\u200b',
    'Ｎｅｗ Library',
  ]) {
    assert.equal(comparisonKey(name), comparisonKey('New Library'), name);
  }
  assert.notEqual(comparisonKey('Ä1'), comparisonKey('A1'));
});
