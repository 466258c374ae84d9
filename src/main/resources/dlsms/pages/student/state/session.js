/** The store of who is signed in, and of how far the page has started. */

/** @typedef {import('./types.js').Schemas['User']} User */

/** @type {User | undefined} */
export let user;
/** Whether it is known if somebody is signed in. */
export let isKnown = false;
/** Whether the first request has gone unanswered for a while. */
export let isSlow = false;
/** Whether the initial view has finished loading. Non-essential requests wait until then. */
export let isSettled = false;

/** @param {User | undefined} signedInUser */
export function setUser(signedInUser) {
  user = signedInUser;
}

export function markKnown() {
  isKnown = true;
}

/** @param {boolean} isWaiting */
export function setSlow(isWaiting) {
  isSlow = isWaiting;
}

export function markSettled() {
  isSettled = true;
}
