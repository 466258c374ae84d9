/** Keeps the unsaved edits of a settings page across visits to other pages. */

import { desk } from './desk.js';

/**
 * Merges newly loaded settings into the draft. Only the fields that this user has edited are kept, so that saving
 * doesn't undo a colleague's change to another field.
 * @template {object} T
 * @param {{saved: T | undefined, draft: Partial<T>, editor: number | undefined}} state @param {T} saved
 */
export function mergeDraft(state, saved) {
  const edits = Object.entries(state.editor === desk.user?.id ? state.draft : {}).filter(
    ([name, value]) => value !== state.saved?.[/** @type {keyof T} */ (name)],
  );
  Object.assign(state, { saved, draft: { ...saved, ...Object.fromEntries(edits) }, editor: desk.user?.id });
}
