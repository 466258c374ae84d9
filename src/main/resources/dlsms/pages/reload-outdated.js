/**
 * Reloads a page of release 0.4 or earlier. A node serves this script at every address of those releases' modules, so
 * it runs when a stored page starts, and when an open page needs another module.
 */

export {}; // a module, so that it can't reload another site that includes it as a script by mistake

/**
 * The minimum time between reloads. It prevents a loop if the server is slow and the service worker returns the old
 * page again.
 */
const intervalMillis = 60_000;
const key = 'dlsms.reloaded';

function reload() {
  sessionStorage.setItem(key, String(Date.now()));
  location.reload();
}

// Staff with unsaved changes may cancel the reload that is started below. In that case, reload when they next click a
// menu link.
addEventListener('click', (event) => {
  if (/** @type {Element} */ (event.target).closest('nav a')) {
    setTimeout(reload);
  }
});

const waitMillis = Number(sessionStorage.getItem(key)) + intervalMillis - Date.now();
if (waitMillis > 0) {
  setTimeout(reload, waitMillis);
} else {
  reload();
}

// The page that imported this script must not go on as if it had got its module.
throw new Error('This page belongs to an earlier release');
