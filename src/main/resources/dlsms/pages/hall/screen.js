/** Shows free seats on a screen in the hall. Once set up, it runs unattended for weeks. */

import { Problem } from '../api.js';
import { html, nothing, render } from '../lib/lit-html.js';
import { brand, languageButtons, loadLibrary } from '../library.js';
import { clock, date, libraryNow, shortDay } from '../times.js';
import { say } from '../words.js';
import { hasAccount, isSetUp, read, setUp } from './account.js';
import { areaCards } from './areas.js';
import { Hours } from './hours.js';
import { arrange } from './layout.js';
import { planOf } from './plan.js';
import { ScreenSeats, sleep } from './seats.js';

/** @typedef {import('dlsms/api').components['schemas']['Branch']} Branch */
/** @typedef {import('dlsms/api').components['schemas']['Area']} Area */

const tickMillis = 1_000;
const retryMillis = 5_000;
const reloadMillis = 15 * 60_000;

/** After this time without an update, the screen warns that the seat data may be stale. */
const staleMillis = 60_000;

export class Screen {
  /** @param {HTMLElement} root @param {URLSearchParams} urlParameters */
  constructor(root, urlParameters) {
    this.root = root;
    this.wanted = urlParameters;
    this.notice = '';
    this.isBusy = false;
    /** @type {Branch[]} */
    this.branches = [];
    /** @type {Area[]} */
    this.areas = [];
    root.classList.add('wall');
    root.classList.toggle('light', urlParameters.has('light'));
  }

  async begin() {
    this.show();
    loadLibrary(() => this.show());
    setInterval(() => this.tick(), tickMillis);
    addEventListener('resize', () => this.show());
    await this.run();
  }

  async run() {
    while (!this.seats && hasAccount()) {
      try {
        await this.findPlaces();
      } catch (error) {
        this.fail(error);
      }
      if (!this.seats) {
        await sleep(retryMillis);
      }
    }
  }

  async findPlaces() {
    this.branches = (await read('/v1/branches')).branches;
    this.branch = this.branches.find((each) => each.id === this.wanted.get('branch')) ?? this.branches[0];
    this.notice = this.branch ? '' : say('hall-empty');
    if (!this.branch) {
      this.show();
      return;
    }
    const id = this.branch.id ?? '';
    this.hours = new Hours(id);
    await this.findAreas();
    this.seats = new ScreenSeats(id, () => this.show());
  }

  /** Reloads the areas and opening hours. */
  async findAreas() {
    this.lookedAt = Date.now();
    this.branches = (await read('/v1/branches')).branches;
    this.branch = this.branches.find((each) => each.id === this.branch?.id) ?? this.branch;
    this.areas = (await read(`/v1/branches/${encodeURIComponent(this.branch?.id ?? '')}/areas`)).areas;
    await this.hours?.refresh(this.areas.map((each) => each.id ?? ''));
  }

  tick() {
    // Reload the area when its seats have moved, because staff have probably moved tables and walls too.
    const hasMoved = this.wanted.has('area') && this.seats?.layout !== this.layout;
    this.layout = this.seats?.layout;
    if (this.seats && (hasMoved || Date.now() - (this.lookedAt ?? 0) > reloadMillis)) {
      this.findAreas().catch(() => {}); // the loaded hours stay valid for days
    }
    this.show();
  }

  /** @param {unknown} error */
  fail(error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    this.notice = error.message;
    error.afterOutage(() => {
      this.notice = this.notice === error.message ? '' : this.notice;
      this.show();
    });
    this.show();
  }

  show() {
    this.root.classList.remove('plan', 'beside');
    render(!isSetUp() ? this.welcome() : this.seats?.heardAt ? this.wall() : this.waiting(), this.root);
  }

  waiting() {
    return html`<main class="welcome"><h1>${say('hall-title')}</h1>
      <p role="status">${this.notice}</p></main>`;
  }

