/**
 * The four states of a view: loading, failed, empty and loaded. A view renders everything that depends on a response
 * inside `whenLoaded`, so that it shows nothing misleading before the response arrives.
 * `staff/common/view-state.js` and `student/state/reads.js` decide when a read starts.
 */

import { html } from '../../lib/lit-html.js';
import { Problem } from '../api/api.js';
import { say } from '../base/words.js';

/**
 * The callbacks that a page provides to a `Read`.
 * @typedef {object} Host
 * @property {(request: () => Promise<void>) => Promise<void>} run runs the request, and renders the page
 * @property {() => boolean} isShown whether the read is still needed, so that a transient failure is retried
 */

const retryMillis = 3_000;

/** @template T */
export class Read {
  /** @param {() => Promise<T>} work @param {Host} host */
  constructor(work, host) {
    this.work = work;
    this.host = host;
    this.isLoaded = false;
    /** @type {T | undefined} the latest response, which stays while a later request runs or fails */
    this.value = undefined;
    /** Why the latest request failed, or an empty string. */
    this.problem = '';
    this.requests = 0;
  }

  /** Sends the request. Responses to earlier requests are ignored from now on. @returns {Promise<void>} */
  start() {
    const request = ++this.requests;
    const isLatest = () => request === this.requests;
    return this.host.run(async () => {
      try {
        const value = await this.work();
        if (isLatest()) {
          Object.assign(this, { value, isLoaded: true, problem: '' });
        }
      } catch (error) {
        if (!(error instanceof Problem)) {
          throw error;
        }
        if (isLatest()) {
          this.problem = error.message;
          setTimeout(() => error.isOutage && isLatest() && this.host.isShown() && this.start(), retryMillis);
        }
      }
    });
  }
}

/**
 * Renders a view once its data has arrived, and until then says that it is loading or has failed.
 * @template T, View
 * @param {Read<T>} read
 * @param {(value: T) => View} view
 * @param {string} [emptyText] replaces the view if it is not an empty string
 */
export function whenLoaded(read, view, emptyText = '') {
  if (read.isLoaded) {
    return emptyText ? html`<p class="lead">${emptyText}</p>` : view(/** @type {T} */ (read.value));
  }
  return read.problem ? failureView(read) : loading();
}

export const loading = () => html`<p class="lead loading" role="status">${say('loading')}</p>`;

/** @param {Read<any>} read */
export function failureView(read, text = read.problem) {
  const retry = () => {
    document.getElementById('content')?.focus({ preventScroll: true }); // the button is about to disappear
    read.problem = '';
    read.start();
  };
  return html`<div class="alert row not-loaded"><p class="grow" role="alert">${text}</p>
    <button type="button" @click=${retry}>${say('here.again')}</button></div>`;
}
