/**
 * The four states of a page's content: loading, failed, empty and loaded. A page passes its first read to `load`, and
 * renders everything that depends on the response inside `loaded`, so that it states nothing without an answer.
 */

import { html, nothing } from '../lib/lit-html.js';
import { Problem } from '../api.js';
import { say } from '../words.js';
import { againMillis, desk, glance, look, refused, show } from './desk.js';

/** @typedef {import('./desk.js').Drawn} Drawn */

/**
 * @typedef {object} Read
 * @property {() => Promise<void>} work
 * @property {import('./desk.js').Page | undefined} page
 * @property {string} branch
 * @property {number | undefined} user
 * @property {'loading' | 'failed' | 'loaded'} state
 * @property {string} [problem] why it failed
 */

/** @type {Read | undefined} */
let latest;

/** Returns the latest read, if it belongs to what is shown. */
const current = () => (latest && latest.page === desk.page && latest.branch === desk.branch
  && latest.user === desk.user?.id ? latest : undefined);

/**
 * Loads the data without which the open page has nothing to show. Use `look` to refresh data that is already shown.
 * @param {() => Promise<void>} work
 */
export function load(work) {
  latest = { work, page: desk.page, branch: desk.branch, user: desk.user?.id, state: 'loading' };
  const done = run(latest);
  show();
  return done;
}

/** Repeats the open page's read after a change, and keeps its content on the screen meanwhile. */
export function reload() {
  const read = current();
  if (read) {
    look(read.work);
  }
}

/**
 * Updates a part of the page, as after a search. If the page has failed to load, loads all of it instead.
 * @param {() => Promise<void>} work
 */
export function update(work) {
  const read = current();
  return read?.state === 'failed' ? load(read.work) : look(work);
}

/** @param {Read} read @returns {Promise<void>} */
const run = (read) => glance(async () => {
  try {
    await read.work();
    read.state = 'loaded';
  } catch (error) {
    if (!(error instanceof Problem) || error.isSignedOut) {
      refused(error);
      return;
    }
    Object.assign(read, { state: 'failed', problem: error.message });
    if (error.isPassing) {
      setTimeout(() => read === current() && run(read), againMillis);
    }
  }
});

export const isLoaded = () => current()?.state === 'loaded';

/**
 * Renders the page's content once its data has arrived, and until then says that it is loading or has failed.
 * @param {() => Drawn} view
 * @param {string} [empty] replaces the view if it is not an empty string
 * @returns {Drawn}
 */
export function loaded(view, empty = '') {
  const read = current();
  if (read?.state === 'loaded') {
    return empty ? html`<p class="lead">${empty}</p>` : view();
  }
  if (read?.state === 'failed') {
    return html`<div class="alert row not-loaded"><p class="grow" role="alert">${read.problem}</p>
      <button @click=${() => retry(read)}>${say('staff.load-again')}</button></div>`;
  }
  return read || !desk.problem ? loading() : nothing; // without a read, the branch is still being opened
}

/** @param {Read} read */
function retry(read) {
  document.getElementById('content')?.focus({ preventScroll: true }); // the button is about to disappear
  return load(read.work);
}

/**
 * Renders content that depends on the branch's seats, once their stream has delivered them.
 * @param {() => Drawn} view
 */
export const withSeats = (view) => (!desk.branch || desk.live?.isKnown ? view() : loading());

export const loading = () => html`<p class="lead loading" role="status">${say('staff.loading')}</p>`;
