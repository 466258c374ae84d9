/**
 * Reads a value from the browser's storage. In a frame on another site, a browser that blocks third-party cookies
 * refuses all access to it.
 * @param {'localStorage' | 'sessionStorage'} storage @param {string} key
 */
export function readStored(storage, key) {
  try {
    return globalThis[storage].getItem(key);
  } catch {
    return null;
  }
}
