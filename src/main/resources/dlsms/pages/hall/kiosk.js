/**
 * A public kiosk at which users check in, take a free seat or check out. Sign-in is temporary: the token is kept only
 * in memory, and everything is cleared after 15 seconds without input, or when somebody scans a card.
 * Other pages end a session by loading a new document. The kiosk can't, because it would miss the scanner's keys, so
 * all of a user's state must be in the `KioskVisit`.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { abandonRequests, ask, Problem } from '../shared/api/api.js';
import { refusalText } from '../shared/api/refusals.js';
import { discardStoredSession, signInMethods, universityLinks } from '../shared/api/session.js';
import { language, say, switchLanguage } from '../shared/base/words.js';
import { findPlace } from '../shared/domain/places.js';
import { languageButtons } from '../shared/ui/library.js';
import '../shared/ui/prompts.js';
import { deviceNotices, reloadNoticesIfDue } from './notices.js';
import { ScanDetector } from '../shared/base/scanner.js';
import { unknownPlaceView } from './unknown-place.js';
import { isServerReachable, reloadIfChanged } from './version.js';
import { KioskVisit } from './visit.js';

const idleSecondsMax = 15;
const warnSeconds = 5;

/** The idle time that is allowed while the user reads the terms of use or fetches a code from their app. */
const readingSecondsMax = 60;

const findOpenDialog = () => document.querySelector('dialog[open]');

const versionCheckMillis = 600_000;

/** Storage key for the kiosk's default language, which is restored after each user. */
const defaultLanguageKey = 'dlsms.kiosk-language';

/** Storage key for the kiosk's query string, which is restored after a sign-in at the university. */
const queryStorageKey = 'dlsms.kiosk-address';

/** Whether CSS can mask a text field. The kiosk avoids password fields, because browsers offer to save passwords. */
const canMaskText = CSS.supports('-webkit-text-security', 'disc');

export class Kiosk {
  /**
   * @param {HTMLElement} root
   * @param {string} branch the branch id, or empty for the first branch
   */
  constructor(root, branch) {
    this.root = root;
    this.branch = branch;
    /** The id of that branch, or empty until it has been found. */
    this.branchId = '';
    /** @type {import('../shared/domain/places.js').Place[]} */
    this.branches = [];
    /** @type {KioskVisit | undefined} */
    this.visit = undefined;
    this.notice = '';
    this.isBusy = false;
    this.hasCookie = false;
    this.scanDetector = new ScanDetector();
    this.touchedAt = Date.now();
    this.renewedAt = Date.now();
    root.classList.add('kiosk');
  }

  async begin() {
    sessionStorage.setItem(defaultLanguageKey, sessionStorage.getItem(defaultLanguageKey) ?? language);
    for (const each of ['pointerdown', 'keydown', 'input', 'wheel']) {
      addEventListener(
        each,
        () => {
          this.touchedAt = Date.now();
        },
        true,
      );
    }
    addEventListener('keydown', (event) => this.onKey(event), true);
    setInterval(() => this.tick(), 1000);
    const parameters = new URLSearchParams(location.search);
    const savedQuery = sessionStorage.getItem(queryStorageKey);
    const isBackFromSignIn = parameters.has('signed-in') || parameters.has('refused');
    if (isBackFromSignIn) {
      // Signing in also opened a session on the CAS server. End that session by loading the sign-out page in a hidden
      // frame.
      document.body.append(Object.assign(document.createElement('iframe'), { hidden: true, src: '/sign-out/kiosk' }));
    }
    if (savedQuery && isBackFromSignIn) {
      history.replaceState(null, '', savedQuery);
      this.branch = new URLSearchParams(savedQuery).get('branch') ?? '';
    }
    sessionStorage.setItem(queryStorageKey, location.search);
    this.notice = parameters.has('refused') ? refusalText({ reason: parameters.get('refused') ?? '' }) : '';
    this.show();
    this.focus();
    this.reloadNotices();
    this.hasCookie = true;
    discardStoredSession();
    if (parameters.has('signed-in')) {
      await this.attempt(() => new KioskVisit(undefined, this.branch).begin());
    } else {
      // End any session that staff left behind when they set up the kiosk, so that students can't use it.
      await this.signOut();
    }
  }

