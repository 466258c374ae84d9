/** Shows what a change of seats or opening hours would do to reservations, requests and loans, before staff make it. */

import { html, nothing } from '../lib/lit-html.js';
import { formatDatedPeriod } from '../times.js';
import { say, sayCount } from '../words.js';
import { desk, sayOfSeat, seatName } from './desk.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/**
 * `lost_count` counts reservations that would be either shortened or cancelled, where the API doesn't say which.
 * @typedef {Partial<Schemas['ChangePreview']> & {lost_count?: number}} Preview
 */

/** The effects on reservations, the most serious first. The API refuses a change with these unless it is confirmed. */
const reservationEffects = /** @type {const} */ (['cancelled', 'lost', 'shortened', 'moved']);

const otherEffects = /** @type {const} */ (['loan', 'time_zone_changed', 'draw_entry', 'waitlist_entry', 'offer']);

const effectNames = [...reservationEffects, ...otherEffects];

/** @param {Preview[]} previews @param {typeof effectNames[number]} name */
const sum = (previews, name) => previews.reduce((total, each) => total + (each[`${name}_count`] ?? 0), 0);

/** @param {Preview[]} previews */
export const affectedCount = (previews) => reservationEffects.reduce((total, name) => total + sum(previews, name), 0);

/**
 * Returns a text about a seat. The seat is looked up by name, because the preview doesn't include its id.
 * @param {'staff.will-move' | 'staff.seat-named'} text
 */
const seatText = (text, seat = '') =>
  sayOfSeat(text, [...(desk.live?.seats.values() ?? [])].find((each) => seatName(each) === seat)?.id, { seat });

/** @param {Schemas['AffectedReservation']} each */
function describeEffect(each) {
  switch (each.effect) {
    case 'SHORTENED':
      return say('staff.will-keep', { when: formatDatedPeriod(each.new_start_time, each.new_end_time) });
    case 'MOVED':
      return seatText('staff.will-move', each.new_seat);
    default:
      return say('staff.will-lose');
  }
}

/**
 * Whether only the number of affected reservations is known. Seats are previewed one by one, so their reservations may
 * all be shown as moving to the same seat, or to one that is being closed too.
 * @param {Preview[]} previews
 */
const areMovesUncertain = (previews) => previews.length > 1 && sum(previews, 'moved') > 0;

/** Returns the number of each effect, or an empty string if nobody is affected. @param {Preview[]} previews */
export function effectsText(previews) {
  const isUncertain = areMovesUncertain(previews);
  const counts = (isUncertain ? otherEffects : effectNames)
    .filter((name) => sum(previews, name))
    .map((name) => sayCount(`staff.preview-${name}`, sum(previews, name)));
  return [...(isUncertain ? [sayCount('effect.uncertain', affectedCount(previews))] : []), ...counts].join(' · ');
}

/** Adds the most serious effect to the label of a button. @param {string} action @param {Preview[]} previews */
export function actionWithEffect(action, previews) {
  if (areMovesUncertain(previews)) {
    return sayCount('effect.do-uncertain', affectedCount(previews), { action });
  }
  const name = reservationEffects.find((each) => sum(previews, each));
  if (name) {
    return sayCount(`effect.do-${name}`, sum(previews, name), { action });
  }
  return effectsText(previews) ? say('effect.do-notify', { action }) : action;
}

/** @param {Preview[]} previews */
export function effectsView(previews) {
  const reservations = previews.flatMap((preview) => preview.reservations ?? []);
  const count = affectedCount(previews);
  const line = (/** @type {Schemas['AffectedReservation']} */ each) => html`
    <li>${each.user_name} <small>${seatText('staff.seat-named', each.seat)},
      ${formatDatedPeriod(each.start_time, each.end_time)}</small>
      ${areMovesUncertain(previews) ? nothing : html`<span class="turns">→</span> ${describeEffect(each)}`}</li>`;
  return html`
    <div class="warning effects">
      ${count ? html`<p><b>${sayCount('staff.hits', count)}</b></p>` : nothing}
      <p>${effectsText(previews)}</p>
      <p>${say('effect.notified')}</p>
      ${
        reservations.length
          ? html`
        <details><summary>${say('effect.show-who')}</summary>
          <ul class="hit" tabindex="0">${reservations.map(line)}
            ${count > reservations.length ? html`<li>…</li>` : nothing}</ul></details>`
          : nothing
      }</div>`;
}
