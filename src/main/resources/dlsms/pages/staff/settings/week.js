/** The form for the regular weekly opening hours. */

import { html, nothing } from '../../lib/lit-html.js';
import { currentZone, isoDate, libraryNow, mapWeek } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { reasonField } from '../common/components.js';
import { desk, show } from '../common/desk.js';
import { zoneField } from '../common/time-zone.js';
import { weekdayName, weekdays } from '../common/weekdays.js';
import { formatDates } from './date-lists.js';
import { addButton, toSpan, spanFields } from './spans.js';

/** @typedef {import('../common/desk.js').Schemas['OpeningHours']} OpeningHours */
/** @typedef {import('./spans.js').Span} Span */

const defaultHours = { opens: '08:00', closes: '20:00' };

/** The hours that the form proposes to a library that has none. */
export const proposedWeek = { week: [{ days: weekdays.slice(0, 5), ...defaultHours }] };

/**
 * @param {{branch: string, area: string, time_zone: string, expected_revision: string}} place the revision lets an
 *   empty week replace the stored one
 * @param {Partial<OpeningHours> | undefined} initialHours the hours to start from
 * @param {string} inheritedText a description of the inherited hours
 * @param {(request: object) => Promise<void>} save
 */
export function editWeek(place, initialHours, inheritedText, save) {
  /**
   * The opening periods of each weekday.
   * @type {Span[][]}
   */
  const week = weekdays.map((day) =>
    (initialHours?.week ?? []).filter((each) => each.days?.some((one) => one === day)).map(toSpan),
  );
  /**
   * Whether an empty week means "closed" or "inherited". Staff must choose explicitly, to prevent accidental closing or
   * opening.
   */
  let emptyWeekMeaning = initialHours?.closed_all_week ? 'closed' : initialHours?.week?.length ? '' : 'wider';
  const isEmpty = () => week.every((spans) => !spans.length);
  /** Returns a new opening period. A day's first period is copied from the previous day; later periods start empty. */
  const createSpan = (/** @type {Span[]} */ spans, /** @type {number} */ day) =>
    spans.length ? { opens: '', closes: '' } : { ...(week[(day + 6) % 7][0] ?? defaultHours) };
  const row = (/** @type {Span[]} */ spans, /** @type {number} */ day) => html`
    <tr><th scope="row">${weekdayName(day)}</th><td>${spanFields(spans, weekdayName(day))}
      ${
        spans.length
          ? nothing
          : html`
        <span class="small">${isEmpty() && emptyWeekMeaning !== 'closed' ? '–' : say('staff.closed')}</span>`
      }</td>
      <td>${addButton(weekdayName(day), () => spans.push(createSpan(spans, day)))}</td></tr>`;
  const choice = (/** @type {string} */ id, /** @type {string} */ text) => html`
    <label class="box"><input type="radio" name="without" value=${id} required .checked=${emptyWeekMeaning === id}
      @change=${() => {
        emptyWeekMeaning = id;
        show();
      }}> ${text}</label>`;
  const request = (/** @type {Record<string, string>} */ values) => ({
    ...place,
    time_zone: values.time_zone,
    reason: values.reason,
    closed_all_week: isEmpty() && emptyWeekMeaning === 'closed',
    week: week.flatMap((spans, day) => spans.map((each) => ({ days: [weekdays[day]], ...each }))),
  });
  const openDates = (initialHours?.special_days ?? [])
    .filter((day) => day.open_times?.length && day.date >= isoDate(libraryNow()))
    .map((day) => day.date);
  const stillOpen = () =>
    emptyWeekMeaning === 'closed' && openDates.length
      ? html`<p class="warning still-open">${say('staff.special-still-open', { days: formatDates(openDates) })}</p>`
      : nothing;
  showChangeDialog({
    title: say('staff.usual-week'),
    content: (displaces) => html`
    <table class="week-form"><tbody>${mapWeek((_, day) => row(week[day], day))}</tbody></table>
    ${
      isEmpty()
        ? html`<fieldset><legend>${say('staff.no-times')}</legend>
      ${choice('closed', say('staff.closed-all-week'))}${choice('wider', inheritedText)}</fieldset>${stillOpen()}`
        : nothing
    }
    <div><button type="button" @click=${() => {
      week.slice(1, 5).forEach((spans) => spans.splice(0, spans.length, ...week[0].map((each) => ({ ...each }))));
      show();
    }}>${say('staff.like-monday')}</button></div>
    ${zoneField(place.time_zone, { inherited: desk.lacksZone ? undefined : currentZone() })}
    ${initialHours === proposedWeek && !displaces ? nothing : reasonField()}`,
    action: () => say('staff.save'),
    said: say('staff.said-hours'),
    previewRequest: (values) => ({ path: '/v1/openingHours:preview', body: request(values) }),
    send: (values, displaces) => save({ ...request(values), cancel_reservations: displaces }),
  });
}
