/** Shows how the seats were used, by area and by weekday and hour. */

import { html, nothing, svg } from '../lib/lit-html.js';
import { ask } from '../api.js';
import { date } from '../times.js';
import { byName, count, locale, say } from '../words.js';
import { areaName, desk, look, path } from './desk.js';
import { value } from './parts.js';
import { proofs } from './reservation.js';
import { weekdayName } from './weekdays.js';

/** @typedef {import('./desk.js').Schemas} Schemas */

const dayMillis = 24 * 3_600_000;

/** The report on a year of a large library takes long. */
const patienceMillis = 60_000;

const state = {
  first: '',
  last: '',
  /** @type {Schemas['AreaReport'][] | undefined} */
  areas: undefined,
};

const query = () => `first_day=${state.first}&last_day=${state.last}`;

const refresh = () => look(async () => {
  if (desk.branch) {
    const { areas } = await ask(`${path(desk.branch)}/report?${query()}`, { millisMax: patienceMillis });
    state.areas = areas.sort((/** @type {Schemas['AreaReport']} */ one, /** @type {Schemas['AreaReport']} */ other) =>
      byName(areaName(one.area), areaName(other.area)));
  }
});

/** @type {import('./desk.js').Page} */
export const reports = {
  enter() {
    state.last = date(new Date());
    state.first = date(new Date(Date.now() - 27 * dayMillis));
    state.areas = undefined;
    refresh();
  },
  view: () => html`
    <div class="title"><h1>${say('staff.reports')}</h1>
      ${dayField('first', say('staff.from'))}${dayField('last', say('staff.until'))}
    </div>
    <div class="tools">${files('AREAS')}${files('HOURS')}</div>
    ${state.areas ? html`${summary(state.areas)}${proven(state.areas)}${state.areas.map(area)}` : nothing}`,
};

/** @param {'HOURS' | 'AREAS'} table */
const files = (table) => ['CSV', 'XLSX'].map((format) => html`
  <a class="button" href="${path(desk.branch)}/report:export?${query()}&format=${format}&table=${table}"
    download="${desk.branch} ${state.first} ${state.last} ${table.toLowerCase()}.${format.toLowerCase()}"
    >${say(`staff.report-${table}`, { format })}</a>`);

/** @param {'first' | 'last'} name @param {string} label */
const dayField = (name, label) => html`
  <label class="field">${label} <input type="date" .value=${state[name]} required
    @change=${(/** @type {Event} */ event) => { state[name] = value(event); refresh(); }}></label>`;

const percent = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 0 });

/**
 * The ratio of two numbers. Large numbers come as texts.
 *
 * @param {string | number | undefined} part @param {string | number | undefined} whole
 */
const share = (part, whole) => (Number(whole) ? Number(part ?? 0) / Number(whole) : 0);

/** @param {Schemas['AreaReport'][]} areas */
const summary = (areas) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.reports')}><table class="table">
    <thead><tr><th scope="col">${say('staff.area')}</th><th scope="col" class="number">${say('staff.seats-open')}</th>
      <th scope="col">${say('staff.reserved')}</th><th scope="col">${say('staff.used')}</th>
      <th scope="col" class="number">${say('staff.reservations')}</th>
      <th scope="col" class="number">${say('staff.did-not-come')}</th>
      <th scope="col" class="number">${say('staff.given-back')}</th></tr></thead>
    <tbody>${areas.map((each) => html`<tr><th scope="row">${areaName(each.area)}</th>
      <td class="number">${each.seats}</td><td>${bar(share(each.reserved_minutes, each.open_minutes))}</td>
      <td>${bar(share(each.used_minutes, each.open_minutes))}</td><td class="number">${each.reservations}</td>
      <td class="number">${each.no_shows}</td><td class="number">${each.cancelled}</td></tr>`)}</tbody></table></div>`;

/** @param {Schemas['AreaReport']} each */
const provenCount = (each) => Object.values(each.proven ?? {}).reduce((sum, one) => sum + one, 0);

/** Shows how people proved their presence, if anybody did. @param {Schemas['AreaReport'][]} areas */
const proven = (areas) => (areas.some(provenCount) ? html`
  <div class="sheets proven" tabindex="0" role="region" aria-label=${say('staff.proven')}><table class="table">
    <thead><tr><th scope="col">${say('staff.area')}</th><th scope="col" class="number">${say('staff.proven')}</th>
      ${proofs.map((kind) => html`<th scope="col" class="number">${say(`staff.proof-${kind}`)}</th>`)}</tr></thead>
    <tbody>${areas.map((each) => html`<tr><th scope="row">${areaName(each.area)}</th>
      <td class="number">${provenCount(each)}</td>
      ${proofs.map((kind) => html`<td class="number">${each.proven?.[kind] ?? 0}</td>`)}</tr>`)}</tbody>
  </table></div>` : nothing);

/** @param {number} part */
const bar = (part) => html`<span class="bar"><svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
  <rect class="whole" width="100" height="10"></rect><rect width=${100 * Math.min(part, 1)} height="10"></rect></svg>
  ${percent.format(part)}</span>`;

/** Shows how an area was used in each hour that has any opening time. @param {Schemas['AreaReport']} each */
function area(each) {
  const hours = (each.hours ?? []).filter((one) => Number(one.open_minutes));
  if (!hours.length) {
    return nothing;
  }
  const first = Math.min(...hours.map((one) => one.hour ?? 0));
  const last = Math.max(...hours.map((one) => one.hour ?? 0));
  const [left, width, height] = [60, 36, 26];
  const columns = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const days = [1, 2, 3, 4, 5, 6, 7].filter((day) => hours.some((one) => one.weekday === day));
  const busiest = hours.reduce((most, one) => (share(one.used_minutes, one.open_minutes)
    > share(most.used_minutes, most.open_minutes) ? one : most));
  const said = Number(busiest.used_minutes) ? say('staff.busiest', { day: weekdayName((busiest.weekday ?? 1) - 1),
    hour: busiest.hour ?? 0, share: percent.format(share(busiest.used_minutes, busiest.open_minutes)) })
    : say('staff.not-used');
  return html`
    <section class="card chart"><h2>${areaName(each.area)}</h2><p class="small">${said}
      ${each.waiters_told ? count('staff.waited-one', 'staff.waited-many', each.waiters_told,
        { minutes: Math.max(Number(each.median_wait_minutes ?? 0), 1) }) : nothing}</p>
      <div class="scrolls" tabindex="0" role="region"
        aria-label="${areaName(each.area)}: ${say('staff.by-hour')}">
      <svg role="img" aria-label="${areaName(each.area)}: ${said}" width=${left + columns.length * width}
          height=${(days.length + 1) * height}>
        ${columns.map((hour, at) => svg`<text x=${left + (at + 0.5) * width} y="16" class="hour">${hour}</text>`)}
        ${days.map((day, row) => svg`<text x="0" y=${(row + 1) * height + 17}>${weekdayName(day - 1, 'short')}</text>
          ${hours.filter((one) => one.weekday === day).map((one) => {
            const used = share(one.used_minutes, one.open_minutes);
            return svg`<g transform="translate(${left + ((one.hour ?? 0) - first) * width} ${(row + 1) * height})">
              <rect width=${width - 2} height=${height - 2} rx="4" class="whole"></rect>
              <rect width=${width - 2} height=${height - 2} rx="4" fill-opacity=${used * 0.45}></rect>
              <text x=${width / 2 - 1} y="17" class="hour">${Math.round(used * 100) || ''}</text></g>`;
          })}`)}
      </svg></div></section>`;
}
