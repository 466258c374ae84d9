/**
 * Reloads a running page of release 0.4 or earlier when it asks for a further module, because today's modules can't
 * share its state. Each of the old module addresses imports this first.
 */

/** If the server is slow, a service worker answers the reload with the old page, which must not reload again. */
const intervalMillis = 60_000;
const key = 'dlsms.reloaded';

if (!document.querySelector('script[src^="/static/"]') && document.querySelector('#app > *')) {
  // The page may outlast this reload, for example if staff decline it to save their changes.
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