  welcome() {
    return html`
      <main class="welcome">
        <h1>${say('hall-title')}</h1>
        <p>${say('hall-welcome')}</p>
        <button class="main wide" ?disabled=${this.isBusy} @click=${() => this.setUp()}>${say('hall-set-up')}</button>
        ${this.notice ? html`<p class="alert" role="alert">${this.notice}</p>` : nothing}
        ${languageButtons()}
      </main>`;
  }

  async setUp() {
    const isRunning = hasAccount();
    this.isBusy = true;
    this.show();
    try {
      await setUp(say('hall-account'));
      this.notice = '';
    } catch (error) {
      this.fail(error);
    } finally {
      this.isBusy = false;
      this.show();
    }
    if (!isRunning) {
      await this.run();
    }
  }

  wall() {
    const now = libraryNow();
    const seats = [...(this.seats?.seats.values() ?? [])];
    const hours = /** @type {Hours} */ (this.hours);
    const area = this.areas.find((each) => each.id === this.wanted.get('area'));
    const layout =
      area
      && arrange(
        seats.filter((each) => each.area === area.id),
        area.plan?.shapes ?? [],
        { width: innerWidth, height: innerHeight },
        !this.wanted.has('upright'),
        area.picture,
      );
    // Freeze the seat counts while offline. Otherwise seats would appear to become free as reservations end.
    const isStale = this.isStale();
    const seatDataTime = isStale ? new Date(now.getTime() - (this.seats?.silentMillis() ?? 0)) : now;
    const textValues = { time: formatTimeWithDay(seatDataTime, now) };
    this.root.classList.toggle('stale', isStale);
    this.root.classList.toggle('plan', Boolean(layout));
    this.root.classList.toggle('beside', Boolean(layout?.isBeside));
    return html`
      <header><h1>${area ? area.name : isStale ? say('hall-then', textValues) : say('hall-now')}</h1>
        <p class="where"><a href=${this.address(this.branch)}>${this.branch?.name}</a></p>
        <time>${clock(now)}</time></header>
      ${this.wanted.get('branch') === this.branch?.id ? nothing : this.choice()}
      ${
        layout
          ? planOf(layout, seatDataTime, Boolean(hours.closes(area.id ?? '', now)))
          : areaCards(this.areas, seats, hours, { now, known: seatDataTime }, (id) => this.address(this.branch, id))
      }
      <footer>${brand()}<p role="status" class=${isStale ? 'lost' : nothing}>${
        isStale ? say('hall-lost', textValues) : hours.closes('', now) ? say('hall-hint') : ''
      }</p><p>${this.opening(now)}</p></footer>`;
  }

  /** Renders links to all branches. They are hidden once a branch has been chosen. */
  choice() {
    return html`<nav aria-label=${say('hall-choose')}>${this.branches.map(
      (each) => html`
      <a href=${this.address(each)} aria-current=${each === this.branch ? 'true' : nothing}>${each.name}</a>`,
    )}</nav>`;
  }

  /** @param {Branch | undefined} branch @param {string} [area] */
  address(branch, area) {
    const query = new URLSearchParams({ branch: branch?.id ?? '', ...(area && { area }) });
    return `?${query}${['light', 'upright'].map((each) => (this.wanted.has(each) ? `&${each}` : '')).join('')}`;
  }

  isStale() {
    return (this.seats?.silentMillis() ?? 0) > staleMillis;
  }

  /** @param {Date} now */
  opening(now) {
    const closingTime = this.hours?.closes('', now);
    if (closingTime) {
      return this.hours?.isEndless(closingTime, now) ? '' : say('hall-open', { time: clock(closingTime) });
    }
    const openingTime = this.hours?.opens('', now);
    return !openingTime ? say('hall-closed') : say('hall-opens', { time: formatTimeWithDay(openingTime, now) });
  }
}

/**
 * Formats a time, adding the date unless it is today.
 * @param {Date} moment
 * @param {Date} now
 */
const formatTimeWithDay = (moment, now) =>
  `${date(moment) === date(now) ? '' : `${shortDay(moment)} `}${clock(moment)}`;
