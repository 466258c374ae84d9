/**
 * The service worker that caches the student pages for offline use and shows push notifications. It never caches API
 * responses.
 */

/**
 * The worker's global scope. It is untyped because the DOM types don't cover service workers.
 * @type {any}
 */
const worker = self;
const cacheName = 'dlsms-pages';
const cacheMatchOptions = { ignoreVary: true };

/** Matches the student page paths. Only these pages are cached, because the others are useless offline. */
const studentPaths = /^\/(s\/\d+)?$/;

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));

/** Serialises changes of the cache, because two tabs may show different versions. */
let cacheQueue = Promise.resolve();

worker.addEventListener('message', (/** @type {any} */ event) => {
  cacheQueue = cacheQueue.then(() => cacheVersion(event.data)).catch(() => {}); // the next visit tries again
  event.waitUntil(cacheQueue);
});

/**
 * Caches the files of the version that an open page is running. The cached HTML is replaced last, so that it never
 * refers to files that are not cached yet.
 * @param {{linked: string[], textsAddress: string}} version the files that the HTML names, and the texts in use
 */
async function cacheVersion({ linked: linkedFiles, textsAddress }) {
  const cache = await caches.open(cacheName);
  const isOfVersion = async (/** @type {Response | undefined} */ page) => {
    const text = await page?.clone().text();
    return linkedFiles.every((file) => text?.includes(file));
  };
  const files = [...new Set([...linkedFiles, textsAddress])];
  await cacheFiles(files);
  if (!(await isOfVersion(await cache.match('/', cacheMatchOptions)))) {
    const page = await fetch('/', { cache: 'force-cache' }).then(async (response) =>
      (await isOfVersion(response)) ? response : fetch('/'),
    );
    if (!(await isOfVersion(page))) {
      return; // a node with another version has answered
    }
    await cache.put('/', page);
  }
  const unusedEntries = (await cache.keys()).filter((each) => !['/', ...files].includes(new URL(each.url).pathname));
  await Promise.all(unusedEntries.map((each) => cache.delete(each, cacheMatchOptions)));
}

worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== location.origin) {
    return;
  }
  if (request.mode === 'navigate') {
    if (studentPaths.test(pathname)) {
      event.respondWith(fetchNewestPage(request));
    }
  } else if (/\.(js|css|svg|webmanifest)$/.test(pathname)) {
    event.respondWith(file(request, event.clientId));
  }
});

/**
 * Answers from the cache only for the student pages. The cache may still hold files without a version in their
 * address, which other pages must not get.
 * @param {Request} request
 * @param {string} clientId
 */
async function file(request, clientId) {
  const client = await worker.clients.get(clientId);
  const isForStudents = !client || studentPaths.test(new URL(client.url).pathname);
  return (isForStudents && (await caches.match(request, cacheMatchOptions))) || fetch(request);
}

/** After this time without a response, the stored version is used. */
const networkTimeoutMillis = 2_000;

/**
 * Returns the server's page if it arrives in time with all its files, and otherwise the stored one.
 * @param {Request} request
 */
async function fetchNewestPage(request) {
  const cachedPage = await caches.match('/', cacheMatchOptions);
  if (!cachedPage) {
    return fetch(request);
  }
  const controller = new AbortController(); // frees one of the few connections per host
  const completePage = fetch(request, { signal: controller.signal })
    .then(async (answer) => {
      await cacheFiles(await filesOf(await answer.clone().text()));
      return answer.status === 429 || answer.status >= 500 ? cachedPage : answer;
    })
    .catch(() => cachedPage);
  const chosenPage = await Promise.race([
    completePage,
    new Promise((resolve) => setTimeout(resolve, networkTimeoutMillis, cachedPage)),
  ]);
  if (chosenPage === cachedPage) {
    controller.abort();
  }
  return chosenPage;
}

/**
 * Returns the files that a page links to, and its texts in the language that the user has chosen.
 * @param {string} page
 */
async function filesOf(page) {
  const linkedFiles = page.match(/\/static\/[^"]+/g) ?? [];
  const cachedRequests = await (await caches.open(cacheName)).keys();
  const languagePrefix = cachedRequests.map((each) => each.url.match(/\/student\/([^/]+,)/)?.[1]).find(Boolean) ?? '';
  return [...new Set([...linkedFiles, ...linkedFiles.map((each) => each.replace('/student/', `$&${languagePrefix}`))])];
}

/** @param {string[]} files */
async function cacheFiles(files) {
  const cache = await caches.open(cacheName);
  await Promise.all(files.map(async (file) => (await cache.match(file, cacheMatchOptions)) ?? cache.add(file)));
}

// Notifications -------------------------------------------------------------------------------------------------------

/** Serialises notifications. A phone that comes online gets several at once, and the newest must be shown last. */
let notificationQueue = Promise.resolve();

worker.addEventListener('push', (/** @type {any} */ event) => {
  const show = () => notify(event.data.json());
  notificationQueue = notificationQueue.then(show, show);
  event.waitUntil(notificationQueue);
});

/**
 * Shows a notification, replacing any older one with the same tag. A duplicate message does not alert the user again.
 * @param {{id: string, title: string, body: string, lang: string, dir: string, tag: string, page: string}} message
 */
async function notify({ id, title, body, lang, dir, tag, page }) {
  /** @type {Notification[]} */
  const shownNotifications = await worker.registration.getNotifications();
  const isNew = shownNotifications.every(({ data }) => data.id !== id);
  // Safari ignores the tag, and would keep the older notification.
  shownNotifications.filter(({ data }) => data.tag === tag && data.id !== id).forEach((each) => each.close());
  await worker.registration.showNotification(title, { body, lang, dir, tag, renotify: isNew, data: { id, tag, page } });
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
  const studentWindow = windows.find((/** @type {any} */ each) => studentPaths.test(new URL(each.url).pathname));
  if (studentWindow) {
    await studentWindow.focus();
    await studentWindow.navigate(page.href);
  } else {
    await worker.clients.openWindow(page.href);
  }
}
