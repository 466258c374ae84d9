/** Sends API requests on behalf of the signed-in user. */

import { readStored } from '../base/storage.js';
import { trackWrite } from '../base/taps.js';
import { setClock } from '../base/times.js';
import { localName } from '../base/words.js';
import { refusalText } from './refusals.js';

/** A request that was refused or got no response. The message can be shown to users. */
export class Problem extends Error {
  /**
   * @param {number} status the HTTP status, or 0 if there was no response
   * @param {import('./refusals.js').Refused} body
   */
  constructor(status, body) {
    super(refusalText(body));
    this.status = status;
    this.reason = body.reason ?? '';
    this.detail = body.detail ?? '';
    this.details = body.details ?? {};
    this.field = this.details.field ?? '';
  }

  /** Whether the session has ended. Checks the reason code, because a wrong password gives the same HTTP status. */
  get isSignedOut() {
    return this.reason.startsWith('TOKEN_');
  }

  /** Whether the server didn't respond or is unavailable (HTTP 503), so that a retry may succeed. */
  get isOutage() {
    return this.status === 0 || this.status === 503;
  }

  /** Whether a later retry may succeed: the server didn't respond, is unavailable, is busy, or is running a draw. */
  get isTemporary() {
    return this.isOutage || ['BUSY', 'DRAW_UNDER_WAY'].includes(this.reason);
  }

  /** Whether a retry may succeed, either with a different presence code or with the same code later. */
  get allowsAnotherCode() {
    return this.reason.startsWith('CODE_') || this.status === 429 || this.isOutage;
  }

  /**
   * Calls `callback` when the server is reachable again, so that the caller can remove the error message. Does nothing
   * if this request got a response.
   * @param {() => unknown} callback
   */
  afterOutage(callback) {
    if (this.status === 0) {
      serverRecovery ??= awaitServer().finally(() => {
        serverRecovery = undefined;
      });
      serverRecovery.then(callback);
    }
  }
}

/** @type {Promise<void> | undefined} */
let serverRecovery;

/** The interval between checks during an outage. It is long enough for the user to read the error message. */
const probeMillis = 5_000;

async function awaitServer() {
  do {
    await new Promise((resolve) => setTimeout(resolve, probeMillis));
  } while (document.hidden || !(await send('/v1/library', { credentials: 'omit' }, slowReadMillisMax)).status);
}

const attemptsMax = 3;

/**
 * How long a write with the `isPersistent` option is retried. This is long enough for a cluster under load to elect a
 * new leader.
 */
const persistentRetryMillisMax = 30_000;

const retryDelayMillisMax = 1_500;

/**
 * If a write with the `isPersistent` option fails and the user repeats the action within this time, the original
 * request is sent again.
 */
const resendWindowMillis = 120_000;

/**
 * The last write, if it had the `isPersistent` option and its outcome is unknown. If the user repeats the action, this
 * write is resent with the same idempotency key, because a new request could reserve a second seat.
 * @type {{action: string, request: RequestInit, until: number} | undefined}
 */
let unansweredWrite;

/** Storage key for the highest log index that this tab has seen. */
const indexKey = 'dlsms.index';

let seenIndex = Number(readStored('sessionStorage', indexKey));

/**
 * Whether to save the log index in session storage, so that it survives a reload. False on a kiosk, which doesn't need
 * the index and must keep no trace of its users.
 */
let shouldStoreIndex = false;

/** @param {number} index */
function setIndex(index) {
  seenIndex = index;
  if (shouldStoreIndex) {
    sessionStorage.setItem(indexKey, String(index));
  }
}

export const resetLogIndex = () => setIndex(0);

/** The timeout for a read's response headers. Users won't wait any longer for a page. */
const readMillisMax = 6_000;

/** The longer read timeout that applies for a while after a slow request, so that a retry can succeed. */
const slowReadMillisMax = 20_000;
const slowModeMillis = 60_000;
let slowModeUntil = 0;

