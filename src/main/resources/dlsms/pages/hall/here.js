/**
 * The screen that shows the rotating presence code. It measures time only with `performance.now`, because display
 * devices often have a wrong clock.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { formatDay, libraryNow, parseTime } from '../shared/base/times.js';
import { say } from '../shared/base/words.js';
import '../shared/ui/prompts.js';
import { deviceNotices, reloadNoticesIfDue } from './notices.js';
import { reloadIfChanged } from './version.js';

/** @typedef {import('dlsms/api').components['schemas']['ScreenCode']} ScreenCode */
/** @typedef {import('dlsms/api').components['schemas']['FreePlace']} FreePlace */

const deviceKeyStorageKey = 'dlsms.screen-key';
const codeLifetimeMillis = 30_000;

/** The maximum polling interval, short enough to keep the free-seat counts current. */
const pollMillisMax = 10_000;
const retryMillis = 3_000;
const qrCodeTimeoutMillis = 3_000;

/** How long an outdated code stays on the screen while the next one is loading. */
const graceMillis = 5_000;

/** The screen starts showing a warning two weeks before its key expires. */
const expiryWarningMillis = 14 * 24 * 3_600_000;

const root = /** @type {HTMLElement} */ (document.getElementById('here'));

const state = {
  key: localStorage.getItem(deviceKeyStorageKey) ?? '',
  isInvalid: false,
  isLost: false,
  /** @type {ScreenCode | undefined} */
  code: undefined,
  /** The QR code as a data URL, or empty if only the digits can be shown. */
  picture: '',
  /** The value of `performance.now` at which the code changes. */
  changeAt: 0,
  /** @type {FreePlace[]} */
  branches: [],
  areCountsFresh: false,
  /** The refresh counter, used to ignore stale responses. */
  round: 0,
};

/** @type {ReturnType<typeof setTimeout> | undefined} */
let refreshTimer;

/** @param {string} text a screen key, or a URL that contains one */
function useKey(text) {
  state.key = text.replace(/^.*#key=/, '').trim();
  Object.assign(state, { isInvalid: false, isLost: false, code: undefined });
  localStorage.setItem(deviceKeyStorageKey, state.key);
}

/** Starts the screen. Removes the key from the URL, where passers-by could read it. */
function begin() {
  const urlKey = new URLSearchParams(location.hash.slice(1)).get('key');
  if (urlKey) {
    useKey(urlKey);
    history.replaceState(null, '', location.pathname + location.search);
  }
  refresh();
}

async function refresh() {
  clearTimeout(refreshTimer);
  const refreshNumber = ++state.round;
  show();
  if (!state.key) {
    return;
  }
  const stateUpdate = await fetchCode();
  if (refreshNumber !== state.round) {
    return;
  }
  if (state.isLost && !stateUpdate.isLost) {
    reloadIfChanged();
  }
  Object.assign(state, stateUpdate);
  const remainingMillis = Math.max(state.changeAt - performance.now(), 0);
  const delayMillis = state.isInvalid
    ? codeLifetimeMillis
    : state.isLost
      ? retryMillis
      : Math.min(remainingMillis + 100, pollMillisMax);
  refreshTimer = setTimeout(refresh, delayMillis);
  show();
  fetchFreeCounts();
  reloadNoticesIfDue();
}

/** @returns {Promise<Partial<typeof state>>} */
async function fetchCode() {
  try {
    const code = await ask('/v1/presence:code', { verb: 'POST', body: { key: state.key }, token: '' });
    const changeAt = performance.now() + (code.change_millis ?? 0);
    const isSame = code.scan_code === state.code?.scan_code;
    const picture = isSame && state.picture ? state.picture : await fetchPicture(code.scan_code);
    return { code, changeAt, picture, isLost: false, isInvalid: false };
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    const isInvalid = error.reason === 'DEVICE_KEY_INVALID' || error.field === 'key';
    return isInvalid ? { isInvalid, isLost: false, code: undefined } : { isLost: true };
  }
}

/**
 * Fetches the QR code image in advance, so that it changes together with the digits.
 * @param {string} code
 */
async function fetchPicture(code) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), qrCodeTimeoutMillis);
  try {
    const query = new URLSearchParams({ address: `${location.origin}/#here/${code}` });
    const answer = await fetch(`/code.svg?${query}`, { signal: controller.signal, cache: 'no-store' });
    return answer.ok ? `data:image/svg+xml,${encodeURIComponent(await answer.text())}` : '';
  } catch {
    return '';
  }
}

