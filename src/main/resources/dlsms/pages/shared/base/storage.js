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

/**
 * The keys that outlast a session, without `dlsms.` and without anything after a further dot. Every other key counts as
 * personal, so that a new one can't be forgotten.
 */
const lastingKeys = [
  // the device's settings
  ...['language', 'zone', 'branch', 'area', 'room', 'folded', 'today', 'first-steps', 'codes-address'],
  ...['screen', 'screen-key', 'display-key', 'kiosk-language', 'kiosk-address'],
  // a scan of a check-in screen, which needs no session and is used after the sign-in
  ...['arriving', 'ticket'],
  // what can outlast a session outside this page: the university's session, push notifications, and an import, whose
  // sign-in codes need a fresh sign-in
  ...['from-university', 'notified', 'imports'],
  // an unfinished round, which has no names and is shown only to the member of staff who began it
  'round',
];

/** @param {Storage} storage */
export function discardPersonalKeys(storage) {
  for (const key of Object.keys(storage)) {
    const [prefix, name] = key.split('.');
    if (prefix === 'dlsms' && !lastingKeys.includes(name)) {
      storage.removeItem(key);
    }
  }
}
