/**
 * The free times of group rooms at `/rooms`, or of one branch at `/rooms?branch=ID`. Other sites may show this page in
 * a frame, so it must not use the session, and must work without the browser's storage. Its only request is one that
 * the nodes cache.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { useOwnFeatures } from '../shared/domain/features.js';
import { say } from '../shared/base/words.js';
import { findPlace } from '../shared/domain/places.js';
import { languageButtons, legalLinks, nameAndLogo, useLibrary } from '../shared/ui/library.js';
import { noticeBanners } from '../shared/ui/public-notices.js';
import { loading } from '../shared/ui/view-state.js';
import { branchContent, roomsText } from './branch.js';

/** @typedef {import('dlsms/api').components['schemas']['RoomTimes']} RoomTimes */

const refreshMillis = 30_000;

/** Free times and notices end between two requests. */
const renderMillis = 5_000;

const root = /** @type {HTMLElement} */ (document.getElementById('rooms'));
const requestedBranch = new URLSearchParams(location.search).get('branch');
const isFramed = window.self !== window.top;

/** @type {RoomTimes | undefined} */
let times;
let problem = '';

async function load() {
  try {
    times = await ask('/v1/roomTimes', { token: '' });
    useLibrary(times?.library ?? {});
    useOwnFeatures(times?.seat_features);
    problem = '';
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    times = undefined; // old times would mislead
    problem = roomsText('unknown');
  }
  show();
}

function show() {
  document.title = roomsText('title');
  render(
    html`
    <main>
      ${isFramed ? nothing : nameAndLogo()}
      <h1>${roomsText('title')}</h1>
      ${noticeBanners(times?.public_notices, [''])}
      ${content()}
      ${isFramed ? nothing : languageButtons()}
      ${legalLinks()}
    </main>`,
    root,
  );
}

function content() {
  if (problem) {
    return html`<p class="alert" role="alert">${problem}</p><button @click=${load}>${say('here.again')}</button>`;
  }
  if (!times) {
    return loading();
  }
  const requested = findPlace(times.branches, requestedBranch);
  const branches = times.branches.filter((each) => !requestedBranch || each === requested);
  return branches.length
    ? branches.map(
        (each) => html`
      <section class="branch" aria-label=${each.name}>
        <h2>${each.name}</h2>
        ${noticeBanners(times?.public_notices, [each.id])}
        ${branchContent(each, show)}
      </section>`,
      )
    : html`<p class="card">${roomsText('not-public')} <a href="/">${say('enter.sign-in')}</a></p>`;
}

const refreshIfVisible = () => document.hidden || load();
setInterval(refreshIfVisible, refreshMillis);
setInterval(() => document.hidden || show(), renderMillis);
document.addEventListener('visibilitychange', refreshIfVisible);
show();
load();
