/**
 * Reloads a running page of release 0.4 or earlier when it asks for a further module, because today's modules can't
 * share its state. Each of the old module addresses imports this first.
 */

const isOutdated = !document.querySelector('script[src^="/static/"]') && document.querySelector('#app > *');

// Without a connection, the reload would show the stored page again, which would ask for the same module.
if (isOutdated && (await fetch('', { method: 'HEAD' })).ok) {
  location.reload();
  await new Promise(() => {});
}

export {};
