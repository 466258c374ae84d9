/** The store of what staff are told about their last action. */

/** The error message to show. */
export let problem = '';
/** The confirmation message to show. */
export let statusMessage = '';

/** @param {string} text */
export function showProblem(text) {
  problem = text;
}

export const clearProblem = () => showProblem('');

/** @param {string} text */
export function confirm(text) {
  statusMessage = text;
}

/** Confirms an action, unless it has given a more specific confirmation. @param {string} text */
export function confirmByDefault(text) {
  statusMessage ||= text;
}

export const clearConfirmation = () => confirm('');

export function clear() {
  clearProblem();
  clearConfirmation();
}
