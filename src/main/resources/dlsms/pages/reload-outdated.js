/**
 * Reloads a page that was opened under release 0.4 or earlier and now tries to import a module. The current modules
 * can't share state with such a page. Each old module URL serves a stub that imports this file first.
 */

/**
 * The minimum time between reloads. It prevents a loop if the server is slow and the service worker returns the old
 * page again.
 */
const intervalMillis = 60_000;
const key = 'dlsms.reloaded';

if (!document.querySelector('script[src^="/static/"]') && document.querySelector('#app > *')) {
  // Staff with unsaved changes may cancel the reload that is started below. In that case, reload when they next click a
  // menu link.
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
