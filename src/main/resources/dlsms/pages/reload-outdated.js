/**
 * Reloads a running page of release 0.4 or earlier when it imports another module, because the current modules can't
 * share its state. The stub at each old module URL imports this file first.
 */

/**
 * The minimum time between reloads. It prevents a loop if the server is slow and the service worker returns the old
 * page again.
 */
const intervalMillis = 60_000;
const key = 'dlsms.reloaded';

if (!document.querySelector('script[src^="/static/"]') && document.querySelector('#app > *')) {
  // Also reload on the next menu click, because staff may cancel the reload below to save their changes.
  addEventListener('click', (event) => {
    if (/** @type {Element} */ (event.target).closest('nav a')) {
      setTimeout(() => location.reload());
    }
  });
  if (Date.now() - Number(sessionStorage.getItem(key)) > intervalMillis) {
    sessionStorage.setItem(key, String(Date.now()));
    location.reload();
  }
  throw new Error('This page belongs to an earlier release');
}

export {};
