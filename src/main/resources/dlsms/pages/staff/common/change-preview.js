/** Shows what a change of seats or opening hours would do to reservations, requests and loans, before staff make it. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDatedPeriod } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { desk, sayOfSeat, seatName } from './desk.js';
import { recipientsText, sendsMessages } from './recipients.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/**
 * `lost_count` counts reservations that would be either shortened or cancelled, where the API doesn't say which.
 * @typedef {Partial<Schemas['ChangePreview']> & {lost_count?: number}} Preview
 */

/** The effects on reservations, the most serious first. The API refuses a change with these unless it is confirmed. */
const reservationEffects = /** @type {const} */ (['cancelled', 'lost', 'shortened', 'moved']);

const otherEffects = /** @type {const} */ (['loan', 'time_zone_changed', 'draw_entry', 'waitlist_entry', 'offer']);

const effectNames = [...reservationEffects, ...otherEffects];

/** @param {Preview} preview @param {typeof effectNames[number]} name */
const countOf = (preview, name) => preview[`${name}_count`] ?? 0;

/** @param {Preview} preview */
export const affectedCount = (preview) => reservationEffects.reduce((total, name) => total + countOf(preview, name), 0);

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

/** Returns the number of each effect, or an empty string if nobody is affected. @param {Preview} preview */
export const effectsText = (preview) =>
  effectNames
    .filter((name) => countOf(preview, name))
    .map((name) => sayCount(`staff.preview-${name}`, countOf(preview, name)))
    .join(' · ');

/** Adds the most serious effect to the label of a button. @param {string} action @param {Preview} preview */
export function actionWithEffect(action, preview) {
  const name = reservationEffects.find((each) => countOf(preview, each));
  if (name) {
    return sayCount(`effect.do-${name}`, countOf(preview, name), { action });
  }
  return effectsText(preview) && sendsMessages(preview.recipients) ? say('effect.do-notify', { action }) : action;
}

/** @param {Preview} preview */
export function effectsView(preview) {
  const { reservations = [] } = preview;
  const count = affectedCount(preview);
  const line = (/** @type {Schemas['AffectedReservation']} */ each) => html`
    <li>${each.user_name} <small>${seatText('staff.seat-named', each.seat)},
      ${formatDatedPeriod(each.start_time, each.end_time)}</small>
      <span class="turns">→</span> ${describeEffect(each)}</li>`;
  return html`
    <div class="warning effects">
      <p>${count ? html`<b>${sayCount('staff.hits', count)}</b> · ` : nothing}${effectsText(preview)}</p>
      <p class="recipients">${recipientsText(preview.recipients)}</p>
      ${
        reservations.length
          ? html`
        <details><summary>${say('effect.show-who')}</summary>
          <ul class="hit" tabindex="0">${reservations.map(line)}
            ${count > reservations.length ? html`<li>…</li>` : nothing}</ul></details>`
          : nothing
      }</div>`;
}
