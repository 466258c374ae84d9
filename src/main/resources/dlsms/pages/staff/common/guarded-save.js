/** Saves settings so that nobody overwrites a colleague's work unknowingly. */

import { Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';

const attemptsMax = 3;
const valueCharsMax = 200;

/**
 * What a form has learnt by reading the stored settings again.
 * @typedef {object} Latest
 * @property {string} [revision]
 * @property {string} [conflict] the message to show, if a colleague has changed something that the form would replace
 */

/**
 * Reads the settings again, and saves unless that reveals a conflict. The server refuses the write if they change
 * between these two steps, which are then repeated.
 * @template T
 * @param {() => Promise<Latest>} reload must report each conflict only once, so that staff can save again
 * @param {(precondition: {expected_revision?: string}) => Promise<T>} write
 * @returns {Promise<T>}
 */
export async function guardedSave(reload, write) {
  for (let attempt = 1; ; attempt++) {
    const { revision, conflict } = await reload();
    if (conflict) {
      throw new Problem(400, { detail: conflict });
    }
    try {
      return await write({ expected_revision: revision });
    } catch (error) {
      const { reason } = /** @type {Problem} */ (error);
      if (reason !== 'SETTINGS_CHANGED' || attempt === attemptsMax) {
        throw error;
      }
    }
  }
}

/**
 * Returns the message for a conflict, or an empty string if there are no changes.
 * @param {[string, string][]} changes the label and the colleague's value of each field
 */
export function conflictText(changes) {
  const shorten = (/** @type {string} */ text) =>
    text.length > valueCharsMax ? `${text.slice(0, valueCharsMax)}…` : text || '–';
  const lines = changes.map(([rule, value]) => say('rules.with-value', { rule, value: shorten(value) }));
  return lines.length ? say('staff.colleague-changed', { changes: lines.join(' · ') }) : '';
}

/**
 * Returns the fields whose values differ from the earlier ones.
 * @template {object} T
 * @param {Record<string, unknown> | undefined} before @param {T} after
 * @returns {Partial<T>}
 */
export const changedValues = (before, after) =>
  /** @type {Partial<T>} */ (
    Object.fromEntries(Object.entries(after).filter(([name, value]) => value !== (before?.[name] ?? '')))
  );

/**
 * Returns the names of the edited fields to which a colleague has meanwhile given another value.
 * @param {Record<string, unknown>} edits
 * @param {Record<string, unknown> | undefined} seen the values from which the edits started
 * @param {Record<string, unknown> | undefined} latest
 */
export const conflictingFields = (edits, seen, latest) =>
  Object.keys(edits).filter((name) => latest?.[name] !== seen?.[name] && latest?.[name] !== edits[name]);
