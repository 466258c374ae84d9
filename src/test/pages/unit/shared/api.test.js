import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, test } from 'node:test';
import { ask } from '/shared/api/api.js';

/** The remaining responses, as status, body and headers. A status of 0 drops the connection. */
let responses = [];
let requests = [];

const server = createServer(async (request, response) => {
  const [status, body, headers] = responses.shift();
  requests.push(request.headers);
  await once(request.resume(), 'end');
  if (status) {
    response.writeHead(status, { connection: 'close', ...headers }).end(JSON.stringify(body));
  } else {
    response.destroy();
  }
}).listen(0, '127.0.0.1');
await once(server, 'listening');
after(() => server.close());

const send = fetch;
globalThis.fetch = (path, how) => send(`http://127.0.0.1:${server.address().port}${path}`, how);

function respond(...all) {
  responses = all;
  requests = [];
}

const distinctKeys = () => new Set(requests.map((headers) => headers['idempotency-key'])).size;
const write = (more) => ask('/v1/reservations', { verb: 'POST', body: { seat_id: 1 }, ...more });
const noLeader = [503, { reason: 'NO_LEADER' }];
const created = [200, { id: 7 }];

test('a write without a response is repeated with the same key', async () => {
  respond([0], noLeader, created);
  assert.deepEqual(await write(), { id: 7 });
  assert.equal(distinctKeys(), 1);
});

test('a read that timed out on the node is repeated, and does not ask the user to check an outcome', async () => {
  const timedOut = [504, { reason: 'OUTCOME_UNKNOWN' }];
  respond(timedOut, timedOut, timedOut);
  await assert.rejects(ask('/v1/seats'), (error) => error.isOutage && /right now/.test(error.message));
  respond(timedOut);
  await assert.rejects(write(), /confirm that this worked/);
});

test('separate writes have separate keys', async () => {
  respond(created, created);
  await write();
  await write();
  assert.equal(distinctKeys(), 2);
});

test('a write fails after three attempts', async () => {
  respond(noLeader, noLeader, noLeader, created);
  await assert.rejects(write(), { status: 503, isOutage: true });
  assert.equal(requests.length, 3);
});

test('a refusal is not repeated, and only a bad token ends the session', async () => {
  respond([401, { reason: 'CREDENTIALS_WRONG' }], [401, { reason: 'TOKEN_EXPIRED' }]);
  await assert.rejects(write(), { reason: 'CREDENTIALS_WRONG', isSignedOut: false });
  await assert.rejects(write(), { reason: 'TOKEN_EXPIRED', isSignedOut: true });
});

test('a persistent write gets a new key after a draw has refused it', async () => {
  respond([409, { reason: 'DRAW_UNDER_WAY' }], created);
  assert.deepEqual(await write({ isPersistent: true }), { id: 7 });
  assert.equal(distinctKeys(), 2);
});

test('repeating a persistent write with an unknown outcome reuses its key', async () => {
  respond([503, { reason: 'NO_LEADER', retry_after_ms: 60_000 }], created);
  await assert.rejects(write({ isPersistent: true }), { status: 503 });
  await write({ isPersistent: true });
  assert.deepEqual([requests.length, distinctKeys()], [2, 1]);
});

test('a local read asks for the highest index that the tab has seen', async () => {
  respond([200, {}, { 'x-dlsms-index': '42' }], [200, {}, { 'x-dlsms-index': '40' }], [200, {}]);
  await write();
  await ask('/v1/library');
  await ask('/v1/library', { isLocal: true });
  assert.deepEqual([requests[2]['x-dlsms-consistency'], requests[2]['x-dlsms-min-index']], ['stale', '42']);
});

test('places get their names in the language of the page', async () => {
  respond([200, { branches: [{ name: 'Gasse', names: { en: 'Lane' }, areas: [{ name: 'Saal' }] }] }]);
  const {
    branches: [branch],
  } = await ask('/v1/branches');
  assert.deepEqual([branch.name, branch.usual_name, branch.areas[0].name], ['Lane', 'Gasse', 'Saal']);
});

test('a read that timed out gets more time when it is tried again', async (context) => {
  // A slow call of an earlier test gives all reads more time for a minute.
  context.mock.timers.enable({ apis: ['setTimeout', 'Date'], now: Date.now() + 61_000 });
  context.mock.method(
    globalThis,
    'fetch',
    (path, { signal }) =>
      new Promise((resolve, reject) => {
        setTimeout(() => resolve(Response.json({ id: 7 })), 8_000);
        signal.addEventListener('abort', reject);
      }),
  );

  const first = ask('/v1/seats/7');
  context.mock.timers.tick(6_000);
  await assert.rejects(first);
  const second = ask('/v1/seats/7');
  context.mock.timers.tick(8_000);

  assert.deepEqual(await second, { id: 7 });
});