/** The timeout for the response body. Long lists take time on a slow network. */
const bodyMillisMax = 60_000;

/** The write timeout. It exceeds the ten seconds after which a node times out and reports the outcome. */
const writeMillisMax = 12_000;

/** The minimum upload speed that the write timeout allows for, in bytes per millisecond. */
const uploadBytesPerMilliMin = 10;

/** @typedef {(error: Problem, path: string, what: NonNullable<Parameters<typeof ask>[1]>) => Promise<any>} Recovery */

/** @type {Recovery} */
let failedWriteHandler = (error) => Promise.reject(error);

/** Sets the handler for failed writes. The handler either returns a response or throws. @param {Recovery} handler */
export function onFailedWrite(handler) {
  failedWriteHandler = handler;
}

/** @type {(problem: Problem) => void} */
let signedOutHandler = () => {};

/** Sets the handler for every refusal of the browser's session. @param {typeof signedOutHandler} handler */
export function onSignedOut(handler) {
  signedOutHandler = handler;
}

/** Counts the calls of {@link abandonRequests}. */
let generation = 0;

/** Makes all pending requests fail, so that none is retried, opens a prompt or delivers its response. */
export function abandonRequests() {
  generation += 1;
  unansweredWrite = undefined;
}

/**
 * Sends a request and retries if there is no response. A retried write keeps its idempotency key, so the API executes
 * it only once. A write that fails goes to the handler of {@link onFailedWrite}.
 * @param {string} path
 * @param {object} [options]
 * @param {string} [options.verb]
 * @param {object} [options.body]
 * @param {string} [options.token] omit it to use the browser's session, or leave it empty to send no credentials
 * @param {number} [options.millisMax] the timeout for the response headers
 * @param {boolean} [options.isLocal] lets a node answer without the leader, once it has caught up with this tab
 * @param {boolean} [options.isPersistent] retries a write throughout a leader change, a short overload or a draw
 * @param {string} [options.intent] identifies a persistent write whose body can change without user input
 * @param {string} [options.key] the idempotency key of a write that the caller repeats itself
 * @returns {Promise<any>}
 */
export function ask(path, options = {}) {
  const { verb = 'GET', body, token, millisMax, isLocal, isPersistent, intent, key } = options;
  /** @type {Record<string, string>} */
  const headers =
    verb === 'GET' ? {} : { 'Content-Type': 'application/json', 'Idempotency-Key': key ?? newIdempotencyKey() };
  if (token) {
    headers.Authorization = `Bearer ${token}`;
  }
  if (isLocal) {
    shouldStoreIndex = true;
    headers['X-Dlsms-Consistency'] = 'stale';
    headers['X-Dlsms-Min-Index'] = String(seenIndex);
  }
  const text = body && JSON.stringify(body);
  /** @type {RequestInit} */
  const request = { method: verb, headers, body: text };
  if (token !== undefined) {
    request.credentials = 'omit';
  }
  const startMillis = Date.now();
  const detectSlowRequest = () => {
    if (!millisMax && Date.now() - startMillis > 0.9 * readMillisMax) {
      slowModeUntil = Date.now() + slowModeMillis;
    }
  };
  if (verb === 'GET') {
    return sendWithRetries(
      path,
      request,
      millisMax ?? (startMillis < slowModeUntil ? slowReadMillisMax : readMillisMax),
    ).finally(detectSlowRequest);
  }
  const action = path + (intent ?? text);
  const requestToSend =
    unansweredWrite?.action === action && Date.now() < unansweredWrite.until ? unansweredWrite.request : request;
  unansweredWrite = undefined;
  return trackWrite(() =>
    sendWithRetries(path, requestToSend, writeMillisMax + (text?.length ?? 0) / uploadBytesPerMilliMin, isPersistent)
      .finally(detectSlowRequest)
      .catch((error) => {
        if (isPersistent && error.isTemporary) {
          unansweredWrite = { action, request: requestToSend, until: Date.now() + resendWindowMillis };
        }
        throw error;
      }),
  ).catch((error) => failedWriteHandler(error, path, options));
}

