/**
 * A widget that shows the free seats on the library's own website, at the position of its script element. See
 * docs/using/pages.md for the attributes. It is a classic script that imports nothing, sends no cookies and leaves all
 * styling to the site.
 */
(() => {
  const refreshMillis = 30_000;
  const answerMillisMax = 10_000;

  /** @type {Record<string, {free: string, closed: string, unknown: string}>} */
  const languages = {
    en: { free: '{free} of {seats} seats free', closed: 'closed', unknown: 'The number of free seats is not known.' },
    de: {
      free: '{free} von {seats} Plätzen frei', closed: 'geschlossen',
      unknown: 'Die Zahl der freien Plätze ist nicht bekannt.',
    },
    zh: { free: '{seats} 个座位中有 {free} 个空闲', closed: '已闭馆', unknown: '暂时无法获取空闲座位数。' },
  };

  /** @typedef {import('dlsms/api').components['schemas']['FreePlace']} FreePlace */

  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const { branch, area, language: wanted = document.documentElement.lang } = script.dataset;
  const language = Object.keys(languages).find((each) => wanted.toLowerCase().startsWith(each)) ?? 'en';
  const texts = languages[language];

  const list = document.createElement('ul');
  list.className = 'dlsms-free';
  list.lang = language;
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
    const name = place[/** @type {'name_en'} */ (`name_${language}`)] || place.name;
    const count = document.createElement('strong');
    count.textContent = open ? texts.free.replace('{free}', `${free}`).replace('{seats}', `${seats}`) : texts.closed;
    return item(open ? (free ? 'open' : 'full') : 'closed', `${name}: `, count);
  }

  async function refresh() {
    const stop = new AbortController();
    setTimeout(() => stop.abort(), answerMillisMax);
    const places = await fetch(new URL('/v1/free', script.src), { credentials: 'omit', signal: stop.signal })
      .then((answer) => answer.json())
      .then((answer) => chosen(answer.branches ?? []), () => []);
    list.replaceChildren(...(places.length ? places.map(line) : [item('unknown', texts.unknown)]));
  }

  const refreshIfSeen = () => document.hidden || refresh();
  setInterval(refreshIfSeen, refreshMillis);
  document.addEventListener('visibilitychange', refreshIfSeen);
  refresh();
})();
