/**
 * The free times of group rooms at `/rooms`, or of one branch at `/rooms?branch=ID`. Other sites may show this page in
 * a frame, so it must not use the session, and must work without the browser's storage. Its only request is one that
 * the nodes cache.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { formatClock, formatShortDay, toInstant, useZone } from '../shared/base/times.js';
import { byName, loadTexts, say, sayCount } from '../shared/base/words.js';
import { roomLink } from '../shared/domain/room-link.js';
import { languageButtons, legalLinks, nameAndLogo, useLibrary } from '../shared/ui/library.js';
import { loading } from '../shared/ui/view-state.js';
import { freeHoursOn } from './hours.js';

/** @typedef {import('dlsms/api').components['schemas']['BranchRoomTimes']} Branch */
/** @typedef {import('dlsms/api').components['schemas']['FreeRoom']} Room */
/** @typedef {import('./hours.js').Part} Part */

const roomsText = await loadTexts('rooms');

const refreshMillis = 30_000;
const hourMillis = 3_600_000;

/** A narrower part has no space for its time. */
const labelledMillisMin = hourMillis / 2;

const root = /** @type {HTMLElement} */ (document.getElementById('rooms'));
const requestedBranch = new URLSearchParams(location.search).get('branch');
const isFramed = window.self !== window.top;

/** @type {Branch[] | undefined} */
let branches;
let problem = '';

/** @type {Map<string, string>} the selected day of each branch */
const chosenDays = new Map();

async function load() {
  try {
    const answer = await ask('/v1/roomTimes', { token: '' });
    useLibrary(answer.library);
    branches = answer.branches.filter((/** @type {Branch} */ each) => !requestedBranch || each.id === requestedBranch);
    problem = '';
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    branches = undefined; // old times would mislead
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
  if (!branches) {
    return loading();
  }
  return branches.length
    ? html`<p>${roomsText('how')}</p>${branches.map(branchView)}`
    : html`<p class="card">${roomsText('not-public')} <a href="/">${say('enter.sign-in')}</a></p>`;
}

/** @param {Branch} branch */
function branchView({ id, name, time_zone: zone, days, rooms }) {
  useZone(zone);
  const day = days.find((each) => each === chosenDays.get(id)) ?? days[0];
  const dayName = (/** @type {string} */ date) =>
    date === days[0] ? say('when.today') : formatShortDay(toInstant(date, '12:00'));
  const choose = (/** @type {string} */ date) => {
    chosenDays.set(id, date);
    show();
  };
  return html`
    <section class="branch" aria-label=${name}>
      <h2>${name}</h2>
      <div class="days">${days.map(
        (each) => html`
        <button class="chip" aria-pressed=${each === day} @click=${() => choose(each)}>${dayName(each)}</button>`,
      )}</div>
      ${timelines(rooms, day, dayName(day))}
    </section>`;
}

/** Renders the rooms from the day's first free time to its last. @param {Room[]} rooms @param {string} day */
function timelines(rooms, day, dayName = '') {
  const freeHours = freeHoursOn(day);
  const rows = [...rooms]
    .sort((one, other) => byName(one.label, other.label))
    .map((room) => ({ room, parts: freeHours(room.free_periods) }));
  const allParts = rows.flatMap((each) => each.parts);
  if (!allParts.length) {
    return html`<p class="card" role="status">${roomsText('none-free')}</p>`;
  }
  const start = Math.min(...allParts.map((each) => each.from));
  const millis = Math.max(...allParts.map((each) => each.until)) - start;
  const isRestricted = (/** @type {Room} */ room) => room.restricted_days?.includes(day); // older nodes omit it
  const link = (/** @type {Room} */ room, /** @type {Part} */ { from, until }) => {
    const [fromText, untilText] = [from, until].map((each) => formatClock(new Date(each)));
    const time = roomsText('free-time', { seat: room.label, day: dayName, from: fromText, until: untilText });
    const label = isRestricted(room) ? `${time}. ${roomsText('restricted')}` : time;
    return html`<a class="free" href=${roomLink(room.id, from, until)} aria-label=${label} title=${label}
      .style=${`--from:${(from - start) / millis};--length:${(until - from) / millis}`}
      >${until - from < labelledMillisMin ? nothing : fromText.replace(/\s/g, ' ')}</a>`;
  };
  return html`
    <div class="card timelines"><ul .style=${`--hours:${millis / hourMillis}`}>${rows.map(
      ({ room, parts }) => html`
      <li data-seat=${room.id}>
        <h3>${say('seats.seat', { seat: room.label, context: 'room' })}
          <small>${sayCount('room.up-to', room.people)}${parts.length ? '' : ` · ${roomsText('taken')}`}</small>
          ${isRestricted(room) ? html`<small class="restricted">${roomsText('restricted')}</small>` : nothing}</h3>
        <div class="timeline">${parts.map((each) => link(room, each))}</div></li>`,
    )}</ul></div>
    <p class="legend small" aria-hidden="true">
      <i class="free"></i>${roomsText('free')} <i class="taken"></i>${roomsText('taken')}</p>`;
}

const refreshIfVisible = () => document.hidden || load();
setInterval(refreshIfVisible, refreshMillis);
document.addEventListener('visibilitychange', refreshIfVisible);
show();
load();
