/** Reloads an unattended page when the nodes serve a new version of it. */

const files = [location.pathname, ...performance.getEntriesByType('resource').map((each) => new URL(each.name).pathname)
  .filter((path) => /\.(js|css)$/.test(path))];

let loaded = tags().catch(() => '');

/** Returns the ETags of this page's files. */
async function tags() {
  const answers = await Promise.all(files.map((path) => fetch(path, { method: 'HEAD', cache: 'no-store' })));
  return answers.every((each) => each.ok) ? answers.map((each) => each.headers.get('ETag')).join() : '';
}

/** Whether a node is reachable. If not, reloading would leave the screen on an error page. */
export const isServed = () => fetch(location.pathname, { method: 'HEAD' }).then((answer) => answer.ok, () => false);

/**
 * Reloads the page if its files have changed. Call this after a reconnect, because upgrading a node always drops its
 * connections.
 */
export async function renew() {
  const [before, now] = [await loaded, await tags().catch(() => '')];
  loaded = Promise.resolve(before || now);
  if (before && now && before !== now) {
    location.reload(); // safe, because a node has just responded
  }
}
