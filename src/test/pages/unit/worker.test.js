import assert from 'node:assert/strict';
import { test } from 'node:test';

test('a notification closes the older one about the same subject, in a browser that ignores tags', async () => {
  const listeners = {};
  const shown = new Set();
  globalThis.self = {
    addEventListener: (type, listener) => Object.assign(listeners, { [type]: listener }),
    registration: {
      getNotifications: async () => [...shown],
      showNotification: async (title, { data }) => {
        const notification = { title, data, close: () => shown.delete(notification) };
        shown.add(notification);
      },
    },
  };
  await import('/worker.js');
  const push = (title, tag) =>
    new Promise((waitUntil) => listeners.push({ data: { json: () => ({ id: title, title, tag }) }, waitUntil }));

  await push('Check in soon', 'reservation-1');
  await push('Locker offered', 'loan-1');
  await push('Cancelled', 'reservation-1');

  assert.deepEqual(
    [...shown].map(({ title }) => title),
    ['Locker offered', 'Cancelled'],
  );
});
