/** The form that closes a place, or gives it special or regular hours, for a day or a period. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDay, isoTime, parseTime, toInstant } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { field, inputValue } from '../common/components.js';
import { areaName, branchName, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { datesBetween, periodDaysMax } from './date-lists.js';
import { HoursChoices } from './hours-choices.js';
import { addButton, spanFields } from './spans.js';

/**
 * @param {import('./saved-hours.js').Place} place
 * @param {import('../common/desk.js').Schemas['OpenDay']} day the day that staff have clicked
 * @param {boolean} isSpecial whether the place has special hours of its own on that day
 * @param {(request: object, dates: string[]) => Promise<void>} save
 */
export function editSpecialDays(place, day, isSpecial, save) {
  const period = { first: day.date, last: day.date };
  const isOneDay = () => period.first === period.last;
  const choices = new HoursChoices(place.branch);
  const spans = day.open_periods.map((one) => ({
    opens: isoTime(parseTime(one.start_time)),
    closes: isoTime(parseTime(one.end_time)),
  }));
  let kind = spans.length ? 'open' : 'closed';
  const choose = (/** @type {string} */ id) => {
    kind = id;
    choices.keptByDate.clear();
    if (id === 'open' && !spans.length) {
      spans.push({ opens: '08:00', closes: '18:00' });
    }
    show();
  };
  const radio = (/** @type {string} */ id, /** @type {import('../../shared/base/words.js').Text} */ text) => html`
    <label class="box"><input type="radio" name="kind" value=${id} .checked=${kind === id}
      @change=${() => choose(id)}> ${say(text)}</label>`;
  const onDateInput = (/** @type {Event} */ event) => {
    period[/** @type {'first' | 'last'} */ (/** @type {HTMLInputElement} */ (event.target).name)] = inputValue(event);
    show();
  };
  const dayName = formatDay(toInstant(day.date, '12:00'));
  const dateFields = () => html`<div class="pair" @input=${onDateInput}>
    ${field(say('staff.first-day'), 'first', day.date, { type: 'date', isNeeded: true, most: '9998-12-31' })}
    ${field(say('staff.last-day'), 'last', day.date, {
      type: 'date',
      isNeeded: true,
      least: period.first,
      most: period.first && daysAfter(period.first, periodDaysMax - 1),
    })}</div>`;
  const timeFields = () => html`<div class="day-form">${spanFields(spans, dayName)}
    ${addButton(dayName, () => spans.push({ opens: '', closes: '' }))}</div>`;
  const request = (/** @type {Record<string, string>} */ { first, last, reason }) => {
    const dates = datesBetween(first, last);
    const openTimes = kind === 'open' ? spans : [];
    return {
      ...place,
      ...(kind === 'usual'
        ? { usual_dates: dates }
        : { special_days: dates.map((date) => ({ date, open_times: openTimes, reason })) }),
      keep_closed_days: true,
      closed_days: first === last ? [] : choices.closedDays,
      inner_places: choices.innerPlaces,
    };
  };
  showChangeDialog({
    title: say('staff.special-title', { place: place.area ? areaName(place.area) : branchName() }),
    content: (_, preview) => html`
    ${dateFields()}
    <fieldset class="day-kinds"><legend>${say(isOneDay() ? 'staff.on-this-day' : 'staff.on-these-days')}</legend>
      ${radio('closed', 'staff.is-closed')}${radio('open', 'staff.other-hours')}
      ${isSpecial || !isOneDay() ? radio('usual', 'staff.as-usual') : nothing}</fieldset>
    ${kind === 'open' ? timeFields() : nothing}
    ${kind === 'usual' ? nothing : field(say('staff.why'), 'reason', day.reason, { hint: say('staff.why-hint') })}
    ${kind === 'closed' || isOneDay() ? nothing : choices.renderClosedDays(preview)}
    ${choices.renderAreas(preview)}`,
    action: (displaces) => say(displaces && kind === 'closed' ? 'effect.close' : 'staff.save'),
    said: say('staff.said-hours'),
    previewRequest: (values) => ({ path: '/v1/openingHours:previewSpecialDays', body: request(values) }),
    send: async (values, displaces) => {
      if (kind === 'open' && !spans.length) {
        feedback.showProblem(say('staff.no-times'));
        return;
      }
      await save({ ...request(values), cancel_reservations: displaces }, datesBetween(values.first, values.last));
    },
  });
}
