/** Imports closed days from a calendar file. The preview lists all days, with likely holidays preselected. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { moment, shortDay } from '../../times.js';
import { count, say } from '../../words.js';
import { attempt, close, open, show } from '../desk.js';
import { cancelBox, form, inBase64 } from '../parts.js';

/** @typedef {import('../desk.js').Schemas['Holiday']} Holiday */

/**
 * The explanations for days that are not preselected.
 * @type {Record<string, import('../../words.js').Text>}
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

/** @param {{branch: string, area: string}} place @param {() => Promise<void>} done */
export function importHolidays(place, done) {
  let file = '';
  /** @type {Holiday[]} */
  let days = [];
  let leftOut = 0;
  /** @type {Set<string>} */
  let ticked = new Set();
  const chosen = (/** @type {Event} */ event) =>
    attempt(async () => {
      const input = /** @type {HTMLInputElement} */ (event.target);
      days = [];
      if (input.files?.[0]) {
        file = await inBase64(input.files[0]);
        const found = await ask('/v1/openingHours:findHolidays', { verb: 'POST', body: { ...place, file } });
        days = found.holidays;
        leftOut = found.left_out_count ?? 0;
        ticked = new Set(days.filter((each) => each.closed).map((each) => each.date ?? ''));
      }
    });
  const tick = (/** @type {string} */ date) => {
    ticked = ticked.has(date) ? new Set([...ticked].filter((each) => each !== date)) : new Set([...ticked, date]);
    show();
  };
  const row = (/** @type {Holiday} */ { date, reason, kind }) => html`
    <li><label class="box"><input type="checkbox" .checked=${ticked.has(date)} @change=${() => tick(date)}>
      <span>${shortDay(moment(date, '12:00'))} ${date.slice(0, 4)} <b>${reason}</b>
        ${kindExplanations[kind] ? html`<small>${say(kindExplanations[kind])}</small>` : nothing}</span></label></li>`;
  open(() =>
    form(
      say('staff.holidays'),
      html`
    <p>${say('staff.holidays-how')}</p>
    <label class="field">${say('staff.ics')}
      <input type="file" id="ics" accept=".ics,text/calendar" required @change=${chosen}></label>
    ${
      days.length
        ? html`
      <ul class="holidays" tabindex="0" aria-label=${say('staff.holidays')}>${days.map(row)}</ul>`
        : nothing
    }
    ${days.length && leftOut ? html`<p class="small">${count('staff.left-out', leftOut)}</p>` : nothing}
    ${cancelBox()}`,
      ticked.size && days.length
        ? {
            text: say('staff.import'),
            said: say('staff.said-hours'),
            send: async (values) => {
              const body = {
                ...place,
                file,
                dates: [...ticked],
                cancel_reservations: Boolean(values.cancel_reservations),
              };
              await ask('/v1/openingHours:importHolidays', { verb: 'POST', body });
              await done();
              close();
            },
          }
        : undefined,
    ),
  );
}
