/**
 * Loads the data of the staff pages. A page passes its initial request to `loadPageData`, and renders everything that
 * depends on the response inside `withPageData`.
 */

import { nothing } from '../../lib/lit-html.js';
import { withProgress } from '../../shared/ui/progress.js';
import { whenLoaded, loading, Read } from '../../shared/ui/view-state.js';
import { desk, loadOptional, refreshInBackground, show } from './desk.js';
import * as feedback from './feedback.js';

export { loading };

/** @typedef {import('./desk.js').Drawn} Drawn */

/** @type {{read: Read<void>, page: import('./desk.js').Page | undefined, branch: string, user?: number} | undefined} */
let latestRead;

/**
 * Returns the state of the latest data request, provided that the request was made for the current page, branch and
 * user.
 */
const currentRead = () =>
  latestRead && latestRead.page === desk.page && latestRead.branch === desk.branch && latestRead.user === desk.user?.id
    ? latestRead.read
    : undefined;

/** @param {() => Promise<void>} request */
function run(request) {
  const read = currentRead();
  const completion = loadOptional(() => withProgress(request, () => read === currentRead()));
  show();
  return completion;
}

/**
 * Loads the data that the open page needs to render. Use `refreshInBackground` for data that is already shown.
 * @param {() => Promise<any>} work
 */
export function loadPageData(work) {
  /** @type {Read<void>} */
  const read = new Read(work, { run, isShown: () => read === currentRead() });
  latestRead = { read, page: desk.page, branch: desk.branch, user: desk.user?.id };
  return read.start();
}

/** Reloads the open page's data after a change. The old content stays visible meanwhile. */
export function reloadPageData() {
  const read = currentRead();
  if (read) {
    refreshInBackground(read.work);
  }
}

/**
 * Updates a part of the page, as after a search. If the page has failed to load, loads all of it instead.
 * @param {() => Promise<void>} work
 */
export function updatePageData(work) {
  const read = currentRead();
  return read?.problem ? loadPageData(read.work) : refreshInBackground(work);
}

/** Whether the page already shows this message in place of its content. @param {string} message */
export const hasFailedWith = (message) => !isLoaded() && currentRead()?.problem === message;

export const isLoaded = () => Boolean(currentRead()?.isLoaded);

/**
 * Renders the page's content once its data has loaded, and a loading or error message until then.
 * @param {() => Drawn} view
 * @param {string} [emptyText] replaces the view if it is not an empty string
 * @returns {Drawn}
 */
export function withPageData(view, emptyText = '') {
  const read = currentRead();
  if (read) {
    return whenLoaded(read, view, emptyText);
  }
  return feedback.problem ? nothing : loading(); // the branch is still being opened
}

/**
 * Renders content that depends on the branch's seats, once their stream has delivered them.
 * @param {() => Drawn} view
 */
export const withSeats = (view) => (!desk.branch || desk.live?.isKnown ? view() : loading());
