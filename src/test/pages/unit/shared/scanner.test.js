import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ScanDetector } from '/shared/base/scanner.js';

/** Presses each group's keys at its interval, with a second between the groups. Returns the scans. */
function scansOf(...groups) {
  const detector = new ScanDetector();
  let timeStamp = 0;
  return groups.flatMap(([keys, intervalMillis, repeat]) => {
    timeStamp += 1000;
    return keys.flatMap((key) => detector.read({ key, repeat, timeStamp: (timeStamp += intervalMillis) }) ?? []);
  });
}

test('fast keys that end with Enter or Tab are a scan', () => {
  assert.deepEqual(scansOf([['Shift', ...'S2021', 'Enter'], 10], [[...'4711', 'Tab'], 30]), ['S2021', '4711']);
});

test('what a person has typed before is not part of a scan', () => {
  assert.deepEqual(scansOf([[...'pass'], 200], [[...'S2021', 'Enter'], 10]), ['S2021']);
});

test('a fast typist, a slip of the fingers and a held key are no scans', () => {
  assert.deepEqual(
    scansOf([[...'password', 'Enter'], 80], [[...'12', 'Enter'], 10], [[...'000000', 'Enter'], 30, true]),
    [],
  );
});
