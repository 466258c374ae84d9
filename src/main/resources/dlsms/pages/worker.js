/**
 * The service worker that caches the student pages for offline use and shows push notifications. It never caches API
 * responses.
 */

/**
 * The worker's global scope. It is untyped because the DOM types don't cover service workers.
 * @type {any}
 */
const worker = self;
const cache = 'dlsms-pages';

/** Matches the student page paths. Only these pages are cached, because the others are useless offline. */
const students = /^\/(s\/\d+)?$/;

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));

// On the first visit the page loads before this worker runs, so it sends the worker a list of files to cache.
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

/** After this time without a response, the cached file is used. */
const patienceMillis = 2_000;

/** After a timeout or an overload, cached files are served until this time, so that old and new files don't mix. */
let slowUntil = 0;
const slowMillis = 10_000;

/** @param {Request} request @param {string} name */
async function newest(request, name) {
  const kept = await caches.match(name);
  if (kept && slowUntil > Date.now()) {
    return kept;
  }
  const stop = new AbortController(); // frees one of the few connections per host
  const timer = setTimeout(() => {
    if (kept) {
      slowUntil = Date.now() + slowMillis;
      stop.abort();
    }
  }, patienceMillis);
  try {
    const answer = await fetch(request, { signal: stop.signal });
    if (kept && (answer.status === 429 || answer.status >= 500)) {
      slowUntil = Date.now() + slowMillis;
      return kept;
    }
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

/** Serialises notifications. A phone that comes online gets several at once, and the newest must be shown last. */
let showing = Promise.resolve();

worker.addEventListener('push', (/** @type {any} */ event) => {
  const show = () => notify(event.data.json());
  showing = showing.then(show, show);
  event.waitUntil(showing);
});

/**
 * Shows a notification, replacing any older one with the same tag. A duplicate message does not alert the user again.
 * @param {{id: string, title: string, body: string, lang: string, dir: string, tag: string, page: string}} message
 */
async function notify({ id, title, body, lang, dir, tag, page }) {
  const shown = await worker.registration.getNotifications({ tag });
  const isNew = shown.every((/** @type {Notification} */ each) => each.data.id !== id);
  await worker.registration.showNotification(title, { body, lang, dir, tag, renotify: isNew, data: { id, page } });
}

worker.addEventListener('notificationclick', (/** @type {any} */ event) => {
  event.notification.close();
  event.waitUntil(open(new URL(event.notification.data.page, location.origin)));
});

/**
 * Opens a page in an existing student-page window, or else in a new window.
 * @param {URL} page
 */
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
