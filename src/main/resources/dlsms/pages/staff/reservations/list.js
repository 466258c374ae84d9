/** The list of reservations, in which staff look for many reservations and change them together. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { formatClock, formatEnd, formatShortDay, inZone, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { failureView, whenLoaded } from '../../shared/ui/view-state.js';
import { saveTable } from '../common/components.js';
import { anyPlaceName, attempt, desk, show } from '../common/desk.js';
import { openListChange } from './list-change.js';
import { fileCells, fileTitles, purposeOf, reservedText, seatText, statusText, totalColumns } from './list-columns.js';
import { currentList, shownMax, tickedMax } from './list-data.js';
import { filterFields, filterText } from './list-fields.js';
import { allLibraries, changeFilter, filter } from './list-filter.js';
import { isActive, openReservation, userName } from './reservation.js';

/** @typedef {import('./list-data.js').Row} Row */
/** @typedef {import('./list-data.js').Rows} Rows */
/** @typedef {import('./list-filter.js').Filter} Filter */

/** @param {Filter} shown @param {import('../common/desk.js').Drawn} viewButtons */
export function listView(shown, viewButtons) {
  const hasDays = !shown.until || shown.from <= shown.until;
  /** @param {boolean} isByPerson @param {import('../../shared/base/words.js').Text} title */
  const modeButton = (isByPerson, title) => html`
    <button class="chip" aria-pressed=${isByPerson === shown.isByPerson} @click=${() => change({ isByPerson })}
      >${say(title)}</button>`;
  return html`
    <section class="day-sheet list-sheet" aria-label=${say('list.title')}>
      <div class="row views no-print">
        <button class="quiet" ?disabled=${!hasDays} @click=${() => attempt(printAll)}>${say('staff.print')}</button>
        <button class="quiet" ?disabled=${!hasDays} @click=${() => attempt(download)}>${say('list.download')}</button>
        <span class="grow"></span>${viewButtons}</div>
      <div class="row list-filter no-print">${filterFields(shown)}<span class="grow"></span>
        <div class="row">${modeButton(false, 'staff.reservations')}${modeButton(true, 'list.totals')}</div></div>
      ${hasDays ? rowsView(shown) : html`<p class="lead" role="status">${say('list.no-days')}</p>`}
    </section>`;
}

/** @param {Partial<Filter>} values */
function change(values) {
  changeFilter(values);
  show();
}

/** @param {Filter} shown */
function rowsView(shown) {
  const { read } = currentList();
  const view = (/** @type {Rows} */ rows) => html`
    ${read.problem ? failureView(read) : nothing}
    <div class="list-rows" tabindex="0" role="group"
        aria-label=${say(shown.isByPerson ? 'list.totals' : 'staff.reservations')}>
      <table class="table"><caption>${filterText(shown)}</caption>
        ${shown.isByPerson ? totalsTable(rows) : reservationsTable(rows)}</table>
      ${moreRows(rows)}</div>
    ${shown.isByPerson ? nothing : actionBar(rows)}`;
  return whenLoaded(read, view, read.value?.count ? '' : say('list.none'));
}

/** @param {Rows} rows */
function moreRows({ reservations, totals, count, nextToken }) {
  const shownCount = reservations.length + totals.length;
  return nextToken
    ? html`<p class="row list-more"><span class="small">${say('list.shown', { shown: shownCount, all: count })}</span>
      <button class="no-print" ?hidden=${shownCount >= shownMax} @click=${() => attempt(() => currentList().showMore())}
        >${say('staff.more')}</button></p>`
    : nothing;
}

/** @param {import('../../shared/base/words.js').Text} title */
const heading = (title, style = '') => html`<th scope="col" class=${style}>${say(title)}</th>`;

/** @param {Rows} rows */
function reservationsTable({ reservations, count }) {
  const list = currentList();
  const tickedCount = list.ticked.length;
  const areAllTicked = tickedCount >= Math.min(count, tickedMax);
  const toggleAll = (/** @type {Event} */ event) => {
    // The box shows its new state only once the rows have loaded.
    /** @type {HTMLInputElement} */ (event.target).checked = areAllTicked;
    return attempt(async () => (areAllTicked ? list.tickedIds.clear() : list.tickAll()));
  };
  return html`
    <thead><tr>
      <th scope="col" class="tick no-print"><label><input type="checkbox" name="all" .checked=${areAllTicked}
        .indeterminate=${tickedCount > 0 && !areAllTicked} @change=${toggleAll}
        ><span class="unseen">${say('staff.choose-all')}</span></label></th>
      ${heading('staff.day')}${heading('staff.time')}${heading('staff.seat')}${heading('staff.for-whom')}
      ${heading('list.purpose')}${heading('staff.standing')}${heading('list.reserved-on')}</tr></thead>
    <tbody>${reservations.map((row) =>
      inZone(row.zone, () => reservationRow(row, list.tickedIds.has(row.id))),
    )}</tbody>`;
}

