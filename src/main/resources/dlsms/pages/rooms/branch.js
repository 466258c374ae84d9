/** Shows one branch on the public page: its days, its filters, and each room's free times. */

import { html, nothing } from '../lib/lit-html.js';
import { allFeatures, featureName } from '../shared/domain/features.js';
import { formatClock, formatDayAndTime, formatShortDay, libraryNow, toInstant, useZone } from '../shared/base/times.js';
import { loadTexts, locale, say, sayCount } from '../shared/base/words.js';
import { roomLink } from '../shared/domain/room-link.js';
import { hasFreeTime, partsWithin, roomRows, wholeDay } from './day.js';

/** @typedef {import('./day.js').Branch} Branch */
/** @typedef {import('./day.js').Room} Room */
/** @typedef {import('./day.js').Part} Part */
/** @typedef {import('./day.js').Filter & {date: string}} Choice */

export const roomsText = await loadTexts('rooms');

/**
 * What the visitor has chosen in each branch. The history entry keeps it for the way back from the sign-in page.
 * @type {Map<string, Choice>}
 */
const choices = new Map(history.state?.choices);

/** @param {Branch} branch @param {() => void} show renders the page */
export function branchContent(branch, show) {
  useZone(branch.time_zone);
  const sizes = [...new Set(branch.rooms.map((each) => each.people))].sort((one, other) => one - other).slice(1);
  const features = featuresOf(branch.rooms);
  // A choice lapses when its control disappears, as yesterday's does.
  const chosen = choices.get(branch.id);
  const choice = {
    date: branch.days.find((each) => each === chosen?.date) ?? branch.days[0],
    people: sizes.find((each) => each === chosen?.people) ?? 0,
    features: features.filter((each) => chosen?.features.includes(each)),
  };
  const choose = (/** @type {Partial<Choice>} */ change) => {
    choices.set(branch.id, { ...choice, ...change });
    history.replaceState({ choices: [...choices] }, '');
    show();
  };
  return html`
    <div class="days" role="group" aria-label=${say('when.day')}>${branch.days.map(
      (date) => html`<button class="chip" aria-pressed=${date === choice.date} @click=${() => choose({ date })}
        >${dayName(branch, date)}</button>`,
    )}</div>
    ${sizes.length || features.length ? filters(sizes, features, choice, choose) : nothing}
    ${dayView(branch, choice)}`;
}

/** @param {Room[]} rooms */
const featuresOf = (rooms) => allFeatures().filter((id) => rooms.some((each) => each.features?.includes(id)));

/** @param {Branch} branch @param {string} date */
const dayName = ({ days }, date) => (date === days[0] ? say('when.today') : formatShortDay(toInstant(date, '12:00')));

/**
 * @param {number[]} sizes @param {string[]} features
 * @param {Choice} choice @param {(change: Partial<Choice>) => void} choose
 */
function filters(sizes, features, choice, choose) {
  const chooseSize = (/** @type {Event} */ event) =>
    choose({ people: Number(/** @type {HTMLSelectElement} */ (event.target).value) });
  const toggle = (/** @type {string} */ id) =>
    choose({ features: features.filter((each) => choice.features.includes(each) !== (each === id)) });
  return html`
    <div class="filters">${
      sizes.length
        ? html`
      <select class="chip ${choice.people ? 'chosen' : ''}" aria-label=${say('room.size')} @change=${chooseSize}>
        ${[0, ...sizes].map(
          (people) => html`<option value=${people} .selected=${people === choice.people}>
          ${people ? say('room.size-min', { people, count: people }) : say('room.any-size')}</option>`,
        )}</select>`
        : nothing
    }${features.map(
      (id) => html`<button class="chip" value=${id} aria-pressed=${choice.features.includes(id)}
        @click=${() => toggle(id)}>${featureName(id)}</button>`,
    )}</div>`;
}

/** @param {Branch} branch @param {Choice} choice */
function dayView(branch, choice) {
  const day = wholeDay(choice.date);
  const openParts = partsWithin(branch.open_periods, day);
  if (branch.open_periods && !openParts.length) {
    return html`<p class="card" role="status">${roomsText('closed-day')}</p>`;
  }
  const rows = roomRows(branch, choice.date, choice, libraryNow());
  const emptyText = roomsText(rows.length < branch.rooms.length ? 'none-fits' : 'none-free');
  const items = rows.map((each) => roomItem(each, choice.date, dayName(branch, choice.date)));
  const times = new Intl.ListFormat(locale).format(openParts.map((each) => periodText(each, day)));
  return html`
    ${rows.some(hasFreeTime) ? nothing : html`<p role="status">${emptyText}</p>`}
    ${items.length ? html`<ul class="card rooms">${items}</ul>` : nothing}
    <p class="small">${times ? roomsText('open', { times }) : nothing} ${roomsText('how')}</p>`;
}

/** @param {Part} part @param {Part} day */
const periodText = ({ from, until }, day, startText = formatClock(new Date(from))) =>
  from === day.from && until === day.until ? roomsText('all-day') : `${startText} – ${formatClock(new Date(until))}`;

/** @param {import('./day.js').Row} row @param {string} date @param {string} dayText */
function roomItem(row, date, dayText) {
  const { room, parts, isClosed, nextFree } = row;
  const day = wholeDay(date);
  const isRestricted = room.restricted_days.includes(date);
  const timesOf = (/** @type {Part} */ part) =>
    periodText(part, day, part.from <= +libraryNow() ? say('when.now') : undefined);
  const link = (/** @type {Part} */ part) => {
    const [from, until] = [part.from, part.until].map((each) => formatClock(new Date(each)));
    const time = roomsText('free-time', { seat: room.label, day: dayText, from, until });
    return html`<a class="free" href=${roomLink(room.id, part.from, part.until)}
      title=${isRestricted ? `${time}. ${roomsText('restricted')}` : time}>${timesOf(part)}</a>`;
  };
  return html`
    <li data-seat=${room.id}>
      <h3>${say('seats.seat', { seat: room.label, context: 'room' })}
        <small>${[sayCount('room.up-to', room.people), ...featuresOf([room]).map(featureName)].join(' · ')}</small>
        ${isRestricted ? html`<small class="restricted">${roomsText('restricted')}</small>` : nothing}</h3>
      ${parts.map((each) =>
        each.isFree ? link(each) : html`<span class="closed">${roomsText('closed', { times: timesOf(each) })}</span>`,
      )}
      ${
        hasFreeTime(row)
          ? nothing
          : html`<p class="small">${roomsText(isClosed ? 'closed-day' : 'not-free')}
        ${nextFree ? roomsText('next', { time: formatDayAndTime(nextFree) }) : nothing}</p>`
      }</li>`;
}
