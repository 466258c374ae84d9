/** Sends requests to the API as the user of this page. */

import { sentence } from './refusals.js';
import { write } from './taps.js';
import { setClock } from './times.js';
import { language } from './words.js';

/** The error of a request that was refused or not answered. Its message is a sentence for people. */
export class Problem extends Error {
  /** @param {number} status 0: no answer came @param {import('./refusals.js').Refused} body */
  constructor(status, body) {
    super(sentence(body));
    this.status = status;
    this.reason = body.reason ?? '';
    this.details = body.details ?? {};
    this.field = this.details.field ?? '';
  }

  /** Whether the session is over. A wrong password has the same HTTP status, so the reason decides. */
  get isSignedOut() {
    return this.reason.startsWith('TOKEN_');
  }

  /** Whether the same request may succeed in a moment. */
  get isPassing() {
    return this.status === 0 || this.status === 503;
  }

  /** Whether the same request may succeed with other digits of a screen, or with the same ones later. */
  get allowsAnotherCode() {
    return this.reason.startsWith('CODE_') || this.status === 429 || this.isPassing;
  }
}

const attempts = 3;

/** The time limit for the beginning of an answer: nobody waits longer than this for a page. */
const readMillisMax = 6_000;

/** The time limit for the rest of an answer: long lists arrive slowly on a slow network. */
const restMillisMax = 60_000;

/** The time limit for a write. Nodes give up after ten seconds and then answer what became of it. */
const writeMillisMax = 12_000;

/** The lowest speed at which the body of a request may be sent, in bytes per millisecond. */
const bytesOfMilli = 10;

/**
 * Sends a request, and repeats it if no answer comes. A repeated write has the same idempotency key, so the API
 * executes it only once.
 *
 * @param {string} path
 * @param {{verb?: string, body?: object, token?: string, millisMax?: number}} [what] token: the session to use; absent:
 *   the browser's own; empty: none. millisMax: the time limit until the answer begins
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
 * @param {string} path @param {RequestInit} request @param {number} millisMax the time limit until the answer begins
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
 * Gives the branches and areas in an answer their names in the reader's language. Forms find the name that the API has
 * sent in `usual_name`.
 *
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

/** Returns a key that no other request has. Browsers offer `randomUUID` only to pages served over HTTPS. */
function key() {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('-');
}
