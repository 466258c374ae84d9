/**
 * Remembers the user's latest imports in this browser, so that their results and sign-in codes are still available
 * after a reload.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { askLong, longRead } from '../../shared/api/long-read.js';
import { sayCount, locale, say } from '../../shared/base/words.js';
import { attempt, desk, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { isRunning, awaitNextPoll, progressBar, fetchProgress } from './upload.js';

/** @typedef {import('../common/desk.js').Schemas['NewAccount']} NewAccount */
/** @typedef {{added?: number, changed?: number, unchanged?: number, skipped_count?: number}} Counts */

/**
 * @typedef {object} Recent
 * @property {string} id
 * @property {string} name the file's name
 * @property {number} time
 * @property {import('./mapping.js').Mapping} [mapping] is needed again for the file of skipped rows
 * @property {Counts} [counts] set once the import is known to be done
 * @property {import('./upload.js').Progress} [progress] not stored
 */

const storedImportsMax = 3;

/** @param {string} kind */
const storageKey = (kind) => `dlsms.imports.${desk.user?.id}.${kind}`;

/** @param {string} kind @returns {Recent[]} */
const load = (kind) => JSON.parse(localStorage.getItem(storageKey(kind)) ?? '[]');

/** @param {string} kind @param {Recent[]} imports */
const store = (kind, imports) =>
  localStorage.setItem(storageKey(kind), JSON.stringify(imports.slice(0, storedImportsMax)));

/** @param {string} kind @param {string} id @param {string} name @param {Recent['mapping']} mapping */
export function recordImportStart(kind, id, name, mapping) {
  store(kind, [{ id, name, mapping, time: Date.now() }, ...load(kind).filter((each) => each.id !== id)]);
}

/** @param {string} kind @param {string} id @param {Counts} counts */
export function recordImportEnd(kind, id, { added, changed, unchanged, skipped_count: skippedCount }) {
  const counts = { added, changed, unchanged, skipped_count: skippedCount };
  store(
    kind,
    load(kind).map((each) => (each.id === id ? { ...each, counts } : each)),
  );
}

/** @param {string} kind */
export const mappingOfSkippedRows = (kind) => load(kind).find((each) => each.mapping)?.mapping;

/** @param {string} kind */
export const lastFinishedImport = (kind) => load(kind).find((each) => each.counts);

/** @param {Counts} counts */
export const importSummary = ({ added = 0, changed = 0, unchanged = 0, skipped_count: skippedCount = 0 }) =>
  say('staff.import-sum', { added, changed, unchanged })
  + (skippedCount ? ` · ${sayCount('transfer.skipped', skippedCount)}` : '');

/**
 * Fetches an import's codes. Only writes prompt for a new sign-in by themselves, so this read does it explicitly.
 * @param {string} id
 */
function askForCodes(id) {
  const path = `/v1/imports/${id}/codes`;
  return askLong(path).catch(async (error) => {
    if (error.reason !== 'SIGN_IN_AGAIN') {
      throw error;
    }
    return (await import('../../shared/ui/credentials.js')).retryWithCredentials(error, path, longRead);
  });
}

/**
 * Returns the view of the latest imports for the open dialog, and polls those that are still running.
 * @param {string} kind
 * @param {(accounts: NewAccount[]) => void} showCodes
 */
export function recentImports(kind, showCodes) {
  const imports = load(kind);
  const unpolledImports = new Set(imports.filter((each) => !each.counts));
  unpolledImports.forEach((each) => pollProgress(kind, each, () => unpolledImports.delete(each)));
  const fetchCodes = (/** @type {Recent} */ { id }) =>
    attempt(async () => {
      const { new_accounts: accounts } = await askForCodes(id);
      if (accounts.length) {
        showCodes(accounts);
      } else {
        feedback.showProblem(say('staff.import-no-codes'));
      }
    });
  const result = (/** @type {Recent} */ each) => html`
    <div class="row"><span class="grow">${
      each.counts ? importSummary(each.counts) : say('staff.import-unfinished')
    }</span>
      ${
        kind === 'users' && each.counts?.added !== 0
          ? html`
        <button type="button" @click=${() => fetchCodes(each)}>${say('staff.import-codes')}</button>`
          : nothing
      }</div>`;
  return () =>
    imports.length
      ? html`
    <section class="recent-imports"><h3>${say('staff.import-recent')}</h3>
      ${imports.map(
        (each) => html`<div><b>${each.name}</b>
        <small>${new Date(each.time).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' })}</small>
        ${
          unpolledImports.has(each) ? nothing : isRunning(each.progress) ? progressBar(each.progress) : result(each)
        }</div>`,
      )}
    </section>`
      : nothing;
}

/** @param {string} kind @param {Recent} recentImport @param {() => void} onResponse */
async function pollProgress(kind, recentImport, onResponse) {
  do {
    recentImport.progress = await fetchProgress(recentImport.id);
    if (recentImport.progress?.step === 'DONE' && !recentImport.progress.problem_count) {
      recentImport.counts = recentImport.progress;
      recordImportEnd(kind, recentImport.id, recentImport.progress);
    }
    onResponse();
    show();
    await awaitNextPoll();
  } while (isRunning(recentImport.progress) && document.querySelector('.recent-imports'));
}
