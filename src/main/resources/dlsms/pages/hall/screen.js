/** Shows free seats on a screen in the hall. Once set up, it runs unattended for weeks. */

import { html, nothing, render } from '../lib/lit-html.js';
import { Problem } from '../shared/api/api.js';
import { loadOwnFeatures } from '../shared/domain/features.js';
import { signInMethods } from '../shared/api/session.js';
import { formatClock, isoDate, libraryNow, formatShortDay, formatEnd } from '../shared/base/times.js';
import { say } from '../shared/base/words.js';
import { findPlace } from '../shared/domain/places.js';
import { nameAndLogo, languageButtons, loadLibrary } from '../shared/ui/library.js';
import { hasAccount, isKeyRefused, isSetUp, askAsScreen, createAccount, useKey } from './account.js';
import { areaCards } from './areas.js';
import { freeSeatSummary } from './free.js';
import { OpeningHours } from './hours.js';
import { layOutPlan } from './layout.js';
import { deviceNotices, reloadNoticesIfDue } from './notices.js';
import { planView } from './plan.js';
import { ScreenSeats, sleep } from './seats.js';
import { unknownPlaceView } from './unknown-place.js';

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
    this.parameters = urlParameters;
    this.notice = '';
    this.isBusy = false;
    this.isReloading = false;
    /** The version of the settings and of the seats' positions for which the areas were loaded. */
    this.areasVersion = '';
    /** @type {Branch[]} */
    this.branches = [];
    /** @type {Area[]} */
    this.areas = [];
    /**
     * The id of the area that the address names. It is kept, so that the screen survives a renaming.
     * @type {string | undefined}
     */
    this.areaId = undefined;
    root.classList.add('wall');
    root.classList.toggle('light', urlParameters.has('light'));
  }

  async begin() {
    useKeyFromUrl();
    addEventListener('hashchange', () => useKeyFromUrl() && location.reload());
    this.show();
    loadLibrary(() => this.show());
    setInterval(() => this.tick(), tickMillis);
    addEventListener('resize', () => this.show());
    await this.run();
  }

  async run() {
    while (!this.seats && hasAccount()) {
      try {
        await this.loadBranch();
      } catch (error) {
        this.showProblem(error);
      }
      if (!this.seats) {
        await sleep(retryMillis);
      }
    }
  }

  async loadBranch() {
    this.branches = (await askAsScreen('/v1/branches')).branches;
    const name = this.parameters.get('branch');
    this.branch = name ? findPlace(this.branches, name) : this.branches[0];
    this.notice = this.branches.length ? '' : say('hall-empty');
    if (!this.branch) {
      this.show();
      return;
    }
    const id = this.branch.id ?? '';
    this.hours = new OpeningHours(id);
    await this.loadAreas();
    this.seats = new ScreenSeats(id, () => this.show());
  }

  /** Reloads the areas, their opening hours and the names of features. */
  async loadAreas() {
    this.areasLoadedAt = Date.now();
    this.branches = (await askAsScreen('/v1/branches')).branches;
    this.branch = this.branches.find((each) => each.id === this.branch?.id) ?? this.branch;
    this.areas = (await askAsScreen(`/v1/branches/${encodeURIComponent(this.branch?.id ?? '')}/areas`)).areas;
    await this.hours?.refresh(this.areas.map((each) => each.id ?? ''));
    await loadOwnFeatures(askAsScreen);
  }

  tick() {
    if (this.seats) {
      reloadNoticesIfDue(askAsScreen);
    }
    this.reloadAreasIfDue();
    this.show();
  }

  /** Reloads the areas after a change of the settings or the seats' positions, and as the loaded days run out. */
  async reloadAreasIfDue() {
    const version = [this.seats?.settingsVersion, this.seats?.layout].join();
    const isDue = version !== this.areasVersion || Date.now() - (this.areasLoadedAt ?? 0) > reloadMillis;
    if (this.seats && isDue && !this.isReloading) {
      this.isReloading = true;
      try {
        await this.loadAreas();
        this.areasVersion = version;
      } catch {
        await sleep(retryMillis); // the loaded hours stay valid for days
      }
      this.isReloading = false;
    }
  }

  /** @param {unknown} error */
  showProblem(error) {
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
    render(isSetUp() ? this.view() : this.setupView(), this.root);
  }

  view() {
    const [branchName, areaName] = [this.parameters.get('branch'), this.parameters.get('area')];
    if (branchName && !this.branch && this.branches.length) {
      return messageView(unknownPlaceView(branchName, this.branches, (id) => this.urlOf({ id }, areaName ?? '')));
    }
    if (!this.seats?.lastDataAt) {
      return messageView(html`<p role="status">${this.notice}</p>`);
    }
    this.areaId = (this.areas.find((each) => each.id === this.areaId) ?? findPlace(this.areas, areaName))?.id;
    return areaName && !this.areaId
      ? messageView(unknownPlaceView(areaName, this.areas, (id) => this.urlOf(this.branch, id)))
      : this.displayView();
  }

  setupView() {
    const methods = signInMethods(() => this.show());
    const problem = isKeyRefused() ? say('screen-invalid') : this.notice;
    return html`
      <main class="welcome">
        <h1>${say('hall-title')}</h1>
        ${!methods ? nothing : methods.registration ? this.registerButton() : keyForm()}
        ${problem ? html`<p class="alert" role="alert">${problem}</p>` : nothing}
        ${languageButtons()}
      </main>`;
  }

  registerButton() {
    return html`<p>${say('hall-welcome')}</p>
      <button class="main wide" ?disabled=${this.isBusy} @click=${() => this.setUp()}>${say('hall-set-up')}</button>`;
  }

  async setUp() {
    const isRunning = hasAccount();
    this.isBusy = true;
    this.show();
    try {
      await createAccount(say('hall-account'));
      this.notice = '';
    } catch (error) {
      this.showProblem(error);
    } finally {
      this.isBusy = false;
      this.show();
    }
    if (!isRunning) {
      await this.run();
    }
  }

  displayView() {
    const now = libraryNow();
    const seats = [...(this.seats?.seats.values() ?? [])];
    const hours = /** @type {OpeningHours} */ (this.hours);
    const area = this.areas.find((each) => each.id === this.areaId);
    const shownSeats = seats.filter((each) => !area || each.area === area.id);
    const layout =
      area
      && layOutPlan(
        shownSeats,
        area.plan?.shapes ?? [],
        { width: innerWidth, height: innerHeight },
        !this.parameters.has('upright'),
        area.picture,
      );
    // Freeze the seat counts while offline. Otherwise seats would appear to become free as reservations end.
    const isStale = this.isStale();
    const seatDataTime = isStale ? new Date(now.getTime() - (this.seats?.silentMillis() ?? 0)) : now;
    const textValues = { time: formatTimeWithDay(seatDataTime, now) };
    const banners = deviceNotices(this.branch?.id);
    const isWithinHours = Boolean(hours.nextClosing(area?.id ?? '', now));
    const isOpen = freeSeatSummary(shownSeats, seatDataTime, isWithinHours).kind !== 'closed';
    const hoursText = isWithinHours && !isOpen ? say('hall-closed') : this.openingText(area?.id ?? '', now);
    this.root.classList.toggle('stale', isStale);
    this.root.classList.toggle('plan', Boolean(layout));
    // The column beside a plan has no room for a notice.
    this.root.classList.toggle('beside', Boolean(layout?.isBeside) && !banners.length);
    return html`
      <header><h1>${area ? area.name : isStale ? say('hall-then', textValues) : say('hall-now')}</h1>
        <p class="where"><a href=${this.urlOf(this.branch)}>${this.branch?.name}</a></p>
        <time>${formatClock(now)}</time>
        ${banners.length ? html`<div class="notices">${banners}</div>` : nothing}</header>
      ${this.parameters.get('branch') ? nothing : this.branchLinks()}
      ${
        layout
          ? planView(layout, seatDataTime, isOpen)
          : areaCards(this.areas, seats, hours, { now, known: seatDataTime }, (id) => this.urlOf(this.branch, id))
      }
      <footer>${nameAndLogo()}<p role="status" class=${isStale ? 'lost' : nothing}>${
        isStale ? say('hall-lost', textValues) : isOpen ? say('hall-hint') : ''
      }</p><p>${hoursText}</p></footer>`;
  }

  /** Renders links to all branches. They are hidden once a branch has been chosen. */
  branchLinks() {
    return html`<nav aria-label=${say('hall-choose')}>${this.branches.map(
      (each) => html`
      <a href=${this.urlOf(each)} aria-current=${each === this.branch ? 'true' : nothing}>${each.name}</a>`,
    )}</nav>`;
  }

  /** @param {{id?: string} | undefined} branch @param {string} [area] */
  urlOf(branch, area) {
    const query = new URLSearchParams({ branch: branch?.id ?? '', ...(area && { area }) });
    return `?${query}${['light', 'upright'].map((each) => (this.parameters.has(each) ? `&${each}` : '')).join('')}`;
  }

  isStale() {
    return (this.seats?.silentMillis() ?? 0) > staleMillis;
  }

  /** @param {string} area empty for the whole branch @param {Date} now */
  openingText(area, now) {
    const closingTime = this.hours?.nextClosing(area, now);
    if (closingTime) {
      return this.hours?.isEndless(closingTime, now) ? '' : say('hall-open', { time: formatEnd(closingTime, now) });
    }
    const openingTime = this.hours?.nextOpening(area, now);
    return !openingTime ? say('hall-closed') : say('hall-opens', { time: formatTimeWithDay(openingTime, now) });
  }
}

/** @param {unknown} content */
const messageView = (content) => html`<main class="welcome"><h1>${say('hall-title')}</h1>${content}</main>`;

/** Stores a key that is in the URL, and removes it there, where passers-by could read it. Returns whether it did. */
function useKeyFromUrl() {
  const hasKey = location.hash.startsWith('#key=');
  if (hasKey) {
    useKey(location.hash);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return hasKey;
}

/** @param {SubmitEvent} event */
function onKeySubmit(event) {
  event.preventDefault();
  useKey(String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('key')));
  location.reload();
}

const keyForm = () => html`
  <p>${say('hall-needs-key')}</p>
  <form @submit=${onKeySubmit}>
    <label>${say('screen-key')}
      <input name="key" required autocomplete="off" autocapitalize="off" spellcheck="false"></label>
    <button class="main wide">${say('hall-set-up')}</button>
  </form>`;

/**
 * Formats a time, adding the date unless it is today.
 * @param {Date} moment
 * @param {Date} now
 */
const formatTimeWithDay = (moment, now) =>
  `${isoDate(moment) === isoDate(now) ? '' : `${formatShortDay(moment)} `}${formatClock(moment)}`;
