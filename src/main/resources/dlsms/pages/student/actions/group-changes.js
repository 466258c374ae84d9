/** Makes the same change to several reservations: in one command or, during an upgrade from 1.2, one by one. */

import { ask, Problem } from '../../shared/api/api.js';
import { obstacleProblem, previewChanges, sendChanges } from '../../shared/api/reservation-changes.js';
import { say } from '../../shared/base/words.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {Omit<import('../../shared/api/reservation-changes.js').Change, 'reservation_id'>} Change */
/**
 * @typedef {object} Options
 * @property {string} [code] the proof of presence
 * @property {(changed: Reservation[]) => void} [onPartlyChanged] called before a refusal is thrown
 * @property {(allowed: Reservation[]) => void} [onPartlyRefused] called if `changeAll` could have changed only some
 */

/** @type {Record<string, string>} the methods that make a change to a single reservation */
const singleMethods = { check_in: 'checkIn', step_away: 'stepAway', check_out: 'end', cancel: 'cancel', undo: 'undo' };

/**
 * Changes all reservations, or throws the first refusal and changes none.
 * @param {Reservation[]} group @param {Change} change @param {Options} [options]
 */
export async function changeAll(group, change, options = {}) {
  const preview = await previewAsList(group, change, options);
  if (!preview) {
    return changeOneByOne(group, change, options);
  }
  if (preview.problems.length) {
    if (preview.allowed.length) {
      options.onPartlyRefused?.(preview.allowed);
    }
    throw preview.problems[0];
  }
  return preview.send();
}

/**
 * Changes those reservations that allow it, and then throws the first refusal. The user must not lose all seats because
 * of one. A missing code changes nothing, so that the action can be repeated with it.
 * @param {Reservation[]} group @param {Change} change @param {Options} options
 */
export async function changeAllowed(group, change, options) {
  const preview = await previewAsList(group, change, options);
  if (!preview) {
    return changeOneByOne(group, change, options);
  }
  const missingCode = preview.problems.find(({ reason }) => reason.startsWith('CODE_'));
  if (missingCode) {
    throw missingCode;
  }
  const results = await preview.send();
  if (preview.problems.length) {
    throw withPartialResult(preview.problems[0], preview.allowed, group, options);
  }
  return results;
}

/** @param {number} done @param {number} all @param {string} refusal */
export const partlyDoneText = (done, all, refusal) =>
  done ? `${say('several.partly', { done, all })} ${refusal}` : refusal;

/**
 * Returns nothing for a single reservation, and during an upgrade.
 * @param {Reservation[]} group @param {Change} change @param {Options} options
 */
async function previewAsList(group, change, { code }) {
  const changes = group.map(({ id }) => ({ reservation_id: id, ...change }));
  const preview = group.length > 1 && (await previewChanges(changes, code).catch(ignoreDuringUpgrade));
  return preview
    ? {
        allowed: group.filter((_, at) => preview.previews[at].allowed),
        problems: preview.previews.flatMap(({ refusal }) => (refusal ? [obstacleProblem(refusal)] : [])),
        send: () => sendChanges(changes, preview.preview_token, { code }),
      }
    : undefined;
}

/**
 * Nodes of 1.2 don't know lists of changes, and newer ones refuse them until the upgrade ends.
 * @param {unknown} error
 */
function ignoreDuringUpgrade(error) {
  if (!(error instanceof Problem && (error.reason === 'UPGRADE_UNDER_WAY' || [404, 405].includes(error.status)))) {
    throw error;
  }
}

/** Stops at the first refusal. @param {Reservation[]} group @param {Change} change @param {Options} options */
async function changeOneByOne(group, change, options) {
  const method = singleMethods[Object.keys(change)[0]];
  /** @type {Reservation[]} */
  const results = [];
  try {
    for (const { id } of group) {
      results.push(
        await (method
          ? ask(`/v1/reservations/${id}:${method}`, { verb: 'POST', body: { code: options.code } })
          : ask(`/v1/reservations/${id}`, { verb: 'PATCH', body: change })),
      );
    }
  } catch (error) {
    throw error instanceof Problem ? withPartialResult(error, group.slice(0, results.length), group, options) : error;
  }
  return results;
}

/** @param {Problem} problem @param {Reservation[]} changed @param {Reservation[]} group @param {Options} options */
function withPartialResult(problem, changed, group, { onPartlyChanged }) {
  problem.message = partlyDoneText(changed.length, group.length, problem.message);
  if (changed.length) {
    onPartlyChanged?.(changed);
  }
  return problem;
}
