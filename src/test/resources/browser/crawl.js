/** The part of PageCrawler that runs in the page: it lists the buttons of a screen, and finds the screen's faults. */
window.testCrawl = (() => {
  const all = (css) => [...document.querySelectorAll(css)];
  const { fetch } = window;

  /** Requests that are sent with POST but change nothing. */
  const harmless = /:(try|preview\w*|code)$/;

  // Writes are refused, so that no button changes what the other screens show.
  window.fetch = async (path, how) => ((how?.method ?? 'GET') === 'GET' || harmless.test(path) || window.testMayWrite
    ? fetch(path, how) : Response.json({ reason: 'SEAT_UNKNOWN' }, { status: 409 }));
  window.print = () => {};

  /** The elements that have a click listener. */
  const clickable = new WeakSet();
  const listen = EventTarget.prototype.addEventListener;
  Element.prototype.addEventListener = function (type, ...more) {
    if (type === 'click') {
      clickable.add(this);
    }
    listen.call(this, type, ...more);
  };

  let changedAt = 0;
  const touch = () => { changedAt = performance.now(); };
  new MutationObserver(touch).observe(document, { subtree: true, childList: true });
  new PerformanceObserver(touch).observe({ type: 'resource' });

  const quietMillis = 80;
  const isSettled = () => performance.now() - changedAt > quietMillis
    && all('link[rel=stylesheet]').every((link) => link.sheet);

  const controls = 'button, a[href], summary, input, select, textarea, [tabindex]';
  const scope = () => document.querySelector('dialog[open]') ?? document.body;
  const visible = (css) => [...scope().querySelectorAll(css)]
    .filter((each) => each.checkVisibility({ visibilityProperty: true }));

  const selector = (element) => [element.localName, ...element.classList].join('.');
  const describe = (element) => `${selector(element.parentElement)} > ${selector(element)}`;

  /** Identifies a kind of button. Buttons that differ only in data, such as those in the rows of a list, are alike. */
  const kindOf = (button) => describe(button) + button.textContent.match(/⟦[^⟦⟧]*/)?.[0].replace(/[^א-ת]/g, '');

  const buttons = () => visible('button:enabled:not([lang]), summary, main a[href^="#"][href*="/"]');

  function press(kind) {
    const button = buttons().find((each) => kindOf(each) === kind);
    touch();
    button?.focus();
    button?.click();
    return button !== undefined;
  }

  /** The kinds of elements and texts on the screen. A screen that adds none to earlier screens needs no check. */
  const parts = () => [...new Set(visible('*').map(kindOf))];

  const textNodes = () => visible('*').flatMap((each) => [...each.childNodes])
    .filter((node) => node instanceof Text && node.data.trim());

  /** Addresses, time zones, placeholders, abbreviations and codes, which are the same in all languages. */
  const technical = /\S*([\w:][/@_.][\w/]|\{\{)\S*|\b[A-Z]+\b|\w*\d\w*/g;

  /** Data: the random beacon, the presets' groups, the example of a webhook, and the name in the tests' tokens. */
  const names = /\b(drand|student|doctoral|guest|staff|sms|somebody)\b/g;

  function english() {
    const attributes = ['aria-label', 'aria-valuetext', 'title', 'placeholder', 'alt', 'label'];
    const elements = [...visible('*'), ...visible('select').flatMap((each) => [...each.querySelectorAll('*')])];
    return [document.querySelector('title'), ...elements]
      .filter((each) => !each.closest('code, pre, [translate=no], body [lang], .original')) // a translator's source
      .flatMap((each) => [...attributes.map((name) => each.getAttribute(name)), ...[...each.childNodes]
        .filter((node) => node instanceof Text).map((node) => node.data)]
        .filter((text) => /[a-z]{2}/i.test(text?.replace(technical, '').replace(names, '') ?? ''))
        .map((text) => `English in ${describe(each)}: ${text.trim()}`));
  }

  /** Returns the element that hides a part of the text, or the button or card that the text sticks out of. */
  function cutter(node) {
    const range = new Range();
    range.selectNode(node);
    const text = range.getBoundingClientRect();
    for (let each = node.parentElement; each && text.width > 0; each = each.parentElement) {
      const { overflowX, overflowY, position, fontSize, display } = getComputedStyle(each);
      const box = each.getBoundingClientRect();
      const isForScreenReaders = box.width <= 1 && display !== 'contents';
      const scrolls = /auto|scroll/.test(overflowX) && !each.matches('main, dialog, aside, .page, .dock, .sheet');
      if (isForScreenReaders || scrolls || each.matches('.skip') || each.title) { // a tooltip has the full text
        return undefined;
      }
      const slack = parseFloat(fontSize) / 3; // a font's box is higher than its letters
      const isFrame = overflowX !== 'visible' || each.matches('html, button, nav a, td, th, .card');
      if ((isFrame && display !== 'contents' && (text.left < box.left - 1 || text.right > box.right + 1))
        || ((overflowY === 'hidden' || each.matches('button'))
          && (text.top < box.top - slack || text.bottom > box.bottom + slack))) {
        return each;
      }
      if (position === 'fixed' || overflowY === 'auto') {
        return undefined;
      }
    }
    return undefined;
  }

  function cutOff() {
    const { scrollWidth, clientWidth } = document.documentElement;
    const texts = textNodes().filter(cutter)
      .map((node) => `${selector(cutter(node))} cuts off ${describe(node.parentElement)}`);
    return texts.length === 0 && scrollWidth > clientWidth ? [`${location.hash} is wider than the window`] : texts;
  }

  /** Finds elements that react to clicks, but that Tab reaches neither directly nor as a group with arrow keys. */
  function mouseOnly() {
    const hasTabStop = (element) => element && [element, ...element.querySelectorAll(controls)]
      .some((each) => each.tabIndex >= 0);
    return visible('*')
      .filter((each) => clickable.has(each) && !hasTabStop(each)
        && !(each.hasAttribute('tabindex') && hasTabStop(each.parentElement.closest('ul, ol, table, [role]'))))
      .map((each) => `the keyboard cannot reach ${describe(each)}`);
  }

  let focused = new Set();

  /** Checks the element that Tab has reached. Returns its faults, or null once the focus has made a full circle. */
  function tabStop(isFirst) {
    const element = document.activeElement;
    focused = isFirst ? new Set() : focused;
    const hasMoved = [...focused].pop() !== element; // a date field has several stops
    if (focused.has(element) && (hasMoved || visible(controls).length <= 1)) {
      return null;
    }
    focused.add(element);
    if (!element.matches(':focus-visible')) {
      return [];
    }
    const isMarked = element.matches('g') ? getComputedStyle(element.querySelector('rect')).strokeWidth === '4px'
      : [element, element.parentElement].some((each) => getComputedStyle(each).outlineStyle !== 'none');
    return isMarked ? [] : [`no focus indicator on ${describe(element)}`];
  }

  return { isSettled, kinds: () => buttons().map(kindOf), press, parts, english, cutOff, mouseOnly, tabStop };
})();
