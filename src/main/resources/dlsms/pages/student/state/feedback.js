/** The store of what the user is told about actions: refusals, confirmations and the ways to go on. */

import { show } from './render.js';

/** @typedef {{text: string, act: () => void}} Suggestion */
/**
 * @typedef {object} UndoState
 * @property {import('./types.js').Reservation[]} freed
 * @property {() => boolean} [isPossible]
 * @property {() => boolean} [isDone] true after an undo whose response was lost
 */
/** @typedef {Suggestion & UndoState} Undo */

/** Whether an action is running. */
export let isBusy = false;
/**
 * Identifies the card whose button started the last action, so that a refusal can be shown on that card. This is the
 * name that the card passed to `refusalSlot`, or an empty string.
 */
export let actionCard = '';
/** The error message to show. */
export let notice = '';
/** The confirmation of the user's last action, for screen readers. */
export let statusMessage = '';
/** An announcement of a change made by someone else, for screen readers. */
export let announcement = '';
/**
 * A message about the last action's result, such as joining the waitlist. The bar below the plan shows it for as long
 * as its `isTrue` function returns true.
 * @type {{text: string, isTrue: () => boolean} | undefined}
 */
export let outcome;
/**
 * A suggested alternative to the refused action.
 * @type {Suggestion | undefined}
 */
export let suggestion;
/**
 * The action that undoes the user's last action.
 * @type {Undo | undefined}
 */
export let undo;
/** Whether the user has just started to wait, and is asked for an email address if they have none. */
export let isAskedForEmail = false;

/** The message shown for a temporary failure. It is cleared when the outage ends, unless another has replaced it. */
let outageNotice = '';

/** Removes what was said about the previous action. @param {string} card see {@link actionCard} */
export function beginAction(card) {
  isBusy = true;
  actionCard = card;
  notice = '';
  statusMessage = '';
  announcement = '';
  outcome = undefined;
  suggestion = undefined;
}

export function endAction() {
  isBusy = false;
}

/** @param {string} text */
export function showNotice(text) {
  notice = text;
}

export const clearNotice = () => showNotice('');

/** @param {import('../../shared/api/api.js').Problem} problem */
export function showProblem(problem) {
  notice = problem.message;
  outageNotice = problem.isOutage ? problem.message : '';
  problem.afterOutage(endOutage);
}

export function endOutage() {
  if (notice && notice === outageNotice) {
    clearNotice();
    show();
  }
}

/** @param {string} text */
export function confirm(text) {
  statusMessage = text;
}

export const clearConfirmation = () => confirm('');

/** @param {string} text */
export function announce(text) {
  announcement = text;
}

/** @param {string} text @param {() => boolean} isTrue */
export function showOutcome(text, isTrue) {
  outcome = { text, isTrue };
}

/** @param {Suggestion | undefined} alternative */
export function suggest(alternative) {
  suggestion = alternative;
}

/** @param {Undo | undefined} action */
export function offerUndo(action) {
  undo = action;
}

/** @param {boolean} isAsked */
export function askForEmail(isAsked) {
  isAskedForEmail = isAsked;
}

/** Removes what refers to the controls of the current view. */
export function leaveView() {
  suggestion = undefined;
  actionCard = '';
}