  /** Ends the browser's cookie session, such as one from a sign-in at the university. */
  async signOut() {
    try {
      await ask('/v1/sessions/current', { verb: 'DELETE' });
      this.hasCookie = false;
    } catch {
      // Sign-out is retried when the kiosk is idle.
    }
  }

  secondsLeft() {
    const max = findOpenDialog() ? readingSecondsMax : idleSecondsMax;
    return max - Math.floor((Date.now() - this.touchedAt) / 1000);
  }

  tick() {
    if (this.secondsLeft() <= 0) {
      this.resetVisit();
      if (Date.now() - this.renewedAt > versionCheckMillis) {
        this.renewedAt = Date.now();
        reloadIfChanged();
      }
    } else if (this.visit) {
      this.show();
    }
    this.reloadNotices();
  }

  async reloadNotices() {
    if (!(await reloadNoticesIfDue())) {
      return;
    }
    if (!this.branchId) {
      const answer = await ask('/v1/free', { token: '' }).catch(() => undefined);
      this.branches = answer?.branches ?? this.branches;
      this.branchId = (this.branch ? findPlace(this.branches, this.branch) : this.branches[0])?.id ?? '';
    }
    this.show();
  }

  /**
   * Starts anew when the next person scans a card, wherever the focus is.
   * @param {KeyboardEvent} event
   */
  onKey(event) {
    const scannedId = this.scanDetector.read(event);
    if (scannedId) {
      event.preventDefault();
      event.stopPropagation();
      this.endVisit();
      const [idField, passwordField] = this.root.querySelectorAll('input');
      idField.value = scannedId;
      passwordField.focus();
    } else if (/^\S$/.test(event.key) && !event.ctrlKey && !event.metaKey && !document.querySelector('input')) {
      // The visit has no field, so this key starts an ID, however slowly it is typed. It goes to the new form.
      this.endVisit();
    }
  }

  /** Discards the user's token, data, requests, dialogs and input, and shows an empty sign-in form. */
  endVisit() {
    const needsNewForm = this.visit || !this.isUntouched();
    abandonRequests();
    this.touchedAt = Date.now();
    this.visit = undefined;
    this.notice = '';
    this.isBusy = false;
    document.querySelectorAll('dialog[open]').forEach((each) => each.dispatchEvent(new Event('cancel')));
    if (this.hasCookie) {
      this.signOut();
    }
    if (needsNewForm) {
      render(nothing, this.root); // discards the fields and their input
    }
    this.show();
    this.focus();
  }

  /** Ends the visit, and returns to the kiosk's own language. */
  resetVisit() {
    this.endVisit();
    const defaultLanguage = sessionStorage.getItem(defaultLanguageKey) ?? language;
    if (defaultLanguage !== language) {
      isServerReachable().then((isReachable) => isReachable && switchLanguage(defaultLanguage));
    }
  }

  /** Focuses the first field, because card scanners type into the focused field. */
  focus() {
    this.root.querySelector('input')?.focus();
  }

  isUntouched() {
    const fields = [...this.root.querySelectorAll('input')];
    return !this.notice && fields.every((each) => !each.value);
  }

  show() {
    render(this.visit ? this.visitView(this.visit) : this.signInView(), this.root);
  }

  /** @param {unknown} content @param {string} [userName] */
  page(content, userName) {
    const notices = deviceNotices(this.branchId);
    return html`
      <main>
        <header><h1>${say('kiosk-title')}</h1>
          ${userName ? html`<p class="who"><bdi>${userName}</bdi></p>` : nothing}</header>
        <div class="task">${content}</div>
        ${notices.length ? html`<div class="notices">${notices}</div>` : nothing}
      </main>`;
  }

