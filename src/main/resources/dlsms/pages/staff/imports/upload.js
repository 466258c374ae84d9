/** Sends a spreadsheet, shows the progress of its import, and finds the result again after a lost connection. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, newIdempotencyKey, Problem } from '../../shared/api/api.js';
import { trackWrite } from '../../shared/base/taps.js';
import { locale, say } from '../../shared/base/words.js';
import { reportStep } from '../../shared/ui/progress.js';
import { toBase64 } from '../common/components.js';
import { desk } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Schemas['Import']} Progress */

const fileBytesMax = 32 << 20;
const pollMillis = 1_000;

/** The number of upload attempts before a lost connection is reported. */
const attemptsMax = 3;

export const awaitNextPoll = () => new Promise((resolve) => setTimeout(resolve, pollMillis));

/** @param {File} file */
export function readTable(file) {
  if (file.size > fileBytesMax) {
    throw new Problem(413, { reason: 'REQUEST_ENTITY_TOO_LARGE' });
  }
  return toBase64(file);
}

/** The progress shown while the server is unreachable. The import may still be running. */
const offlineProgress = { step: 'OFFLINE' };

/**
 * Returns the progress of an import, or undefined if no reachable node knows it.
 * @param {string} id
 * @returns {Promise<Progress | undefined>}
 */
export const fetchProgress = (id) =>
  ask(`/v1/imports/${id}`).catch(({ status }) => (status === 0 ? offlineProgress : undefined));

/** @param {Progress | undefined} progress */
export const isRunning = (progress) => Boolean(progress && progress.step !== 'DONE' && progress.step !== 'FAILED');

/**
 * Sends a request with a spreadsheet from a dialog, without a timeout. Closing the dialog abandons the request: a
 * preview then stops, and an import continues on the server.
 * @param {string} path
 * @param {object} body
 * @param {string} [id] the idempotency key, which identifies the import
 * @returns {Promise<any>} the response, or undefined if the dialog was closed
 */
export async function upload(path, body, id = newIdempotencyKey()) {
  const controller = new AbortController();
  pollProgress(id, controller);
  try {
    return await trackWrite(() => sendWithRetries(path, JSON.stringify(body), id, controller.signal));
  } finally {
    controller.abort();
  }
}

/** @param {string} id @param {AbortController} controller */
async function pollProgress(id, controller) {
  const { dialog } = desk;
  reportStep(progressBar({}));
  for (await awaitNextPoll(); !controller.signal.aborted && desk.dialog === dialog; await awaitNextPoll()) {
    const progress = await fetchProgress(id);
    if (progress && !controller.signal.aborted) {
      reportStep(progressBar(progress));
    }
  }
  controller.abort();
}

/** @param {string} path @param {string} body @param {string} id @param {AbortSignal} signal */
async function sendWithRetries(path, body, id, signal) {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': id };
  for (let attempt = 1; !signal.aborted; attempt++) {
    const { status, answer } = await fetch(path, { method: 'POST', headers, body, signal })
      .then(async (response) => ({ status: response.status, answer: await response.json() }))
      .catch(() => ({ status: 0, answer: {} }));
    if (status === 200) {
      return answer;
    }
    const problem = new Problem(status, answer);
    if (!signal.aborted && (!problem.isOutage || attempt === attemptsMax)) {
      throw problem;
    }
    // Wait for the first attempt to end. A retry on any node then returns the sign-in codes that the first attempt
    // created, and imports the remaining rows.
    const finalProgress = await awaitImportEnd(id, signal);
    if (status === 0 && finalProgress?.error) {
      // If a long-running import fails, the server aborts the response, so read the error from the import's status
      // instead.
      throw new Problem(400, { detail: finalProgress.error });
    }
  }
  return undefined;
}

/** @param {string} id @param {AbortSignal} signal */
async function awaitImportEnd(id, signal) {
  while (!signal.aborted) {
    await awaitNextPoll();
    const progress = await fetchProgress(id);
    if (!isRunning(progress)) {
      return progress;
    }
  }
  return undefined;
}

/** @type {Record<string, import('../../shared/base/words.js').Text>} */
const stepTextKeys = {
  OFFLINE: 'staff.import-offline',
  WAITING: 'staff.import-waiting',
  READING: 'staff.import-reading',
  CHECKING: 'staff.import-checking',
  WRITING: 'staff.import-writing',
  DONE: 'staff.import-writing',
};

/** @param {Partial<Progress> | undefined} progress */
export function progressBar(progress = {}) {
  const { step = '', rows_done: rowsDone = 0, rows_total: total = 0 } = progress;
  const textValues = { done: rowsDone.toLocaleString(locale), total: total.toLocaleString(locale), count: total };
  return html`
    <label class="field import-progress">${say(stepTextKeys[step] ?? 'staff.import-sending', textValues)}
      <progress max=${total || 1} value=${total ? rowsDone : nothing}></progress></label>
    ${step === 'WRITING' ? html`<p class="small">${say('staff.import-continues')}</p>` : nothing}`;
}
