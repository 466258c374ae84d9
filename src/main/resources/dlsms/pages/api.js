/** Sends API requests on behalf of the signed-in user. */

import { sentence } from './refusals.js';
import { write } from './taps.js';
import { setClock } from './times.js';
import { language } from './words.js';

/** A request that was refused or got no response. The message can be shown to users. */
export class Problem extends Error {
  /**
   * @param {number} status the HTTP status, or 0 if there was no response
   * @param {import('./refusals.js').Refused} body
   */
  constructor(status, body) {
    super(sentence(body));
    this.status = status;
    this.reason = body.reason ?? '';
    this.details = body.details ?? {};
    this.field = this.details.field ?? '';
  }

  /** Whether the session has ended. Checks the reason code, because a wrong password gives the same HTTP status. */
  get isSignedOut() {
    return this.reason.startsWith('TOKEN_');
  }

  /** Whether the failure is transient, so that a retry may succeed. */
  get isPassing() {
    return this.status === 0 || this.status === 503;
  }

  /** Whether a retry may succeed, either with a different presence code or with the same code later. */
  get allowsAnotherCode() {
    return this.reason.startsWith('CODE_') || this.status === 429 || this.isPassing;
  }
}

const attempts = 3;

/** The timeout for a read's response headers. Users won't wait any longer for a page. */
const readMillisMax = 6_000;

/** The timeout for the response body. Long lists take time on a slow network. */
const restMillisMax = 60_000;

/** The write timeout. It exceeds the ten seconds after which a node times out and reports the outcome. */
const writeMillisMax = 12_000;

/** The minimum upload speed that the write timeout allows for, in bytes per millisecond. */
const bytesOfMilli = 10;

/**
 * Sends a request and retries if there is no response. A retried write keeps its idempotency key, so the API executes
 * it only once.
 * @param {string} path
 * @param {{verb?: string, body?: object, token?: string, millisMax?: number}} [what] `token` is the session token: omit
 *     it to use the browser's session, or leave it empty to send no credentials. `millisMax` is the timeout for the
 *     response headers.
 * @returns {Promise<any>}
 */
export function ask(path, { verb = 'GET', body, token, millisMax = readMillisMax } = {}) {
  /** @type {Record<string, string>} */
  const headers = verb === 'GET' ? {} : { 'Content-Type': 'application/json', 'Idempotency-Key': key() };
  if (token) {
    headers.Authorization = `Bearer ${token}`;
  }
  const text = body && JSON.stringify(body);
  /** @type {RequestInit} */
  const request = { method: verb, headers, body: text };
  if (token !== undefined) {
    request.credentials = 'omit';
  }
  return verb === 'GET' ? repeat(path, request, millisMax)
    : write(() => repeat(path, request, writeMillisMax + (text?.length ?? 0) / bytesOfMilli));
}

/**
 * @param {string} path
 * @param {RequestInit} request
 * @param {number} millisMax the timeout for the response headers
 */
async function repeat(path, request, millisMax) {
  const stop = new AbortController();
  const end = Date.now() + millisMax;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const limit = (/** @type {number} */ millis) => {
    clearTimeout(timer);
    timer = setTimeout(() => stop.abort(), millis);
  };
  try {
    for (let attempt = 1; ; attempt++) {
      try {
        limit(end - Date.now());
        const response = await fetch(path, { ...request, signal: stop.signal });
        limit(restMillisMax);
        setClock(response.headers.get('Date'));
        const answer = await response.json();
        if (response.ok) {
          return useLocalNames(answer);
        }
        if (response.status !== 503 || attempt === attempts) {
          throw new Problem(response.status, answer);
        }
      } catch (error) {
        if (error instanceof Problem || attempt === attempts || stop.signal.aborted) {
          throw error instanceof Problem ? error : new Problem(0, {});
        }
      }
      await new Promise((resolve) => setTimeout(resolve, 300 * attempt));
    }
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Localises the branch and area names in a response. The original name is kept in `usual_name` for forms.
 * @param {any} answer
 */
function useLocalNames(answer) {
  for (const place of answer.branches ?? answer.areas ?? []) {
    if (place.name) {
      Object.assign(useLocalNames(place), { usual_name: place.name, name: place[`name_${language}`] || place.name });
    }
  }
  return answer;
}

/** Returns a random idempotency key. `randomUUID` is not used because it requires HTTPS. */
export function key() {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('-');
}