async function fetchFreeCounts() {
  const answer = await ask('/v1/free', { token: '' }).catch(() => undefined);
  state.areCountsFresh = answer !== undefined;
  state.branches = answer?.branches ?? state.branches;
  show();
}

function show() {
  document.title = say('screen-title');
  root.className = new URLSearchParams(location.search).has('light') ? 'wall here light' : 'wall here';
  render(state.key && !state.isInvalid ? html`${header()}${codePanel()}${footer()}` : keyForm(), root);
}

function header() {
  const { code } = state;
  const branch = state.branches.find((each) => each.id === code?.branch);
  const place = code?.area ? branch?.areas?.find((each) => each.id === code.area) : branch;
  const name = [branch?.name ?? code?.branch, code?.area && (place?.name ?? code.area)].filter(Boolean).join(' · ');
  return html`
    <header>
      <h1>${name || say('screen-title')}</h1>
      ${
        place && state.areCountsFresh && !state.isLost
          ? html`<p class=${place.free ? 'free-now' : 'free-now none'}>${
              place.open
                ? say('screen-free', { free: place.free ?? 0, all: place.seats ?? 0, count: place.seats ?? 0 })
                : say('hall-closed')
            }</p>`
          : nothing
      }
    </header>`;
}

function codePanel() {
  const remainingMillis = state.changeAt - performance.now();
  if (!state.code || remainingMillis < -graceMillis) {
    return html`<main class="shown"><div role="status">${
      state.code || state.isLost
        ? html`
      <h2>${say('screen-lost')}</h2><p>${say('screen-lost-hint')}</p>`
        : say('here.wait')
    }</div></main>`;
  }
  const digits = state.code.digits ?? '';
  return html`
    <main class="shown">
      ${state.picture ? html`<img src=${state.picture} alt=${say('screen-picture')}>` : nothing}
      <div>
        <h2>${say('screen-scan')}</h2>
        <p>${say('screen-type', { host: location.host })}</p>
        <p class="six" translate="no">${digits.slice(0, 3)} ${digits.slice(3)}</p>
        <progress value=${Math.max(remainingMillis, 0) / codeLifetimeMillis} aria-hidden="true"></progress>
        ${deviceNotices(state.code.branch)}
      </div>
    </main>`;
}

function footer() {
  const end = parseTime(state.code?.key_expire_time);
  const isExpiringSoon = state.code && end.getTime() - libraryNow().getTime() < expiryWarningMillis;
  return html`
    <footer>
      <p>${say('here.staff')}</p>
      ${isExpiringSoon ? html`<p class="expires">${say('screen-expires', { day: formatDay(end) })}</p>` : nothing}
    </footer>`;
}

/** @param {SubmitEvent} event */
function onKeySubmit(event) {
  event.preventDefault();
  useKey(String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('key')));
  refresh();
}

const keyForm = () => html`
  <main class="welcome">
    <h1>${say('screen-title')}</h1>
    ${state.isInvalid ? html`<p class="alert" role="alert">${say('screen-invalid')}</p>` : nothing}
    <p>${say('screen-welcome')}</p>
    <form @submit=${onKeySubmit}>
      <label>${say('screen-key')}
        <input name="key" required autocomplete="off" autocapitalize="off" spellcheck="false"></label>
      <button class="main wide">${say('screen-start')}</button>
    </form>
  </main>`;

addEventListener('hashchange', begin);
addEventListener('online', refresh);
document.addEventListener('visibilitychange', () => {
  // Discard the code: `performance.now` stops while a device sleeps, so the code may be older than it seems.
  state.code = undefined;
  refresh();
});
setInterval(show, 1000);
begin();
