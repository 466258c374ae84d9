/** Shows the seats by area, and lets staff select seats to edit, close or retire. The plan editor is in plan.js. */

import { html, nothing } from '../../lib/lit-html.js';
import { featureText } from '../../shared/domain/features.js';
import { formatFullDate, formatLastDay, libraryNow, parseTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isClosed, isRoom, loanPeriodAt } from '../../shared/domain/availability.js';
import { floorName } from '../../shared/ui/library.js';
import { openSeatHistory } from '../audit/stays.js';
import {
  areaName,
  desk,
  loadOptional,
  may,
  refreshAreas,
  sayOfSeat,
  seatCountText,
  seatName,
  branchSeats,
  show,
  worksEverywhere,
} from '../common/desk.js';
import { reportLabel } from '../common/seat-report.js';
import { withSeats } from '../common/view-state.js';
import { exportLink } from '../imports/export.js';
import { importTable } from '../imports/tables.js';
import { watchNotificationCounts, notificationCounts } from '../messages/told.js';
import { areaSummary, areaThumbnail, featureIcons } from './area-summary.js';
import { openOwnFeatures } from './own-features.js';
import { editRoomPhoto } from './picture-form.js';
import { addBranch, editArea, editBranch } from './place-forms.js';
import { openPlan, planEditor } from './plan.js';
import { editRoomTimes } from './room-times.js';
import {
  addArea,
  addRooms,
  addSeats,
  canReopen,
  closeSeats,
  editSeats,
  seatNamesText,
  reopenSeats,
  retireSeats,
} from './seat-forms.js';

/** @typedef {import('../common/desk.js').Seat} Seat */

/**
 * The ids of the selected seats.
 * @type {Set<number>}
 */
const selectedIds = new Set();

/**
 * Whether staff have expanded or collapsed an area's seats. A branch's only area starts expanded.
 * @type {Map<string, boolean>}
 */
const expandedAreas = new Map();

/** @param {string} area */
const expand = (area) => expandedAreas.set(area, true);

const editedArea = () => decodeURIComponent(location.hash.split('/')[1] ?? '');

// The editor must start from what colleagues have drawn since this page was opened.
addEventListener('hashchange', () => desk.page === seatsPage && editedArea() && loadOptional(refreshAreas));

/** @type {import('../common/desk.js').Page} */
export const seatsPage = {
  enter() {
    watchNotificationCounts();
    selectedIds.clear();
    expandedAreas.clear();
    loadOptional(refreshAreas);
    if (!desk.branch && location.hash === '#seats/new') {
      // opened from the link in the setup checklist
      history.replaceState(null, '', '#seats');
      addBranch();
    }
  },
  view() {
    const area = editedArea();
    if (area && desk.live?.seats.size && desk.areas.some((each) => each.id === area)) {
      openPlan(area);
      return planEditor();
    }
    return html`
      <div class="title"><h1>${say('staff.seats')}</h1>
        ${
          desk.branch
            ? html`
          <button @click=${() => addRooms(expand)}>${say('staff.add-rooms')}</button>
          <button class="main" @click=${() => addArea(expand)}>${say('staff.add-area')}</button>`
            : nothing
        }</div>
      <div class="tools">
        ${
          worksEverywhere()
            ? html`
          <button class=${desk.branch ? '' : 'main'} @click=${addBranch}>${say('staff.add-branch')}</button>`
            : nothing
        }
        ${desk.branch ? html`<button @click=${editBranch}>${say('staff.edit-branch')}</button>` : nothing}
        ${
          branchSeats().some(isRoom)
            ? html`<button @click=${editRoomTimes}>${say('screens.room-times')}</button>`
            : nothing
        }
        ${may('administer') ? html`<button @click=${openOwnFeatures}>${say('own-features.title')}</button>` : nothing}
        <button @click=${() => importTable('seats', show)}>${say('staff.import')}</button>
        ${
          desk.branch
            ? html`
          ${exportLink('seats')}
          <a class="button" href="/hall/codes.html?branch=${encodeURIComponent(desk.branch)}">
            ${say('staff.desk-codes')}</a>`
            : nothing
        }</div>
      ${desk.branch ? nothing : html`<p class="lead">${say('staff.branch-how')}</p>`}
      ${notificationCounts()}
      ${withSeats(() => html`${desk.areas.map(section)}`)}
      ${selectedIds.size ? actions() : nothing}`;
  },
};

/** @param {Seat} seat */
function toggle(seat) {
  const id = seat.id ?? 0;
  if (!selectedIds.delete(id)) {
    selectedIds.add(id);
  }
  show();
}

