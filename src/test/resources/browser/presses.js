/**
 * Aims the tests' clicks, and reports what became of each.
 *
 * The pages ignore a second press at the same place until people could see what is there (taps.js). A press is
 * deliberate if it is at another place, or if the page has neither changed nor waited for a write for `seeMillis`. This
 * is decided when the click arrives, so it doesn't depend on the machine's speed. The page must accept such a press.
 */
window.testPresses = (() => {
  const seeMillis = 400;

  /** The longest pause before the pages repeat a failed write (api.js). */
  const repeatMillis = 600;

  const controls = 'button, a, summary';
  const { need } = testWaits;
  const { setTimeout, fetch } = window;

  let changes = 0;
  let changedAt = -Infinity;

  /** The last press that reached a control: the control's box, or no box for a key. */
  let last;

  /** The press that is expected: its target unless it is a key, and its outcome. */
  let press = {};

  /** Begins a change. It ends in a later task, and therefore after the page's guard has noticed it. */
  function beginChange() {
    changes += 1;
    return (millis = 0) => setTimeout(() => {
      changes -= 1;
      changedAt = performance.now();
    }, millis);
  }

  new MutationObserver(() => last && beginChange()())
    .observe(document, { subtree: true, childList: true, characterData: true });

  /** The number of GET requests without a response. */
  let reads = 0;

  window.fetch = (path, how) => (['GET', 'HEAD'].includes(how?.method ?? 'GET') ? read : write)(path, how);

  function read(path, how) {
    reads += 1;
    return fetch(path, how).finally(() => { reads -= 1; });
  }

  const needResponses = () => need(reads === 0, () => `${reads} requests have no response`);

  async function write(path, how) {
    const end = beginChange();
    let pause = repeatMillis + 1;
    try {
      const response = await fetch(path, how);
      const json = response.json.bind(response);
      response.json = () => json().finally(beginChange());
      pause = response.status === 503 ? pause : 0;
      return response;
    } finally {
      end(pause);
    }
  }

  const isAt = ({ left, right, top, bottom }, { x, y }) => x >= left - 1 && x <= right + 1
    && y >= top - 1 && y <= bottom + 1;

  /** @param point absent for a key */
  function isDeliberate(point, time) {
    const isSamePlace = last && (point ? last.box && isAt(last.box, point) : !last.box);
    return !isSamePlace || (changes === 0 && time > changedAt + seeMillis);
  }

  const describe = (element) => element?.cloneNode(false).outerHTML ?? 'nothing';

  // This listener precedes the page's. The next one is reached unless the page's guard stops the click.
  addEventListener('click', (event) => {
    if (!event.isTrusted || press.outcome !== 'NO_CLICK') {
      return;
    }
    if (press.target && !press.target.contains(event.target)) {
      // New data has moved the target. The click must not press something else.
      event.preventDefault();
      event.stopImmediatePropagation();
      press.outcome = 'MISSED';
    } else {
      const point = press.target && { x: event.clientX, y: event.clientY };
      press.outcome = isDeliberate(point, event.timeStamp) ? 'SWALLOWED' : 'TOO_SOON';
      press.event = event;
    }
  }, true);

  document.addEventListener('click', (event) => {
    if (event === press.event) {
      press.outcome = 'ACCEPTED';
    }
    const control = event.isTrusted && event.target.closest?.(controls);
    if (control) {
      last = { box: event.detail === 0 ? undefined : control.getBoundingClientRect() };
      beginChange()();
    }
  }, true);

  addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) {
      setTimeout(() => { last = {}; }); // the guard also counts Enter in a field as a press
      beginChange()();
    }
  }, true);

  addEventListener('input', () => { last = undefined; }, true);

  /** Returns the middle of the element's part that is within the window, and what is on top there. */
  function middleOf(element) {
    const box = [...element.getClientRects()].find((each) => each.width > 0 && each.height > 0)
      ?? element.getBoundingClientRect();
    const x = Math.floor((Math.max(box.left, 0) + Math.min(box.right, innerWidth)) / 2);
    const y = Math.floor((Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2);
    return { x, y, top: document.elementFromPoint(x, y) };
  }

  /** Returns the point to click. Scrolls if necessary, as people do when a button is behind a fixed bar. */
  function reach(element) {
    let point = middleOf(element);
    for (const block of ['nearest', 'center']) {
      if (!element.contains(point.top)) {
        element.scrollIntoView({ block, inline: block, behavior: 'instant' });
        point = middleOf(element);
      }
    }
    need(element.contains(point.top), () => `${describe(element)} is covered by ${describe(point.top)}`);
    return point;
  }

  /** The list of a select is not part of the page and cannot be clicked, so this does what WebDriver does. */
  function choose(option, select) {
    select.focus();
    if (!option.selected) {
      option.selected = true;
      select.dispatchEvent(new Event('input', { bubbles: true }));
      select.dispatchEvent(new Event('change', { bubbles: true }));
    }
    return null;
  }

  /** Returns the point for a deliberate click on the element, or null if it is an option and has been chosen. */
  function aim(element) {
    if (document.querySelector('#app[aria-busy]')) {
      needResponses(); // the previous action is reloading its data, and the page runs one action at a time
    }
    const select = element.matches('option') && element.closest('select');
    need(!element.matches(':disabled') && !select?.disabled, () => `${describe(element)} is disabled`);
    const point = reach(select || element);
    if (select) {
      return choose(element, select);
    }
    need(isDeliberate(point, performance.now()), () => `the page keeps changing around ${describe(element)}`);
    press = { target: element, outcome: 'NO_CLICK' };
    return { x: point.x - visualViewport.offsetLeft, y: point.y - visualViewport.offsetTop };
  }

  function aimKey() {
    need(isDeliberate(undefined, performance.now()), () => 'the page keeps changing');
    press = { outcome: 'NO_CLICK' };
  }

  /** Returns the outcome of the expected press. A new document has none: the press has led there. */
  function outcome() {
    const ended = press;
    press = {};
    return ended.outcome ?? 'ACCEPTED';
  }

  return { aim, aimKey, outcome, needResponses };
})();
