/**
 * A widget that shows the free seats on the library's own website, at the position of its script element. See
 * docs/api/embedding.md for the attributes. It is a classic script that sends no cookies and leaves all styling
 * to the site.
 */
(async () => {
  const refreshMillis = 30_000;
  const responseMillisMax = 10_000;

  /** @typedef {import('dlsms/api').components['schemas']['FreePlace']} FreePlace */

  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { branch, area, language: requestedLanguage = document.documentElement.lang } = script.dataset;
  const tag = requestedLanguage.match(/^[a-z]{2,3}(-[a-z0-9]{2,8}){0,3}/i)?.[0] ?? 'und';
  /** @type {{language: string, direction: string, texts: Record<string, string>, englishPlurals: string[]}} */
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
  function selectPlaces(branches) {
    if (!branch) {
      return branches;
    }
    const areas = findPlaces(branches, branch)[0]?.areas ?? [];
    return area ? findPlaces(areas, area) : areas;
  }

  /**
   * Returns the place with this id, or else those with this name in any language.
   * @param {FreePlace[]} places
   * @param {string} text
   */
  function findPlaces(places, text) {
    const key = (name = '') => name.normalize('NFKC').replace(/\s+/g, ' ').trim().toUpperCase();
    const hasName = (/** @type {FreePlace} */ { name, names = {} }) =>
      [name, ...Object.values(names)].some((each) => key(each) === key(text));
    const byId = places.find(({ id }) => id === text) ?? places.find(({ id }) => key(id) === key(text));
    return byId ? [byId] : places.filter(hasName);
  }

  /** @param {string} kind @param {...(string | Node)} content */
  function createItem(kind, ...content) {
    const element = document.createElement('li');
    element.className = `dlsms-${kind}`;
    element.append(...content);
    return element;
  }

  /** @param {FreePlace} place */
  function createPlaceItem({ open, free = 0, seats = 0, ...place }) {
    const tags = language.split('-').map((_, dropped, parts) => parts.slice(0, parts.length - dropped).join('-'));
    const name = tags.map((each) => place.names?.[each]).find(Boolean) ?? place.name;
    const count = document.createElement('strong');
    const text = texts[`free_${plurals.select(seats)}`] ?? texts.free_other ?? texts.free;
    count.textContent = open
      ? text.replace(/\{\{free\}\}/g, `${free}`).replace(/\{\{seats\}\}/g, `${seats}`)
      : texts.closed;
    return createItem(open ? (free ? 'open' : 'full') : 'closed', `${name}: `, count);
  }

  async function refresh() {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), responseMillisMax);
    const places = await fetch(new URL('/v1/free', script.src), { credentials: 'omit', signal: controller.signal })
      .then((answer) => answer.json())
      .then(
        (answer) => selectPlaces(answer.branches ?? []),
        () => [],
      );
    list.replaceChildren(...(places.length ? places.map(createPlaceItem) : [createItem('unknown', texts.unknown)]));
  }

  const refreshIfVisible = () => document.hidden || refresh();
  setInterval(refreshIfVisible, refreshMillis);
  document.addEventListener('visibilitychange', refreshIfVisible);
  refresh();
})();
