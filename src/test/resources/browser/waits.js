/**
 * Finds elements and waits for them inside the page, so that a wait costs one request to the browser. It runs before
 * the page's own scripts, and uses nothing that OldBrowserTest removes.
 */
window.testWaits = (() => {
  /** Styles, properties and the focus change without a mutation, so conditions are also checked at this interval. */
  const checkMillis = 50;

  const { setTimeout, clearTimeout, requestAnimationFrame } = window;

  /** A navigation that has not replaced the document by then was a download, or has failed. */
  const leaveMillis = 5_000;

  let settled = new Promise((resolve) => {
    addEventListener('load', () => setTimeout(resolve));
    if (document.readyState === 'complete') {
      resolve();
    }
  });

  addEventListener('beforeunload', () => {
    settled = new Promise((resolve) => {
      setTimeout(resolve, leaveMillis);
      addEventListener('pageshow', resolve, { once: true });
    });
  });

  /** Resolves when the document has loaded, unless it is being left: a test means the next document then. */
  const ready = () => settled;

  /** A hidden tab renders no frames, so the wait for a frame ends after this time. */
  const frameMillisMax = 2_000;

  /** Resolves when the last input has been rendered. Until then, the page has its old content and button actions. */
  let rendered = Promise.resolve();

  for (const type of ['click', 'keydown', 'input']) {
    addEventListener(type, () => {
      rendered = new Promise((resolve) => {
        requestAnimationFrame(() => setTimeout(resolve));
        setTimeout(resolve, frameMillisMax);
      });
    }, true);
  }

  // A spinner would be rendered 60 times a second, which slows down the response that it waits for.
  addEventListener('animationstart', () => document.getAnimations()
    .filter((each) => each.effect.getComputedTiming().endTime === Infinity).forEach((each) => each.pause()), true);

  const all = (css) => [...document.querySelectorAll(css)];

  const hasSize = (element) => {
    const { width, height } = element.getBoundingClientRect();
    return (width > 0 && height > 0) || (element instanceof SVGGeometryElement && width + height > 0)
      || (getComputedStyle(element).overflow !== 'hidden' && [...element.childNodes]
        .some((child) => (child instanceof Element ? hasSize(child) : child instanceof Text)));
  };

  /** Whether the element lies outside an ancestor that cannot be scrolled. */
  function isClipped(element) {
    const box = element.getBoundingClientRect();
    for (let inner = element; inner.parentElement && inner.parentElement !== document.body;) {
      const { position } = getComputedStyle(inner);
      const outer = position === 'absolute' ? inner.offsetParent : inner.parentElement;
      if (position === 'fixed' || !outer || outer === document.body) {
        return false;
      }
      const { overflowX, overflowY } = getComputedStyle(outer);
      const frame = outer.getBoundingClientRect();
      if ((overflowX === 'hidden' && (box.right < frame.left || box.left > frame.right))
        || (overflowY === 'hidden' && (box.bottom < frame.top || box.top > frame.bottom))) {
        return true;
      }
      if (/auto|scroll/.test(overflowX + overflowY)) {
        return false;
      }
      inner = outer;
    }
    return false;
  }

  function isShown(element) {
    if (element.matches('option, optgroup')) {
      return isShown(element.closest('select'));
    }
    if (getComputedStyle(element).display === 'contents') {
      return [...element.children].some(isShown);
    }
    return element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      && (element === document.body || (hasSize(element) && !isClipped(element)));
  }

  /** Whether the browser renders the element only when people scroll to it. `innerText` leaves it out until then. */
  const isDeferred = (element) => !element.checkVisibility({ contentVisibilityAuto: true })
    && element.checkVisibility();

  function rawText(element) {
    if (![element, ...element.querySelectorAll('*')].some(isDeferred)) {
      return element.innerText ?? element.textContent;
    }
    return [...element.childNodes].map((child) => {
      if (child instanceof Element && isShown(child)) {
        return getComputedStyle(child).display.startsWith('inline') ? rawText(child) : `\n${rawText(child)}\n`;
      }
      return child instanceof Text ? child.data.replace(/\s+/g, ' ') : '';
    }).join('');
  }

  /** Returns the visible text, with single spaces and without empty lines. */
  const textOf = (element) => (isShown(element) ? rawText(element) : '')
    .replace(/[\u200b\u200e\u200f]/g, '').replace(/[ \t\u00a0]+/g, ' ').replace(/ ?\n[ \n]*/g, '\n').trim();

  const shown = (css) => all(css).find(isShown);

  /** Thrown by a condition that is not met yet. */
  class NotYet extends Error {}

  /** Returns the value if it is truthy. Otherwise the wait goes on, and `reason` describes a timeout. */
  function need(value, reason) {
    if (!value) {
      throw Object.assign(new NotYet(), { reason });
    }
    return value;
  }

  const find = (css) => need(shown(css), () => `no ${css} is shown`);

  /** Resolves to `{ value }` as soon as the condition returns, or to `{ missing }` with the reason after `millis`. */
  function until(condition, millis) {
    const end = performance.now() + millis;
    return new Promise((resolve, reject) => {
      let timer;
      // The check is a task of its own, so that the page first finishes what it is doing.
      const checkIn = (delay) => {
        clearTimeout(timer);
        timer = setTimeout(check, delay);
      };
      const observer = new MutationObserver(() => {
        observer.disconnect();
        checkIn(0);
      });
      async function check() {
        observer.disconnect();
        try {
          resolve({ value: await condition() });
        } catch (error) {
          if (!(error instanceof NotYet)) {
            reject(error);
          } else if (performance.now() > end) {
            resolve({ missing: error.reason() });
          } else {
            observer.observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
            checkIn(checkMillis);
          }
        }
      }
      rendered.then(ready).then(check);
    });
  }

  return { ready, all, isShown, textOf, shown, need, find, until };
})();
