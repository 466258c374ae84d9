import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { setNow } from '../environment.js';

const timers = mock.method(globalThis, 'setInterval');
const listeners = mock.method(globalThis, 'addEventListener');

const accepted = () => Response.json({ user: { id: 2 } });
const refused = () => Response.json({ reason: 'TOKEN_EXPIRED' }, { status: 401 });

/** The current page's copies of the scripts. */
let session;
let ask;
let pageCount = 0;

const fire = (type, event) => listeners.mock.calls.findLast((call) => call.arguments[0] === type).arguments[1](event);
const hasLeft = () => location.reload.mock.callCount() > 0 && document.body.replaceChildren.mock.callCount() > 0;
const storedKeys = () => [...Object.keys(localStorage), ...Object.keys(sessionStorage)].sort();

/** Runs the periodic check at the given time, and waits for its consequences. */
async function checkAt(time) {
  setNow(`2026-03-02T${time}Z`);
  timers.mock.calls.at(-1).arguments[0]();
  await settle();
}

async function settle() {
  for (let turn = 0; turn < 4; turn++) {
    await sleep(50);
  }
}

async function openPage() {
  session = await import(`/shared/api/session.js?${++pageCount}`);
  ({ ask } = await import(`/shared/api/api.js?${pageCount}`));
  session.watchSession();
  location.reload = mock.fn();
  location.replace = mock.fn();
  document.body = { replaceChildren: mock.fn() };
}

beforeEach(async () => {
  setNow('2026-03-02T10:00Z');
  document.cookie = '';
  localStorage.clear();
  sessionStorage.clear();
  globalThis.fetch = accepted;
  await openPage();
  session.markSignedIn();
  localStorage.setItem('dlsms.kept', 'Alice');
  localStorage.setItem('dlsms.added-later', 'Alice');
  sessionStorage.setItem('dlsms.chosen-time', 'Alice');
  localStorage.setItem('dlsms.area.Main', 'Hall');
});

test("signing out replaces the page, and keeps only the device's settings", async () => {
  await session.signOut();
  assert.ok(hasLeft());
  assert.deepEqual(storedKeys(), ['dlsms.area.Main']);
});

test('signing out of a session that has already ended still signs out at the university', async () => {
  localStorage.setItem('dlsms.from-university', 'yes');
  globalThis.fetch = refused;
  await session.signOut();
  await settle();
  assert.deepEqual(location.replace.mock.calls[0].arguments, ['/sign-out?to=%2F']);
  assert.equal(location.reload.mock.callCount(), 0);
});

test('a page that nobody touches notices a sign-out elsewhere, and the next document says why', async () => {
  await checkAt('10:01');
  assert.ok(!hasLeft());
  globalThis.fetch = refused;
  await checkAt('10:02');
  assert.ok(hasLeft());
  await openPage();
  assert.match(session.handleSignInRedirect(), /session has expired/);
  assert.deepEqual(storedKeys(), ['dlsms.area.Main']);
});

test('an idle session ends although the server does not answer', async () => {
  document.cookie = 'dlsms_idle=30';
  session.markSignedIn();
  globalThis.fetch = () => Response.json({}, { status: 502 });
  await checkAt('10:29');
  assert.ok(!hasLeft());
  await checkAt('10:33');
  assert.ok(hasLeft());
});

test('after a university session has ended elsewhere, the next sign-in asks for the password', () => {
  localStorage.setItem('dlsms.from-university', 'yes');
  session.endSession('TOKEN_EXPIRED');
  assert.match(document.cookie, /^dlsms_left=yes; Path=\/sign-in;/);
});

test('a response that arrives after the end is not delivered', async () => {
  let respond;
  globalThis.fetch = () => new Promise((resolve) => (respond = resolve));
  const download = ask('/v1/users/me/personalData');
  session.endSession();
  respond(accepted());
  await assert.rejects(download, (error) => error.isSignedOut);
});

test('a refusal while a new password replaces the session ends nothing', async () => {
  let respond;
  globalThis.fetch = (path) => (path === '/v1/sessions' ? new Promise((resolve) => (respond = resolve)) : refused());
  const signIn = ask('/v1/sessions', { verb: 'POST', body: {} });
  await assert.rejects(ask('/v1/users/me/overview'));
  await settle();
  globalThis.fetch = accepted;
  respond(accepted());
  await signIn;
  await settle();
  assert.ok(!hasLeft());
});

test('a page that starts with an ended session clears the storage, but keeps its link and a scan', async () => {
  await openPage();
  sessionStorage.setItem('dlsms.arriving', 'ticket');
  globalThis.fetch = refused;
  await assert.rejects(ask('/v1/users/me/overview'));
  await settle();
  assert.ok(!hasLeft());
  assert.deepEqual(storedKeys(), ['dlsms.area.Main', 'dlsms.arriving']);
});

for (const type of ['storage', 'pageshow']) {
  test(`on ${type}, a page leaves if another tab has ended its session`, () => {
    fire(type);
    assert.ok(!hasLeft());
    localStorage.removeItem('dlsms.signed-in');
    fire(type);
    assert.ok(hasLeft());
    assert.deepEqual(Object.keys(sessionStorage), []);
  });
}

test("a sign-in discards the previous user's data and pages, which leave the new session alone", async () => {
  const otherTab = await import('/shared/api/session.js?other');
  await otherTab.signInWith('/v1/sessions', { student_id: 'S2' }, (work) => work(), mock.fn());
  fire('storage');
  assert.ok(hasLeft());
  assert.deepEqual(storedKeys(), ['dlsms.area.Main', 'dlsms.signed-in']);
});

test('unsaved changes cannot keep a page whose session has ended', () => {
  const event = { stopImmediatePropagation: mock.fn() };
  fire('beforeunload', event);
  assert.equal(event.stopImmediatePropagation.mock.callCount(), 0);
  session.endSession();
  fire('beforeunload', event);
  assert.equal(event.stopImmediatePropagation.mock.callCount(), 1);
});
