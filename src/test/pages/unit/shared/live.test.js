import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LiveSeats } from '/shared/api/live.js';

test('a stream that takes eight seconds to answer opens at the second attempt', (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  globalThis.EventSource = class {
    timer = setTimeout(() => this.onopen(), 8000);
    close = () => clearTimeout(this.timer);
  };
  const live = new LiveSeats('Main', () => {});

  context.mock.timers.tick(6000);
  context.mock.timers.tick(8000);

  assert.equal(live.lostAt, undefined);
});

function countSettingsChanges(...steps) {
  let count = 0;
  globalThis.EventSource = class {
    close() {}
  };
  const live = new LiveSeats(
    'Main',
    () => {},
    undefined,
    () => count++,
  );
  for (const step of steps) {
    if (step === 'pause') {
      live.pause();
    } else {
      live.applyChange(step === 'notice' ? { notices: [{}], settings_version: '0' } : { settings_version: step });
    }
  }
  return count;
}

test('settings are reloaded when their version changes, or when the stream begins late', (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  assert.equal(countSettingsChanges('5', '5', 'notice', 'pause', '5'), 0);
  assert.equal(countSettingsChanges('5', '9', '9'), 1);
  assert.equal(countSettingsChanges('5', 'pause', '3'), 1);
  assert.equal(countSettingsChanges('pause', '5'), 1);
});
