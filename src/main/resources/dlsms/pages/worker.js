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
const anyVariant = { ignoreVary: true };

/** Matches the student page paths. Only these pages are cached, because the others are useless offline. */
const students = /^\/(s\/\d+)?$/;

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));

/** Serialises changes of the cache, because two tabs may show different versions. */
let keeping = Promise.resolve();

worker.addEventListener('message', (/** @type {any} */ event) => {
  keeping = keeping.then(() => keep(event.data)).catch(() => {}); // the next visit tries again
  event.waitUntil(keeping);
});

/**
 * Stores the version that a page has loaded. The stored HTML is replaced last, so that its files are always complete.
 * @param {{linked: string[], textsAddress: string}} version the files that the HTML names, and the texts in use
 */
async function keep({ linked, textsAddress }) {
  const kept = await caches.open(cache);
  const isOfVersion = async (/** @type {Response | undefined} */ page) => {
    const text = await page?.clone().text();
    return linked.every((file) => text?.includes(file));
  };
  const files = [...new Set([...linked, textsAddress])];
  await store(files);
  if (!(await isOfVersion(await kept.match('/', anyVariant)))) {
    const page = await fetch('/', { cache: 'force-cache' }).then(async (known) =>
      (await isOfVersion(known)) ? known : fetch('/'),
    );
    if (!(await isOfVersion(page))) {
      return; // a node with another version has answered
    }
    await kept.put('/', page);
  }
  const unused = (await kept.keys()).filter((each) => !['/', ...files].includes(new URL(each.url).pathname));
  await Promise.all(unused.map((each) => kept.delete(each, anyVariant)));
}

worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== location.origin) {
    return;
  }
  if (request.mode === 'navigate') {
    if (students.test(pathname)) {
      event.respondWith(newestPage(request));
    }
  } else if (/\.(js|css|svg|webmanifest)$/.test(pathname)) {
    event.respondWith(file(request, event.clientId));
  }
});

/**
 * Answers from the cache only for the student pages. The cache may still hold unversioned files of release 0.4, which
 * other pages must not get.
 * @param {Request} request
 * @param {string} clientId
 */
async function file(request, clientId) {
  const client = await worker.clients.get(clientId);
  const isForStudents = !client || students.test(new URL(client.url).pathname);
  return (isForStudents && (await caches.match(request, anyVariant))) || fetch(request);
}

/** After this time without a response, the stored version is used. */
const patienceMillis = 2_000;

/**
 * Returns the server's page if it arrives in time with all its files, and otherwise the stored one.
 * @param {Request} request
 */
async function newestPage(request) {
  const kept = await caches.match('/', anyVariant);
  if (!kept) {
    return fetch(request);
  }
  const stop = new AbortController(); // frees one of the few connections per host
  const whole = fetch(request, { signal: stop.signal })
    .then(async (answer) => {
      await store(await filesOf(await answer.clone().text()));
      return answer.status === 429 || answer.status >= 500 ? kept : answer;
    })
    .catch(() => kept);
  const chosen = await Promise.race([whole, new Promise((resolve) => setTimeout(resolve, patienceMillis, kept))]);
  if (chosen === kept) {
    stop.abort();
  }
  return chosen;
}

/**
 * Returns the files that a page links to, and its texts in the language that the user has chosen.
 * @param {string} page
 */
async function filesOf(page) {
  const linked = page.match(/\/static\/[^"]+/g) ?? [];
  const stored = await (await caches.open(cache)).keys();
  const chosen = stored.map((each) => each.url.match(/\/student\/([^/]+,)/)?.[1]).find(Boolean) ?? '';
  return [...new Set([...linked, ...linked.map((each) => each.replace('/student/', `$&${chosen}`))])];
}

/** @param {string[]} files */
async function store(files) {
  const kept = await caches.open(cache);
  await Promise.all(files.map(async (file) => (await kept.match(file, anyVariant)) ?? kept.add(file)));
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
