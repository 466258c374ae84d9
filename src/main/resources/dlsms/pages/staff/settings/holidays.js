/** Imports closed days from a calendar file. The preview lists all days by category, likely holidays preselected. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { toInstant, formatShortDay } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { toBase64 } from '../common/components.js';
import { attempt, dismissDialog, show } from '../common/desk.js';
import { EncodingChoice } from '../common/encoding.js';
import { HoursChoices } from './hours-choices.js';

/** @typedef {import('../common/desk.js').Schemas['Holiday']} Holiday */

/**
 * The explanations for days that are not preselected.
 * @type {Record<string, import('../../shared/base/words.js').Text>}
 */
const kindExplanations = {
  REGIONAL: 'staff.day-regional',
  OBSERVANCE: 'staff.day-observance',
  WORKDAY: 'staff.day-workday',
  TERM: 'staff.day-term',
  LONG: 'staff.day-long',
  CALLED_OFF: 'staff.day-called-off',
  OPENED: 'staff.day-opened',
  OTHER_HOURS: 'staff.day-other-hours',
  PARTIAL: 'staff.day-partial',
  UNCLEAR: 'staff.day-unclear',
};

/**
 * @param {{branch: string, area: string}} place
 * @param {() => Promise<void>} onImported
 */
export function importHolidays(place, onImported) {
  const choices = new HoursChoices(place.branch);
  let file = '';
  /** @type {Holiday[]} */
  let days = [];
  let omittedCount = 0;
  /** @type {Set<string>} */
  let selectedDates = new Set();
  let encoding = new EncodingChoice();
  const upload = () => ({ file, encoding: encoding.requested });
  const findDays = async () => {
    days = [];
    const response = await encoding.preview(() =>
      ask('/v1/openingHours:findHolidays', { verb: 'POST', body: { ...place, ...upload() } }),
    );
    days = response?.holidays ?? [];
    omittedCount = response?.left_out_count ?? 0;
    selectedDates = new Set(days.filter((each) => each.closed).map((each) => each.date ?? ''));
  };
  const onFileChosen = (/** @type {Event} */ event) =>
    attempt(async () => {
      const chosen = /** @type {HTMLInputElement} */ (event.target).files?.[0];
      days = [];
      encoding = new EncodingChoice(chosen);
      if (chosen) {
        file = await toBase64(chosen);
        await findDays();
      }
    });
  const selectionHandler = (/** @type {Holiday[]} */ changed) => (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.target);
    for (const { date } of changed) {
      selectedDates[checked ? 'add' : 'delete'](date);
    }
    show();
  };
  const row = (/** @type {Holiday} */ day) => html`
    <li><label class="box"><input type="checkbox" .checked=${selectedDates.has(day.date)}
        @change=${selectionHandler([day])}>
      <span>${formatShortDay(toInstant(day.date, '12:00'))} ${day.date.slice(0, 4)} <b>${day.reason}</b>
        ${kindExplanations[day.kind] ? html`<small>${say(kindExplanations[day.kind])}</small>` : nothing}</span>
    </label></li>`;
  const group = (/** @type {string} */ category) => {
    const members = days.filter((day) => day.category === category);
    const count = members.filter(({ date }) => selectedDates.has(date)).length;
    const name = category || say(members.length < days.length ? 'staff.other-days' : 'staff.choose-all');
    return html`<div role="group" aria-label=${name}>
      <label class="box category"><input type="checkbox" .checked=${count === members.length}
          .indeterminate=${count > 0 && count < members.length} @change=${selectionHandler(members)}>
        <span><b>${name}</b>
          <small>${say('staff.days-selected', { selected: count, all: members.length })}</small></span>
      </label>
      <ul>${members.map(row)}</ul></div>`;
  };
  const unclearCount = () => days.filter((day) => day.kind === 'UNCLEAR').length;
  const categories = () => [...new Set(days.map((day) => day.category))];
  const closedDays = () => days.filter(({ date }) => selectedDates.has(date)).map(({ date }) => ({ date }));
  const target = () => ({ ...place, inner_places: choices.innerPlaces });
  showChangeDialog({
    title: say('staff.holidays'),
    content: (_, preview) =>
      html`
    <p>${say('staff.holidays-how')}</p>
    <label class="field">${say('staff.ics')}
      <input type="file" id="ics" accept=".ics,text/calendar" required @change=${onFileChosen}></label>
    ${encoding.render(() => attempt(findDays))}
    ${
      days.length
        ? html`
      ${unclearCount() ? html`<p class="warning">${sayCount('staff.days-unclear', unclearCount())}</p>` : nothing}
      <div class="holidays">${categories().map(group)}</div>`
        : nothing
    }
    ${days.length && omittedCount ? html`<p class="small">${sayCount('staff.left-out', omittedCount)}</p>` : nothing}
    ${choices.renderAreas(preview)}`,
    action: () => (closedDays().length ? say('staff.import') : ''),
    said: say('staff.said-hours'),
    previewRequest: () =>
      closedDays().length
        ? { path: '/v1/openingHours:previewSpecialDays', body: { ...target(), special_days: closedDays() } }
        : undefined,
    send: async (_, displaces) => {
      const body = { ...target(), ...upload(), dates: [...selectedDates], cancel_reservations: displaces };
      await ask('/v1/openingHours:importHolidays', { verb: 'POST', body });
      await onImported();
      dismissDialog();
    },
  });
}
