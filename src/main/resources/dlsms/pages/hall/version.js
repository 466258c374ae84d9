/** Reloads an unattended page when the nodes serve a new version of it. */

let loadedETag = fetchETag().catch(() => '');

/**
 * Returns the page's ETag. The HTML contains the versions of the files that it loads, so the ETag changes whenever one
 * of those files does.
 */
async function fetchETag() {
  const answer = await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' });
  return answer.ok ? answer.headers.get('ETag') : '';
}

/** Whether a node is reachable. If not, reloading would leave the screen on an error page. */
export const isServerReachable = () =>
  fetch(location.pathname, { method: 'HEAD' }).then(
    (answer) => answer.ok,
    () => false,
  );

/**
 * Reloads the page if its files have changed. Call this after a reconnect, because upgrading a node always drops its
 * connections.
 */
export async function reloadIfChanged() {
  const [oldETag, currentETag] = [await loadedETag, await fetchETag().catch(() => '')];
  loadedETag = Promise.resolve(oldETag || currentETag);
  if (oldETag && currentETag && oldETag !== currentETag) {
    location.reload(); // safe, because a node has just responded
  }
}
