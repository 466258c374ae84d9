/** Shows what a change of seats or opening hours would do to reservations, requests and loans, before staff make it. */

import { html, nothing } from '../lib/lit-html.js';
import { ask, Problem } from '../api.js';
import { formatDatedPeriod } from '../times.js';
import { say } from '../words.js';
import { desk, sayOfSeat, seatName } from './desk.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Partial<Schemas['ChangePreview']>} Preview */

/** The effects that don't cause the API to refuse a change. */
const nonBlockingEffects = /** @type {const} */ (['time_zone_changed', 'draw_entry', 'waitlist_entry', 'offer']);

const effectNames = /** @type {const} */ (['shortened', 'moved', 'cancelled', 'loan', ...nonBlockingEffects]);

/** @param {Preview[]} previews @param {typeof effectNames[number]} name */
const sum = (previews, name) => previews.reduce((total, each) => total + (each[`${name}_count`] ?? 0), 0);

/** @param {Preview[]} previews */
export const affectedCount = (previews) =>
  sum(previews, 'shortened') + sum(previews, 'moved') + sum(previews, 'cancelled');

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

/** @param {Preview[]} previews */
export const effectsView = (previews) => html`
  <p role="status">${effectNames
    .filter((name) => sum(previews, name))
    .map((name) => say(`staff.preview-${name}`, { count: sum(previews, name) }))
    .join(' · ')}</p>
  ${
    affectedCount(previews)
      ? html`
    <ul class="hit" tabindex="0">${previews
      .flatMap((preview) => preview.reservations ?? [])
      .map(
        (each) => html`
      <li>${each.user_name} <small>${seatText('staff.seat-named', each.seat)},
        ${formatDatedPeriod(each.start_time, each.end_time)}</small>
        <span class="turns">→</span> ${describeEffect(each)}</li>`,
      )}</ul>`
      : nothing
  }`;

/**
 * Returns a function that changes opening hours, and a view of the change's effects. A change that affects people is
 * made only after its effects have been shown.
 * @param {string} path
 * @param {string} previewPath
 */
export function hoursChangeWithPreview(path, previewPath) {
  /** @type {Preview[]} */
  let previews = [];
  const nonBlockingCounts = () => nonBlockingEffects.map((name) => sum(previews, name));
  return {
    view: () =>
      desk.refusal === 'CLOSING_HITS_RESERVATIONS' || nonBlockingCounts().some(Boolean)
        ? effectsView(previews)
        : nothing,
    send: async (/** @type {object} */ body) => {
      const shownCounts = nonBlockingCounts().join();
      previews = [await ask(previewPath, { verb: 'POST', body })];
      if (!affectedCount(previews) && nonBlockingCounts().some(Boolean) && nonBlockingCounts().join() !== shownCounts) {
        throw new Problem(400, { detail: say('staff.preview-confirm') });
      }
      await ask(path, { verb: 'POST', body });
    },
  };
}
