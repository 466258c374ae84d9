/** The form that closes several areas for a period, and moves their reservations to the other areas. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDatedPeriod, isoDate, libraryNow } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { textContext } from '../../shared/domain/availability.js';
import { relocationAdvice, relocationHeadline } from '../../shared/domain/notice-texts.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { affectedCount, affectedList, effectsText, newSeatValues } from '../common/change-preview.js';
import { areaChoices, field } from '../common/components.js';
import { desk, dismissDialog, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { recipientsText } from '../common/recipients.js';
import { datesBetween, periodDaysMax } from './date-lists.js';

/** @typedef {import('../common/change-preview.js').Preview} Preview */

/** @param {string} area the area that starts selected, if any @param {() => Promise<unknown>} onSaved */
export function closeAreas(area, onSaved) {
  const today = isoDate(libraryNow());
  const chosenAreas = new Set(area ? [area] : []);
  const input = { first: today, reason: '', reservations: 'move' };
  const onInput = (/** @type {Event} */ event) => {
    const { name, value } = /** @type {HTMLInputElement} */ (event.target);
    Object.assign(input, { [name]: value.trim() });
    show();
  };
  const chip = (/** @type {{id: string, text: string}} */ { id, text }) => {
    const toggle = () => {
      if (!chosenAreas.delete(id)) {
        chosenAreas.add(id);
      }
      show();
    };
    return html`<button type="button" aria-pressed=${chosenAreas.has(id)} @click=${toggle}>${text}</button>`;
  };
  const request = (/** @type {Record<string, string>} */ { first, last, reason }) => {
    const [firstArea, ...furtherAreas] = chosenAreas;
    return {
      branch: desk.branch,
      area: firstArea,
      further_areas: furtherAreas,
      special_days: datesBetween(first, last).map((date) => ({ date, reason })),
      keep_closed_days: true,
      cancel_all: input.reservations === 'cancel',
    };
  };
  showChangeDialog({
    title: say('closing.title'),
    content: (_, preview) => html`
    <div class="area-chips" role="group" aria-label=${say('closing.areas')}>${areaChoices().map(chip)}</div>
    <div class="triple closed-period" @input=${onInput}>
      ${field(say('staff.first-day'), 'first', today, { type: 'date', isNeeded: true, most: '9998-12-31' })}
      ${field(say('staff.last-day'), 'last', today, {
        type: 'date',
        isNeeded: true,
        least: input.first,
        most: input.first && daysAfter(input.first, periodDaysMax - 1),
      })}
      ${field(say('staff.why'), 'reason')}</div>
    ${effectsText(preview) ? effects(preview, input.reservations === 'cancel', onInput) : nothing}
    ${sampleMessage(preview, input.reason)}`,
    contentHasEffects: true,
    action: () => say('effect.close'),
    said: say('staff.said-closed'),
    previewRequest: (values) =>
      chosenAreas.size ? { path: '/v1/openingHours:previewSpecialDays', body: request(values) } : undefined,
    send: async (values, displaces) => {
      if (!chosenAreas.size) {
        feedback.showProblem(say('closing.no-area'));
        return;
      }
      const body = { ...request(values), cancel_reservations: displaces };
      await ask('/v1/openingHours:setSpecialDays', { verb: 'POST', body });
      await onSaved();
      dismissDialog();
    },
  });
}

/** @param {Preview} preview @param {boolean} cancelsAll @param {(event: Event) => void} onChoice */
function effects(preview, cancelsAll, onChoice) {
  const { moved_count: moved = 0, cancelled_count: lost = 0 } = preview;
  const count = affectedCount(preview);
  const hasChoice = moved > 0 || (cancelsAll && count > 0);
  const moveText = moved && lost ? sayCount('closing.move-some', moved, { lost }) : sayCount('closing.move', count);
  const radio = (/** @type {string} */ value, /** @type {string} */ text) => html`
    <label class="box"><input type="radio" name="reservations" value=${value} @change=${onChoice}
      .checked=${cancelsAll === (value === 'cancel')}> ${text}</label>`;
  const otherEffects = effectsText(hasChoice ? { ...preview, moved_count: 0, cancelled_count: 0 } : preview);
  return html`
    <div class="closing-effects">
      ${count ? html`<b role="status">${sayCount('staff.hits', count)}</b>` : nothing}
      ${
        hasChoice
          ? html`<div role="radiogroup" aria-label=${say('staff.seats-of')}>
        ${radio('move', moveText)}${radio('cancel', say('closing.cancel-all'))}</div>`
          : nothing
      }
      ${otherEffects ? html`<p>${otherEffects}</p>` : nothing}
      <div class="effects small"><span>${recipientsText(preview.recipients)}</span>
        ${affectedList(preview)}</div></div>`;
}

/** Shows the notice of the first student who is moved, or else cancelled. @param {Preview} preview */
function sampleMessage({ reservations = [] }, reason = '') {
  const sample = ['MOVED', 'CANCELLED'].flatMap(
    (effect) => reservations.find((each) => each.effect === effect) ?? [],
  )[0];
  if (!sample) {
    return nothing;
  }
  const when = formatDatedPeriod(sample.new_start_time ?? sample.start_time, sample.end_time);
  const [headline, advice] =
    sample.effect === 'MOVED'
      ? [relocationHeadline(sample, { ...newSeatValues(sample), when }), relocationAdvice(reason)]
      : [
          say('news.cancelled', { seat: sample.seat, context: textContext(sample.group_room), when }),
          reason && say('news.reason', { reason }),
        ];
  return html`
    <div class="sample-message"><small class="small">${say('closing.sample')}</small>
      <p><b>${headline}</b> ${advice}</p></div>`;
}