  signInView() {
    const methods = signInMethods(() => this.show());
    const urlOf = (/** @type {string} */ branch) => `?kiosk&${new URLSearchParams({ branch })}`;
    return this.page(html`
      ${this.branches.length && !this.branchId ? unknownPlaceView(this.branch, this.branches, urlOf) : nothing}
      ${methods?.university ? html`<p class="university">${universityLinks(methods, '/hall?kiosk')}</p>` : nothing}
      <form novalidate autocomplete="off" @submit=${(/** @type {SubmitEvent} */ event) => this.signIn(event)}>
        <label>${say('kiosk-id')} <input name="student_id" autocomplete="off" autocapitalize="off" spellcheck="false"
          required></label>
        <label>${say('field-password')} <input name="password" class="secret" type=${canMaskText ? 'text' : 'password'}
          autocomplete="off" autocapitalize="off" spellcheck="false" required></label>
        <div class="bar">${this.errorAlert()}
          <button class="main wide" ?disabled=${this.isBusy}>${say('kiosk-next')}</button></div>
      </form>
      ${languageButtons()}`);
  }

  errorAlert() {
    return this.notice ? html`<p class="alert" role="alert">${this.notice}</p>` : nothing;
  }

  /** @param {KioskVisit} visit */
  visitView(visit) {
    const seconds = this.secondsLeft();
    const { confirmationText } = visit;
    return this.page(
      html`
      ${visit.view(this.isBusy, (work) => this.attempt(work))}
      <div class="bar">
        ${confirmationText ? html`<p class="done-now" role="status">✓ ${confirmationText}</p>` : nothing}
        ${this.errorAlert()}
        <button class="wide done" @click=${() => this.resetVisit()}>${say('kiosk-done')}</button>
        <p class="small left">${seconds <= warnSeconds ? say('kiosk-left', { seconds }) : ''}</p>
      </div>`,
      visit.userName,
    );
  }

  /** @param {SubmitEvent} event */
  signIn(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const emptyField = [...form.querySelectorAll('input')].find((each) => !each.value.trim());
    if (emptyField) {
      // A card scanner sends Enter after the number, which submits the form before the other fields are filled in.
      emptyField.focus();
      return;
    }
    const body = Object.fromEntries(new FormData(form));
    const [, passwordField] = form.querySelectorAll('input');
    passwordField.value = ''; // after a refusal, the user types it anew, and the next person must not find it
    passwordField.focus();
    this.attempt(async () => {
      const { token } = await ask('/v1/sessions', { verb: 'POST', body, token: '' });
      return new KioskVisit(token, this.branchId || this.branch).begin();
    });
  }

  /**
   * Runs an action and shows any refusal. If the kiosk has been reset meanwhile, the result is discarded.
   * @param {() => Promise<KioskVisit>} work
   */
  async attempt(work) {
    const attemptToken = {};
    this.attempted = attemptToken;
    const isAbandoned = () => this.attempted !== attemptToken || !this.isBusy;
    this.isBusy = true;
    this.notice = '';
    this.show();
    try {
      const visit = await work();
      if (!isAbandoned()) {
        this.visit = visit;
      }
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      if (!isAbandoned() && error.isSignedOut) {
        this.endVisit();
        this.notice = error.message;
        this.show();
      } else if (!isAbandoned()) {
        this.notice = error.message;
        error.afterOutage(() => {
          this.notice = this.notice === error.message ? '' : this.notice;
          this.show();
        });
      }
    } finally {
      if (!isAbandoned()) {
        this.isBusy = false;
        this.touchedAt = Date.now(); // waiting for a response is not idle time
        this.show();
        if (this.visit?.actionAwaitingCode) {
          this.focus();
        }
      }
    }
  }
}
