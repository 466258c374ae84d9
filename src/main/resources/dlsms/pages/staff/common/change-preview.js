/** Shows what a change of seats or opening hours would do to reservations, requests and loans, before staff make it. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDatedPeriod, isoDate, isoTime, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { textContext } from '../../shared/domain/availability.js';
import { saveTable } from './components.js';
import { areaName, desk } from './desk.js';
import { recipientsText, sendsMessages } from './recipients.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/**
 * `lost_count` counts reservations that would be either shortened or cancelled, where the API doesn't say which.
 * @typedef {Partial<Schemas['ChangePreview']> & {lost_count?: number}} Preview
 */

/** The effects on reservations, the most serious first. The API refuses losses unless they are confirmed. */
const reservationEffects = /** @type {const} */ (['cancelled', 'lost', 'shortened', 'moved']);

const otherEffects = /** @type {const} */ (['loan', 'time_zone_changed', 'draw_entry', 'waitlist_entry', 'offer']);

const effectNames = [...reservationEffects, ...otherEffects];

/** @param {Preview} preview @param {typeof effectNames[number]} name */
const countOf = (preview, name) => preview[`${name}_count`] ?? 0;

/** @param {Preview} preview */
export const affectedCount = (preview) => reservationEffects.reduce((total, name) => total + countOf(preview, name), 0);

/**
 * Returns the values for a text about the new seat, with its area if that changes.
 * @param {Schemas['AffectedReservation']} each
 */
export const newSeatValues = (each) => ({
  seat: each.new_area === each.area ? each.new_seat : `${each.new_seat} (${areaNameIn(each.branch, each.new_area)})`,
  context: textContext(each.group_room),
});

/** @param {string} branch @param {string} area */
const areaNameIn = (branch, area) => (branch === desk.branch ? areaName(area) : `${branch} · ${area}`);

/** @param {Schemas['AffectedReservation']} each */
function describeEffect(each) {
  switch (each.effect) {
    case 'SHORTENED':
      return say('staff.will-keep', { when: formatDatedPeriod(each.new_start_time, each.new_end_time) });
    case 'MOVED':
      return say('staff.will-move', newSeatValues(each));
    default:
      return say('staff.will-lose');
  }
}

/** Returns the number of each effect, or an empty string if nobody is affected. @param {Preview} preview */
export const effectsText = (preview) =>
  effectNames
    .filter((name) => countOf(preview, name))
    .map((name) => sayCount(`staff.preview-${name}`, countOf(preview, name)))
    .join(' · ');

/** Adds the moves and the most serious loss to a button's label. @param {string} action @param {Preview} preview */
export function actionWithEffect(action, preview) {
  const name = reservationEffects.find((each) => countOf(preview, each));
  if (name && name !== 'moved' && preview.moved_count) {
    return sayCount(`effect.do-moved-and-${name}`, preview.moved_count, { action, lost: countOf(preview, name) });
  }
  if (name) {
    return sayCount(`effect.do-${name}`, countOf(preview, name), { action });
  }
  return effectsText(preview) && sendsMessages(preview.recipients) ? say('effect.do-notify', { action }) : action;
}

/** @param {Preview} preview */
export function effectsView(preview) {
  const count = affectedCount(preview);
  return html`
    <div class="warning effects">
      <p>${count ? html`<b>${sayCount('staff.hits', count)}</b> · ` : nothing}${effectsText(preview)}</p>
      <p class="recipients">${recipientsText(preview.recipients)}</p>
      ${affectedList(preview)}</div>`;
}

/**
 * The rendered lines of each list, which may have thousands.
 * @type {WeakMap<object, import('./desk.js').Drawn[]>}
 */
const renderedLines = new WeakMap();

/** Renders everybody whose reservation is affected, with a button that downloads the list. @param {Preview} preview */
export function affectedList({ reservations = [] }) {
  if (!reservations.length) {
    return nothing;
  }
  if (!renderedLines.has(reservations)) {
    renderedLines.set(reservations, reservations.map(renderLine));
  }
  return html`
    <details><summary>${say('effect.show-who')}</summary>
      <ul class="hit" tabindex="0">${renderedLines.get(reservations)}</ul>
      <button type="button" @click=${() => saveTable('affected-reservations.csv', toTable(reservations))}>
        ${say('ends.save-list')}</button></details>`;
}

/** @param {Schemas['AffectedReservation']} each */
const renderLine = (each) => html`
  <li>${each.user_name} <small>${each.email && `${each.email}, `}${say('staff.seat-named', {
    seat: each.seat,
    context: textContext(each.group_room),
  })}, ${formatDatedPeriod(each.start_time, each.end_time)}</small>
    <span class="turns">→</span> ${describeEffect(each)}</li>`;

/** @param {string} time */
const localTime = (time) => `${isoDate(parseTime(time))} ${isoTime(parseTime(time))}`;

/** @param {Schemas['AffectedReservation'][]} reservations */
const toTable = (reservations) => [
  [
    say('staff.name'),
    say('staff.email'),
    say('staff.area'),
    say('staff.seat'),
    say('staff.from'),
    say('staff.until'),
    say('effect.outcome'),
  ],
  ...reservations.map((each) => [
    each.user_name,
    each.email,
    areaNameIn(each.branch, each.area),
    each.seat,
    localTime(each.start_time),
    localTime(each.end_time),
    describeEffect(each),
  ]),
];