/**
 * @param {string} path
 * @param {RequestInit} request
 * @param {number} millisMax the timeout for the response headers
 */
async function sendWithRetries(path, request, millisMax, isPersistent = false) {
  const deadlineMillis = Date.now() + (isPersistent ? persistentRetryMillisMax : millisMax);
  const ownGeneration = generation;
  const failIfAbandoned = () => {
    if (generation !== ownGeneration) {
      throw new Problem(401, { reason: 'TOKEN_REQUIRED' });
    }
  };
  for (let attempt = 1; ; attempt++) {
    const { status, answer } = await send(path, request, Math.min(millisMax, deadlineMillis - Date.now()));
    failIfAbandoned();
    if (status >= 200 && status < 300) {
      return useLocalNames(answer);
    }
    // An unknown outcome makes no sense for a read, so report the node's timeout as temporary unavailability.
    const isSlowRead = request.method === 'GET' && answer.reason === 'OUTCOME_UNKNOWN';
    const problem = isSlowRead ? new Problem(503, { reason: 'NOT_LEADER' }) : new Problem(status, answer);
    if (problem.isSignedOut && request.credentials !== 'omit') {
      signedOutHandler(problem);
    }
    if (problem.reason === 'DRAW_UNDER_WAY') {
      // reusing the idempotency key would replay this refusal
      request.headers = { ...request.headers, 'Idempotency-Key': newIdempotencyKey() };
    }
    const shouldKeepRetrying = isPersistent && navigator.onLine && problem.isTemporary;
    const backoff = Math.min(300 * attempt, retryDelayMillisMax);
    const pauseMillis = shouldKeepRetrying
      ? Math.max(backoff * (0.5 + Math.random()), answer.retry_after_ms ?? 0)
      : backoff;
    if (
      !(shouldKeepRetrying || (problem.isOutage && attempt < attemptsMax))
      || Date.now() + pauseMillis >= deadlineMillis
    ) {
      throw problem;
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMillis));
    failIfAbandoned();
  }
}

/**
 * Sends a request once. The status is 0 if there is no complete response.
 * @param {string} path @param {RequestInit} request @param {number} millisMax
 * @returns {Promise<{status: number, answer: any}>}
 */
async function send(path, request, millisMax) {
  const controller = new AbortController();
  let timer = setTimeout(() => controller.abort(), millisMax);
  try {
    const response = await fetch(path, { ...request, signal: controller.signal });
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), bodyMillisMax);
    setClock(response.headers.get('Date'));
    setIndex(Math.max(seenIndex, Number(response.headers.get('X-Dlsms-Index'))));
    return { status: response.status, answer: await response.json() };
  } catch {
    return { status: 0, answer: {} };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Localises the branch and area names in a response. The original name is kept in `usual_name` for forms.
 * @param {any} answer
 */
function useLocalNames(answer) {
  const { branches, areas } = answer.place?.branches ? answer.place : answer;
  for (const place of [branches, areas, answer.own_areas].flatMap((all) => all ?? [])) {
    if (place.name) {
      Object.assign(useLocalNames(place), { usual_name: place.name, name: localName(place.names) || place.name });
    }
  }
  return answer;
}

/** Returns a random idempotency key. `randomUUID` is not used because it requires HTTPS. */
export function newIdempotencyKey() {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('-');
}

/**
 * Returns all booking rules that staff have set, including rules that apply only on certain weekdays.
 * @returns {Promise<import('dlsms/api').components['schemas']['BookingRules'][]>}
 */
export async function fetchAllRules() {
  const { booking_rules: regularRules = [], weekday_rules: weekdayRules = [] } = await ask('/v1/bookingRules');
  return [...regularRules, ...weekdayRules];
}
