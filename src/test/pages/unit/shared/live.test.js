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
