/**
 * Ignores the second tap of a double tap on any button or link. The pages respond so fast that a new button may appear
 * under the finger, or get the focus, before a second tap or Enter that was meant for the previous button. A tap at the
 * same position is therefore ignored until the user has had time to see what is there now.
 */

/** The minimum time that a user needs to notice a new button and decide to press it. */
export const reactionMillis = 400;

/** The time window in which a change at the tapped position is attributed to the tap. */
const attributionMillis = 5_000;

const controlSelector = 'button, a, summary';

/**
 * The last accepted tap.
 * @typedef {object} Tap
 * @property {Element} control
 * @property {string} looks the control's fingerprint
 * @property {DOMRect} box the control's position; unused for key presses, which go to the focused element
 * @property {boolean} isKey
 * @property {number} at
 * @property {boolean} writes whether the tap caused a write; if so, an immediate second tap is ignored even on the same
 *     control
 * @property {string} now the fingerprint of the control that is now at that position
 */
/** @type {Tap | undefined} */
let lastTap;
let ignoreTapsUntil = 0;
let pendingWrites = 0;

/**
 * Returns a control's fingerprint. It includes the label, because a relabelled control has a different action.
 * @param {Element | null | undefined} control
 */
const fingerprint = (control) =>
  control
    ? ['aria-label', 'aria-pressed', 'aria-expanded', 'href', 'value'].map((each) => control.getAttribute(each)).join()
      + control.textContent?.trim()
    : '';

/** @param {Tap} tap */
function fingerprintAt({ box, isKey, writes }) {
  const element = isKey
    ? document.activeElement
    : document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
  const control = element?.closest(controlSelector);
  return fingerprint(control) + (writes ? control?.closest('li, tr, form, section, dialog')?.textContent : '');
}

const observer = new MutationObserver(() => {
  if (!lastTap || performance.now() - lastTap.at > attributionMillis + pendingWrites * attributionMillis) {
    observer.disconnect();
    return;
  }
  const now = fingerprintAt(lastTap);
  if (now !== lastTap.now) {
    lastTap.now = now;
    ignoreTapsUntil = performance.now() + reactionMillis;
  }
});

/** @param {MouseEvent} event @param {boolean} isKey */
const isAtLastTap = ({ clientX: x, clientY: y }, isKey) =>
  lastTap?.isKey === isKey
  && (isKey || (x >= lastTap.box.left && x <= lastTap.box.right && y >= lastTap.box.top && y <= lastTap.box.bottom));

/** @param {MouseEvent} event */
function onTap(event) {
  const target = event.target instanceof Element ? event.target : null;
  // The backdrop of a sheet is a control too, because a tap on it uncovers the buttons below.
  const control = target?.matches('.lifted') ? target : target?.closest(controlSelector);
  if (!control || !event.isTrusted) {
    return;
  }
  const isKey = event.detail === 0;
  const isTooSoon = event.timeStamp < ignoreTapsUntil || (lastTap?.writes && pendingWrites > 0);
  if (
    lastTap
    && isTooSoon
    && isAtLastTap(event, isKey)
    && (lastTap.writes || control !== lastTap.control || fingerprint(control) !== lastTap.looks)
  ) {
    event.preventDefault();
    event.stopImmediatePropagation();
    // Briefly show that the tap was ignored.
    control.setAttribute('data-too-soon', '');
    setTimeout(() => control.removeAttribute('data-too-soon'), reactionMillis);
    return;
  }
  recordTap(control, isKey, event.timeStamp);
}

/** @param {Element} control @param {boolean} isKey @param {number} at */
function recordTap(control, isKey, at) {
  lastTap = {
    control,
    looks: fingerprint(control),
    box: control.getBoundingClientRect(),
    isKey,
    at,
    writes: false,
    now: '',
  };
  lastTap.now = fingerprintAt(lastTap);
  ignoreTapsUntil = lastTap.at + reactionMillis;
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
}

/** @param {KeyboardEvent} event */
function onKeyPress(event) {
  const { target } = event;
  if (event.key === 'Enter' && target instanceof HTMLInputElement && !event.repeat) {
    // Enter may click the form's button in a later task, so record the press when the key is released.
    addEventListener(
      'keyup',
      () => {
        if (!lastTap || lastTap.at < event.timeStamp) {
          recordTap(target, true, event.timeStamp);
        }
      },
      { capture: true, once: true },
    );
  } else if (event.key === 'Enter' && event.repeat && !(target instanceof HTMLTextAreaElement)) {
    event.preventDefault(); // holding a key down counts as one press
  } else if (event.key !== 'Enter' && event.key !== ' ' && lastTap?.isKey) {
    lastTap = undefined; // after another key, the next press is deliberate
  }
}

addEventListener('click', onTap, true);
addEventListener('keydown', onKeyPress, true);
addEventListener('input', () => (lastTap = undefined), true); // after typing, the next tap is deliberate

export const isWriting = () => pendingWrites > 0;

/**
 * Runs a write request and attributes it to the last tap.
 * @template T
 * @param {() => Promise<T>} work
 */
export async function trackWrite(work) {
  if (lastTap && performance.now() - lastTap.at < attributionMillis) {
    lastTap.writes = true;
    lastTap.now = fingerprintAt(lastTap);
  }
  pendingWrites += 1;
  try {
    return await work();
  } finally {
    pendingWrites -= 1;
    ignoreTapsUntil = performance.now() + reactionMillis;
  }
}