/** @param {Row} row @param {boolean} isTicked */
function reservationRow(row, isTicked) {
  const start = parseTime(row.start_time);
  const [day, clock] = [formatShortDay(start), formatClock(start)];
  const tick = (/** @type {MouseEvent} */ event) => {
    currentList().tick(row.id, !isTicked, event.shiftKey);
    show();
  };
  const places = [anyPlaceName(row), row.branch !== desk.branch && row.area && anyPlaceName({ branch: row.branch })];
  return html`
    <tr data-reservation=${row.id} class=${isTicked ? 'ticked' : ''}>
      <td class="tick no-print"><label><input type="checkbox" .checked=${isTicked} @click=${tick}
        aria-label=${[day, clock, seatText(row), userName(row)].join(', ')}></label></td>
      <td class="whole">${day}</td>
      <td class="whole">${clock} – ${formatEnd(parseTime(row.end_time), start)}</td>
      <td><b>${seatText(row)}</b> <small>${places.filter(Boolean).join(' · ')}</small></td>
      <td><button class="name" dir="auto" @click=${() => openReservation(row)}>${userName(row)}</button></td>
      <td><bdi>${purposeOf(row)}</bdi>${
        row.series_id
          ? html`<small>${purposeOf(row) ? ' · ' : ''}<button class="name series" title=${say('list.series-hint')}
            @click=${() => attempt(() => tickRestOfSeries(row))}>${say('list.series')}</button></small>`
          : nothing
      }</td>
      <td class="whole ${row.status === 'NO_SHOW' ? 'missed' : ''}">${statusText(row.status)}</td>
      <td><small>${reservedText(row)}</small></td></tr>`;
}

/** @param {Row} first */
async function tickRestOfSeries(first) {
  change({ series: first.series_id, from: '', until: '', status: '', area: allLibraries });
  document.getElementById('content')?.focus({ preventScroll: true });
  const list = currentList();
  await list.loaded;
  const rest = list.reservations.filter(
    (each) => isActive(each) && parseTime(each.start_time) >= parseTime(first.start_time),
  );
  list.tickedIds = new Set(rest.map((each) => each.id));
}

/** @param {Rows} rows */
function actionBar({ count }) {
  const list = currentList();
  const { ticked } = list;
  const active = ticked.filter(isActive);
  const missed = ticked.filter((each) => each.status === 'NO_SHOW');
  const cancelText = active.length ? sayCount('list.cancel', active.length) : say('list.cancel-open');
  const isAtLimit = ticked.length >= tickedMax && count > tickedMax;
  /** @param {import('./list-change.js').Kind} kind @param {Row[]} rows @param {string} text */
  const button = (kind, rows, text) => html`
    <button value=${kind} class=${kind === 'cancel' ? 'main' : ''} ?disabled=${!rows.length}
      @click=${() => openListChange(kind, rows, () => list.tickedIds.clear())}>${text}</button>`;
  return html`
    <div class="row list-actions no-print">
      <p class="grow" role="status"><b>${say('list.ticked', { ticked: ticked.length, all: count })}</b>
        ${isAtLimit ? html`<small>${say('list.ticked-max', { max: tickedMax })}</small>` : nothing}</p>
      ${button('withdraw', missed, say('list.withdraw-open'))}
      ${button('move', active, say('list.move-open'))}
      ${button('cancel', active, `${cancelText}…`)}
    </div>`;
}

/** @param {Rows} rows */
function totalsTable({ totals }) {
  const style = (/** @type {number} */ column) => (column > 1 ? 'number' : '');
  return html`
    <thead><tr>${totalColumns.map(([title], column) => heading(title, style(column)))}</tr></thead>
    <tbody>${totals.map(
      (total) =>
        html`<tr>${totalColumns.map(([, cell], column) =>
          column
            ? html`<td class=${style(column)}>${cell(total)}</td>`
            : html`<td><button class="name" dir="auto" @click=${() => showPerson(total)}>${cell(total)}</button></td>`,
        )}</tr>`,
    )}</tbody>`;
}

/** @param {Rows['totals'][0]} total */
function showPerson(total) {
  change({ isByPerson: false, person: { id: total.user_id, name: total.user_name } });
  document.getElementById('content')?.focus({ preventScroll: true });
}

async function printAll() {
  const list = currentList();
  const { size } = list;
  const { count } = await list.load(1);
  if (count > shownMax) {
    throw new Problem(400, { detail: say('list.too-long-to-print', { all: count, max: shownMax }) });
  }
  await list.resize(shownMax);
  addEventListener('afterprint', () => (list.size = size), { once: true });
  show();
  print();
}

async function download() {
  const { from, until, isByPerson = false } = filter ?? {};
  const cells = await currentList().allCells(fileCells);
  const name = [isByPerson ? 'totals' : 'reservations', from, until !== from && until].filter(Boolean).join('-');
  saveTable(`${name}.csv`, [fileTitles(isByPerson), ...cells]);
}
