/**
 * A widget that shows the free seats on the library's own website, at the position of its script element. See
 * docs/using/pages.md for the attributes. It is a classic script that sends no cookies and leaves all styling
 * to the site.
 */
(async () => {
  const refreshMillis = 30_000;
  const answerMillisMax = 10_000;

  /** @typedef {import('dlsms/api').components['schemas']['FreePlace']} FreePlace */

  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { branch, area, language: wanted = document.documentElement.lang } = script.dataset;
  const tag = wanted.match(/^[a-z]{2,3}(-[a-z0-9]{2,8}){0,3}/i)?.[0] ?? 'und';
  /** @type {import('./language.js').Section} */
  const { language, direction, texts, englishPlurals } = (
    await import(new URL(`/texts/${tag}/widget.js`, script.src).href)
  ).default;
  const plurals = new Intl.PluralRules(englishPlurals.includes('free') ? 'en' : language);

  const list = document.createElement('ul');
  list.className = 'dlsms-free';
  list.lang = language;
  list.dir = direction;
  script.after(list);

  /**
   * Returns all branches, the areas of the chosen branch, or the chosen area.
   * @param {FreePlace[]} branches
   */
  function chosen(branches) {
    const areas = branches.find((each) => each.id === branch)?.areas ?? [];
    return branch ? areas.filter((each) => !area || each.id === area) : branches;
  }

  /** @param {string} kind @param {...(string | Node)} content */
  function item(kind, ...content) {
    const element = document.createElement('li');
    element.className = `dlsms-${kind}`;
    element.append(...content);
    return element;
  }

  /** @param {FreePlace} place */
  function line({ open, free = 0, seats = 0, ...place }) {
    const tags = language.split('-').map((_, dropped, parts) => parts.slice(0, parts.length - dropped).join('-'));
    const name = tags.map((each) => place.names?.[each]).find(Boolean) ?? place.name;
    const count = document.createElement('strong');
    const text = texts[`free_${plurals.select(seats)}`] ?? texts.free_other ?? texts.free;
    count.textContent = open
      ? text.replace(/\{\{free\}\}/g, `${free}`).replace(/\{\{seats\}\}/g, `${seats}`)
      : texts.closed;
    return item(open ? (free ? 'open' : 'full') : 'closed', `${name}: `, count);
  }

  async function refresh() {
    const stop = new AbortController();
    setTimeout(() => stop.abort(), answerMillisMax);
    const places = await fetch(new URL('/v1/free', script.src), { credentials: 'omit', signal: stop.signal })
      .then((answer) => answer.json())
      .then(
        (answer) => chosen(answer.branches ?? []),
        () => [],
      );
    list.replaceChildren(...(places.length ? places.map(line) : [item('unknown', texts.unknown)]));
  }

  const refreshIfSeen = () => document.hidden || refresh();
  setInterval(refreshIfSeen, refreshMillis);
  document.addEventListener('visibilitychange', refreshIfSeen);
  refresh();
})();
