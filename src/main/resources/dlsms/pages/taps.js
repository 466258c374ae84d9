/**
 * Ignores the second tap of a double tap on any button or link. The pages respond so fast that a new button may appear
 * under the finger, or get the focus, before a second tap or Enter that was meant for the previous button. A tap at the
 * same position is therefore ignored until the user has had time to see what is there now.
 */

/** The minimum time that a user needs to notice a new button and decide to press it. */
const seeMillis = 400;

/** The time window in which a change at the tapped position is attributed to the tap. */
const watchMillis = 5_000;

const controls = 'button, a, summary';
const surroundings = 'li, tr, form, section, dialog';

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
let last;
let seenAt = 0;
let writing = 0;

/**
 * Returns a control's fingerprint. It includes the label, because a relabelled control has a different action.
 * @param {Element | null | undefined} control
 */
const looks = (control) =>
  control
    ? ['aria-label', 'aria-pressed', 'aria-expanded', 'href', 'value'].map((each) => control.getAttribute(each)).join()
      + control.textContent?.trim()
    : '';

/** @param {Tap} tap */
function atPlaceOf({ box, isKey, writes }) {
  const found = isKey
    ? document.activeElement
    : document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
  const control = found?.closest(controls);
  return looks(control) + (writes ? control?.closest(surroundings)?.textContent : '');
}

const observer = new MutationObserver(() => {
  if (!last || performance.now() - last.at > watchMillis + writing * watchMillis) {
    observer.disconnect();
    return;
  }
  const now = atPlaceOf(last);
  if (now !== last.now) {
    last.now = now;
    seenAt = performance.now() + seeMillis;
  }
});

/** @param {MouseEvent} event @param {boolean} isKey */
const isThere = ({ clientX: x, clientY: y }, isKey) =>
  last?.isKey === isKey
  && (isKey || (x >= last.box.left && x <= last.box.right && y >= last.box.top && y <= last.box.bottom));

/** @param {MouseEvent} event */
function tapped(event) {
  const control = event.target instanceof Element ? event.target.closest(controls) : null;
  if (!control || !event.isTrusted) {
    return;
  }
  const isKey = event.detail === 0;
  const isTooSoon = event.timeStamp < seenAt || (last?.writes && writing > 0);
  if (
    last
    && isTooSoon
    && isThere(event, isKey)
    && (last.writes || control !== last.control || looks(control) !== last.looks)
  ) {
    event.preventDefault();
    event.stopImmediatePropagation();
    show(control);
    return;
  }
  remember(control, isKey, event.timeStamp);
}

/** @param {Element} control @param {boolean} isKey @param {number} at */
function remember(control, isKey, at) {
  last = {
    control,
    looks: looks(control),
    box: control.getBoundingClientRect(),
    isKey,
    at,
    writes: false,
    now: '',
  };
  last.now = atPlaceOf(last);
  seenAt = last.at + seeMillis;
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
}

/**
 * Briefly marks a control to show that its tap was ignored.
 * @param {Element} control
 */
function show(control) {
  control.setAttribute('data-too-soon', '');
  setTimeout(() => control.removeAttribute('data-too-soon'), seeMillis);
}

/** @param {KeyboardEvent} event */
function pressed(event) {
  const isPress = event.key === 'Enter' || event.key === ' ';
  const { target } = event;
  if (event.key === 'Enter' && target instanceof HTMLInputElement && !event.repeat) {
    const at = event.timeStamp;
    // Enter may click the form's button in a later task, so record the press when the key is released.
    addEventListener(
      'keyup',
      () => {
        if (!last || last.at < at) {
          remember(target, true, at);
        }
      },
      { capture: true, once: true },
    );
  } else if (event.key === 'Enter' && event.repeat && !(target instanceof HTMLTextAreaElement)) {
    event.preventDefault(); // holding a key down counts as one press
  } else if (!isPress && last?.isKey) {
    last = undefined; // after another key, the next press is deliberate
  }
}

/** Forgets the last tap when the user types, because the next tap is then deliberate. */
function typed() {
  last = undefined;
}

addEventListener('click', tapped, true);
addEventListener('keydown', pressed, true);
addEventListener('input', typed, true);

/**
 * Runs a write request and attributes it to the last tap.
 * @template T
 * @param {() => Promise<T>} work
 */
export async function write(work) {
  if (last && performance.now() - last.at < watchMillis) {
    last.writes = true;
    last.now = atPlaceOf(last);
  }
  writing += 1;
  try {
    return await work();
  } finally {
    writing -= 1;
    seenAt = performance.now() + seeMillis;
  }
}
