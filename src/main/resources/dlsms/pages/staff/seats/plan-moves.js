/** Moves the items of a plan with a pointer or the keyboard. */

import { show } from '../desk.js';

/** @typedef {import('./draft.js').PlanDraft} PlanDraft */

/** @param {Event} event @returns {SVGElement | null} */
const itemAt = (event) => /** @type {Element} */ (event.target).closest('[data-key]');

/**
 * Moves or resizes the item under the pointer. Dragging on the background makes a rectangular selection.
 * @param {PointerEvent} event
 * @param {PlanDraft} draft
 */
export function onPointerDown(event, draft) {
  const item = itemAt(event);
  const key = item?.dataset.key ?? '';
  const isHandle = /** @type {Element} */ (event.target).classList.contains('handle');
  const canvas = /** @type {SVGSVGElement} */ (event.currentTarget);
  if (event.button !== 0) {
    return;
  }
  if (event.shiftKey || event.ctrlKey || event.metaKey) {
    toggle(key, draft);
  } else if (!draft.selectedKeys.has(key)) {
    draft.selectedKeys = new Set(key ? [key] : []);
  }
  show();
  if (!item && event.pointerType === 'touch') {
    return; // touching the background scrolls
  }
  canvas.setPointerCapture(event.pointerId);
  const scale = canvas.viewBox.baseVal.width / canvas.getBoundingClientRect().width;
  const [items, undoHistory] = [draft.items, draft.undoStack];
  const move = (/** @type {PointerEvent} */ moveEvent) => {
    const x = (moveEvent.clientX - event.clientX) * scale;
    const y = (moveEvent.clientY - event.clientY) * scale;
    if (!item) {
      selectWithin(canvas, event, moveEvent, draft);
    } else if (draft.snapToGrid(x) || draft.snapToGrid(y) || draft.items !== items) {
      // Reset to the state before the drag, so that the whole drag is a single undo step.
      Object.assign(draft, { items, undoStack: undoHistory });
      draft[isHandle ? 'resize' : 'move'](draft.snapToGrid(x), draft.snapToGrid(y));
    }
    show();
  };
  const end = () => {
    canvas.removeEventListener('pointermove', move);
    canvas.removeEventListener('pointerup', end);
    canvas.removeEventListener('pointercancel', end);
  };
  canvas.addEventListener('pointermove', move);
  canvas.addEventListener('pointerup', end);
  canvas.addEventListener('pointercancel', end);
}

/** @param {string} key @param {PlanDraft} draft */
function toggle(key, draft) {
  if (key && !draft.selectedKeys.delete(key)) {
    draft.selectedKeys.add(key);
  }
}

/** @param {SVGSVGElement} canvas @param {PointerEvent} from @param {PointerEvent} to @param {PlanDraft} draft */
function selectWithin(canvas, from, to, draft) {
  const [left, right] = [from.clientX, to.clientX].sort((one, other) => one - other);
  const [top, bottom] = [from.clientY, to.clientY].sort((one, other) => one - other);
  const coveredItems = /** @type {SVGElement[]} */ ([...canvas.querySelectorAll('[data-key]')]).filter((each) => {
    const bounds = each.getBoundingClientRect();
    return bounds.left < right && bounds.right > left && bounds.top < bottom && bounds.bottom > top;
  });
  draft.selectedKeys = new Set(coveredItems.map((each) => each.dataset.key ?? ''));
}

const arrows = /** @type {Record<string, [number, number]>} */ ({
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
});

/** @param {KeyboardEvent} event @param {PlanDraft} draft */
export function onKeyDown(event, draft) {
  const focusedKey = itemAt(event)?.dataset.key ?? '';
  const arrow = arrows[event.key];
  const command = event.ctrlKey || event.metaKey ? event.key.toLowerCase() : '';
  if (arrow) {
    if (!draft.selectedKeys.has(focusedKey)) {
      draft.selectedKeys = new Set([focusedKey]);
    }
    draft[event.shiftKey ? 'resize' : 'move'](arrow[0] * draft.step, arrow[1] * draft.step);
  } else if (event.key === ' ' || event.key === 'Enter') {
    toggle(focusedKey, draft);
  } else if (event.key === 'Delete' || event.key === 'Backspace') {
    draft.remove();
  } else if (event.key === 'Escape') {
    draft.selectedKeys = new Set();
  } else if (command === 'a') {
    draft.selectItems(draft.items);
  } else if (command === 'd' && draft.selectedKeys.size) {
    draft.copy();
  } else if (command === 'z') {
    draft[event.shiftKey ? 'redo' : 'undo']();
  } else if (command === 'y') {
    draft.redo();
  } else {
    return;
  }
  event.preventDefault();
  show();
}
