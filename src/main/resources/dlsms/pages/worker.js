/**
 * The service worker that keeps the student's pages for use without a network, and shows notifications. It never keeps
 * answers of the library.
 */

/** @type {any} the types for pages don't include service workers */
const worker = self;
const cache = 'dlsms-pages';

/** Only these pages are kept: the others are of no use without the library. */
const students = /^\/(s\/\d+)?$/;

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));

// On the first visit the pages are loaded before this worker runs, so they send it the list of their files.
worker.addEventListener('message', (/** @type {any} */ event) =>
  event.waitUntil(caches.open(cache).then((kept) => kept.addAll(event.data))));

worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const { origin, pathname } = new URL(event.request.url);
  const isPage = event.request.mode === 'navigate';
  const isOurs = isPage ? students.test(pathname) : /\.(js|css|svg|webmanifest)$/.test(pathname);
  if (event.request.method === 'GET' && origin === location.origin && isOurs) {
    event.respondWith(newest(event.request, isPage ? '/' : pathname));
  }
});

/** After this time without an answer, the kept file is used. */
const patienceMillis = 2_000;

/** All files of a page must come from the same source: until this time, the kept ones are used. */
let slowUntil = 0;
const slowMillis = 10_000;

/** @param {Request} request @param {string} name */
async function newest(request, name) {
  const kept = await caches.match(name);
  if (kept && slowUntil > Date.now()) {
    return kept;
  }
  const stop = new AbortController(); // frees the connection: a browser allows few to one host
  const timer = setTimeout(() => {
    if (kept) {
      slowUntil = Date.now() + slowMillis;
      stop.abort();
    }
  }, patienceMillis);
  try {
    const answer = await fetch(request, { signal: stop.signal });
    if (answer.ok) {
      const copy = answer.clone();
      caches.open(cache).then((all) => all.put(name, copy));
    }
    return answer;
  } catch {
    return kept ?? Response.error();
  } finally {
    clearTimeout(timer);
  }
}

// Notifications -------------------------------------------------------------------------------------------------------

/** A phone that comes online gets several messages at once. They are shown in turn, so that the newest one stays. */
let showing = Promise.resolve();

worker.addEventListener('push', (/** @type {any} */ event) => {
  const show = () => notify(event.data.json());
  showing = showing.then(show, show);
  event.waitUntil(showing);
});

/**
 * Shows a notification in place of an older one about the same thing. A message may arrive twice, which must not
 * disturb anybody.
 *
 * @param {{id: string, title: string, body: string, lang: string, tag: string, page: string}} message
 */
async function notify({ id, title, body, lang, tag, page }) {
  const shown = await worker.registration.getNotifications({ tag });
  const isNew = shown.every((/** @type {Notification} */ each) => each.data.id !== id);
  await worker.registration.showNotification(title, { body, lang, tag, renotify: isNew, data: { id, page } });
}

worker.addEventListener('notificationclick', (/** @type {any} */ event) => {
  event.notification.close();
  event.waitUntil(open(new URL(event.notification.data.page, location.origin)));
});

/** Opens a page in the window that shows the student's pages already, or in a new one. @param {URL} page */
async function open(page) {
  const windows = await worker.clients.matchAll({ type: 'window' });
  const own = windows.find((/** @type {any} */ each) => students.test(new URL(each.url).pathname));
  if (own) {
    await own.focus();
    await own.navigate(page.href);
  } else {
    await worker.clients.openWindow(page.href);
  }
}
