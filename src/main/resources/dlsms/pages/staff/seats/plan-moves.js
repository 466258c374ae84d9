/** Places and moves the items of a plan with a pointer or the keyboard. */

import { show } from '../common/desk.js';

/** @typedef {import('./draft.js').PlanDraft} PlanDraft */
/** @typedef {import('./placement.js').Placement} Placement */

/** @param {Event} event @returns {SVGElement | null} */
const itemAt = (event) => /** @type {Element} */ (event.target).closest('[data-key]');

let isPointerDown = false;

export const isDragging = () => isPointerDown;

/** Returns the pointer's position on the plan. @param {SVGSVGElement} canvas @param {PointerEvent} event */
const pointAt = (canvas, { clientX, clientY }) =>
  new DOMPoint(clientX, clientY).matrixTransform(canvas.getScreenCTM()?.inverse());

/**
 * Calls `onMove` until the pointer is released or the browser cancels the gesture, and then calls `onEnd`.
 * @param {PointerEvent} event @param {(event: PointerEvent) => void} onMove @param {(event: Event) => void} [onEnd]
 */
function trackDrag(event, onMove, onEnd) {
  const canvas = /** @type {SVGSVGElement} */ (event.currentTarget);
  canvas.setPointerCapture(event.pointerId);
  isPointerDown = true;
  canvas.onpointermove = (moveEvent) => {
    onMove(moveEvent);
    show();
  };
  const end = (/** @type {Event} */ endEvent) => {
    Object.assign(canvas, { onpointermove: null, onpointerup: null, onpointercancel: null });
    isPointerDown = false;
    onEnd?.(endEvent);
    show();
  };
  Object.assign(canvas, { onpointerup: end, onpointercancel: end });
}

/** @param {PointerEvent} event @param {Placement} placement */
export function onPointerDown(event, placement) {
  if (event.button !== 0 || !event.isPrimary) {
    return;
  }
  placement.cursor = undefined;
  if (placement.isActive && !itemAt(event)?.classList.contains('seat')) {
    dragRow(event, placement);
  } else {
    dragItems(event, placement.draft);
  }
  show();
}

/** @param {PointerEvent} event @param {Placement} placement */
function dragRow(event, placement) {
  const canvas = /** @type {SVGSVGElement} */ (event.currentTarget);
  const from = pointAt(canvas, event);
  const { width, height } = placement.draft.extent;
  placement.draft.selectItems([]);
  if (from.x < 0 || from.y < 0 || from.x > width || from.y > height) {
    return;
  }
  placement.setCursor(from);
  trackDrag(
    event,
    (moveEvent) => placement.setCursor(from, pointAt(canvas, moveEvent)),
    ({ type }) => {
      if (type === 'pointerup') {
        placement.place();
      }
      placement.cursor = undefined;
    },
  );
}

/**
 * Moves or resizes the item under the pointer. Dragging on the background makes a rectangular selection.
 * @param {PointerEvent} event
 * @param {PlanDraft} draft
 */
function dragItems(event, draft) {
  const item = itemAt(event);
  const key = item?.dataset.key ?? '';
  const isHandle = /** @type {Element} */ (event.target).classList.contains('handle');
  const canvas = /** @type {SVGSVGElement} */ (event.currentTarget);
  if (event.shiftKey || event.ctrlKey || event.metaKey) {
    toggle(key, draft);
  } else if (!draft.selectedKeys.has(key)) {
    draft.selectedKeys = new Set(key ? [key] : []);
  }
  if (!item && event.pointerType === 'touch') {
    return; // touching the background scrolls
  }
  const from = pointAt(canvas, event);
  const [items, undoHistory] = [draft.items, draft.undoStack];
  trackDrag(event, (moveEvent) => {
    const to = pointAt(canvas, moveEvent);
    const [x, y] = [to.x - from.x, to.y - from.y];
    if (!item) {
      selectWithin(canvas, event, moveEvent, draft);
    } else if (draft.snapToGrid(x) || draft.snapToGrid(y) || draft.items !== items) {
      // Reset to the state before the drag, so that the whole drag is a single undo step.
      Object.assign(draft, { items, undoStack: undoHistory });
      draft[isHandle ? 'resize' : 'move'](draft.snapToGrid(x), draft.snapToGrid(y));
    }
  });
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

/** @param {KeyboardEvent} event @param {Placement} placement */
export function onKeyDown(event, placement) {
  const { draft } = placement;
  const focusedKey = itemAt(event)?.dataset.key ?? '';
  const arrow = arrows[event.key];
  const command = event.ctrlKey || event.metaKey ? event.key.toLowerCase() : '';
  const isPress = event.key === ' ' || event.key === 'Enter';
  if (arrow && focusedKey && !draft.selectedKeys.has(focusedKey)) {
    draft.selectedKeys = new Set([focusedKey]);
  }
  if (arrow && draft.selection.length) {
    draft[event.shiftKey ? 'resize' : 'move'](arrow[0] * draft.step, arrow[1] * draft.step);
  } else if (arrow && placement.isActive) {
    const step = event.shiftKey ? draft.cell : draft.step;
    placement[event.shiftKey ? 'resize' : 'move'](arrow[0] * step, arrow[1] * step);
  } else if (isPress && !focusedKey && placement.isActive) {
    placement.place();
  } else if (isPress) {
    toggle(focusedKey, draft);
  } else if (event.key === 'Delete' || event.key === 'Backspace') {
    draft.remove();
  } else if (event.key === 'Escape') {
    draft.selectedKeys = new Set();
  } else if (command === 'a') {
    draft.selectItems(draft.items);
  } else if (command === 'd' && draft.selection.length) {
    draft.copy();
  } else if (command === 'z') {
    draft[event.shiftKey ? 'redo' : 'undo']();
  } else if (command === 'y') {
    draft.redo();
  } else {
    return;
  }
  event.preventDefault();
  const canvas = /** @type {SVGSVGElement} */ (event.currentTarget);
  show();
  if (focusedKey && !draft.items.some(({ key }) => key === focusedKey)) {
    canvas.focus();
  }
}
