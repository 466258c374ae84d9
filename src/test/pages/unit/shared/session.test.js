import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { markSignedIn, markSignedOut, watchActivity } from '/shared/api/session.js';
import { setNow } from '../environment.js';

const timers = mock.method(globalThis, 'setInterval');
const listeners = mock.method(globalThis, 'addEventListener');
watchActivity();
const onStorage = listeners.mock.calls.find((call) => call.arguments[0] === 'storage').arguments[1];
const check = timers.mock.calls[0].arguments[0];

/** Runs the periodic check at the given time, and returns whether it reloads the page. */
function reloadsAt(time) {
  setNow(`2026-03-02T${time}Z`);
  location.reload = mock.fn();
  check();
  return location.reload.mock.callCount() > 0;
}

beforeEach(() => {
  setNow('2026-03-02T10:00Z');
  document.cookie = 'dlsms_idle=30';
  markSignedIn();
  assert.equal(reloadsAt('10:29'), false);
});

test('a page reloads after its session has timed out', () => {
  assert.equal(reloadsAt('10:33'), true);
});

test('a page reloads as soon as another tab ends the session', () => {
  onStorage({ key: 'dlsms.active', newValue: null });
  assert.equal(location.reload.mock.callCount(), 1);
});

test('a page ignores other changes that another tab makes', () => {
  onStorage({ key: 'dlsms.active', newValue: String(Date.now()) });
  onStorage({ key: 'dlsms.from-university', newValue: null });
  assert.equal(location.reload.mock.callCount(), 0);
});

test('a page that has signed out does not reload', () => {
  markSignedOut();
  assert.equal(reloadsAt('10:33'), false);
});
