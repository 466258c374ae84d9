/** Runs the user's actions one at a time, and shows their refusals. */

import { Problem } from '../../shared/api/api.js';
import * as feedback from '../state/feedback.js';
import { show } from '../state/render.js';
import * as session from '../state/session.js';

/** @type {Element | null} the control that was pressed last */
let lastPressedControl = null;
document.addEventListener(
  'click',
  ({ target }) => {
    lastPressedControl = target instanceof Element ? target.closest('button, a, input, select') : null;
  },
  true,
);

/** @type {Set<Element | null>} the controls whose actions are running or queued */
const pendingControls = new Set();
let lastAction = Promise.resolve();

/**
 * Runs an action and shows any refusal. Only one action runs at a time: a second tap on the same control is ignored,
 * and a tap on another control is queued.
 * @param {() => Promise<void>} work
 */
export async function attempt(work) {
  const control = lastPressedControl;
  const card = control?.closest('.card')?.querySelector('.refusal')?.getAttribute('data-name') ?? '';
  const start = () => run(work, card);
  if (!pendingControls.has(control)) {
    pendingControls.add(control);
    // After a refusal the queued actions are dropped, so that its message stays visible.
    const action = feedback.isBusy
      ? lastAction.then(() => (session.user && !feedback.notice ? start() : undefined))
      : start();
    lastAction = action.catch(() => {});
    await action.finally(() => pendingControls.delete(control));
  }
}

/** Runs `callback` when the current action is over. @param {() => unknown} callback */
export const afterAction = (callback) => lastAction.then(callback);

/** @param {() => Promise<void>} work @param {string} card */
async function run(work, card) {
  feedback.beginAction(card);
  show();
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    feedback.showProblem(error);
  } finally {
    feedback.endAction();
    show();
  }
}