/** @param {import('../common/desk.js').Schemas['Area']} place */
function section(place) {
  const { id: area = '', floor = '', seat_count: size = 0 } = place;
  const areaSeats = branchSeats(area);
  const isExpanded = expandedAreas.get(area) ?? desk.areas.length === 1;
  const toggleSeats = () => {
    expandedAreas.set(area, !isExpanded);
    show();
  };
  return html`
    <section class="card area-card" aria-label=${areaName(area)}>
      <div class="row">${areaThumbnail(place, areaSeats)}
        <div class="grow about"><h2>${areaName(area)}
          <small>${areaSeats.length ? seatCountText(areaSeats) : sayCount('staff.seat-count', size)}
            ${floor && `· ${floorName(floor)}`}</small></h2>
          ${areaSummary(place, areaSeats)}</div>
        <button class="quiet edit-area" @click=${() => editArea(area)}>${say('staff.edit-area')}</button>
        <button aria-expanded=${isExpanded} @click=${toggleSeats}>${say('staff.seats-open')}</button>
        <a class="button" href="#seats/${encodeURIComponent(area)}">${say('staff.plan')}</a></div>
      ${isExpanded ? seatList(area, areaSeats) : nothing}
    </section>`;
}

/** @param {string} area @param {Seat[]} areaSeats */
function seatList(area, areaSeats) {
  const areAllSelected = areaSeats.length > 0 && areaSeats.every((seat) => selectedIds.has(seat.id ?? 0));
  const toggleAll = () => {
    areaSeats.forEach((seat) => selectedIds[areAllSelected ? 'delete' : 'add'](seat.id ?? 0));
    show();
  };
  return html`
    <div class="row"><p class="small grow about">${say('staff.select-how')}</p>
      <button class="quiet" @click=${toggleAll}>
        ${say(areAllSelected ? 'staff.choose-none' : 'staff.choose-all')}</button>
      <button class="quiet" @click=${() => addSeats(area)}>${say('staff.add-seats')}</button></div>
    <ul class="chips">${areaSeats.map(
      (seat) => html`
      <li><button class="seat-chip ${seatClass(seat)}" aria-pressed=${selectedIds.has(seat.id ?? 0)}
        aria-label=${seatDescription(seat)} title=${seatDescription(seat)}
        @click=${() => toggle(seat)}>${seatName(seat)} <small>${
          reportLabel(seat) || featureIcons(seat)
        }</small></button></li>`,
    )}</ul>`;
}

/** @param {Seat} seat */
const seatDescription = (seat) =>
  [
    sayOfSeat('staff.seat-named', seat.id),
    ...(reportLabel(seat) ? [reportLabel(seat)] : []),
    ...(seat.features ?? []).map((each) => featureText(each, 'staff.has-')),
    ...(seat.people && seat.people > 1 ? [say('staff.people-at', { count: seat.people })] : []),
    ...(isClosed(seat) ? [say('staff.closed')] : []),
    ...(seat.closing?.reason ? [seat.closing.reason] : []),
    ...seat.lent_periods
      .filter((each) => parseTime(each.end_time) > libraryNow())
      .map(({ start_time: start, end_time: end }) =>
        say(parseTime(start) > libraryNow() ? 'staff.lent-later' : 'staff.lent-until', {
          first: formatFullDate(parseTime(start)),
          day: formatLastDay(parseTime(end)),
        }),
      ),
  ].join(', ');

/** @param {Seat} seat */
const seatClass = (seat) =>
  isClosed(seat) ? 'shut' : reportLabel(seat) ? 'reported' : loanPeriodAt(seat, libraryNow()) ? 'lent' : '';

function actions() {
  const selectedSeats = branchSeats().filter((seat) => selectedIds.has(seat.id ?? 0));
  const isAnyClosed = selectedSeats.some(canReopen);
  const clearSelection = () => {
    selectedIds.clear();
    show();
  };
  return html`
    <section class="actions row" aria-label=${say('staff.chosen')}>
      <b class="grow">${seatCountText(selectedSeats)}: ${seatNamesText(selectedSeats)}</b>
      ${
        selectedSeats.length === 1
          ? html`<button @click=${() => openSeatHistory(selectedSeats[0])}>${say('sat.ask')}</button>`
          : nothing
      }
      <button @click=${() => editSeats(selectedSeats, clearSelection)}>${say('staff.edit')}</button>
      ${
        selectedSeats.length === 1 && (isRoom(selectedSeats[0]) || selectedSeats[0].picture)
          ? html`
        <button @click=${() => editRoomPhoto(selectedSeats[0])}>${say('picture.title-photo')}</button>`
          : nothing
      }
      <button @click=${() => closeSeats(selectedSeats, clearSelection)}>${say('staff.close-seats')}</button>
      ${
        isAnyClosed
          ? html`<button @click=${() => reopenSeats(selectedSeats, clearSelection)}>${say('staff.open-seats')}</button>`
          : nothing
      }
      <button class="danger" @click=${() => retireSeats(selectedSeats, clearSelection)}>${say('staff.retire')}</button>
      <button class="quiet" aria-label=${say('staff.choose-none')} @click=${clearSelection}>✕</button>
    </section>`;
}
