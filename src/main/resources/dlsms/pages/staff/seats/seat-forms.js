/** The forms for adding, editing, closing and retiring seats. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { allFeatures, featureText, isOwnFeature } from '../../shared/domain/features.js';
import { formatDayAndTime, isoDate, libraryNow, toInstant, parseTime, isoTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isClosed, isRoom, labelCharsMax } from '../../shared/domain/availability.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { field, form, reasonField } from '../common/components.js';
import { keepNotBefore } from '../common/date-pairs.js';
import {
  areaName,
  attempt,
  dismissDialog,
  desk,
  may,
  showDialog,
  refreshAreas,
  sayOfSeat,
  seatCountText,
  seatName,
  branchSeats,
  show,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { labelAfter } from './labels.js';
import { idForName, nameArea } from './new-places.js';
import { createSeats } from './new-seats.js';

/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../common/desk.js').Schemas['SeatClosing']} Closure */

const seatsAtOnceMax = 500;
const listedSeatNamesMax = 5;
const hour = 3_600_000;

/**
 * @param {string[]} [checkedFeatures]
 * @param {string[]} [offeredFeatures]
 * @param {Set<string>} [mixedFeatures] shown as indeterminate. Clicking a feature's box removes it from this set.
 */
export const featureBoxes = (checkedFeatures = [], offeredFeatures = allFeatures(), mixedFeatures = new Set()) => html`
  <fieldset class="features"><legend>${say('staff.features')}</legend>
    ${offeredFeatures.map(
      (each) => html`
      <label class="box"><input type="checkbox" name=${each} .checked=${checkedFeatures.includes(each)}
        .indeterminate=${mixedFeatures.has(each)} @change=${() => mixedFeatures.delete(each)}>
        ${featureText(each, 'staff.has-')}</label>`,
    )}</fieldset>`;

/**
 * Returns the fields of UpdateSeat that add and remove features.
 * @param {string[]} ids
 * @param {(id: string) => boolean} [isPresent]
 */
export function featureChange(ids, isPresent = () => true) {
  const valuesOf = (/** @type {string[]} */ some) => Object.fromEntries(some.map((id) => [id, isPresent(id)]));
  const ownIds = ids.filter(isOwnFeature);
  return {
    ...valuesOf(ids.filter((id) => !isOwnFeature(id))),
    ...(ownIds.length ? { own_features: valuesOf(ownIds) } : {}),
  };
}

/** @param {{id?: number}} seat @param {object} body */
export const updateSeat = (seat, body) => ask(`/v1/seats/${seat.id}`, { verb: 'PATCH', body });

const areaField = (/** @type {string} */ area, isRequired = true) => html`
  <label class="field">${say('staff.area')}
    <input name="area" ?required=${isRequired} maxlength="100" list="areas" autocomplete="off" .value=${area}
      placeholder=${isRequired ? say('staff.area-hint') : nothing}></label>
  <datalist id="areas">${desk.areas.map((each) => html`<option value=${each.name || each.id}></option>`)}</datalist>`;

/** @param {string} area the area's name @param {string} label */
export const newSeatFields = (area, label, areRooms = false) => html`
  ${areaField(area)}
  ${area ? html`<p class="small">${say('staff.new-area-how')}</p>` : nothing}
  <div class="pair">
    ${field(say(areRooms ? 'staff.how-many-rooms' : 'staff.how-many'), 'count', areRooms ? 1 : 10, {
      type: 'number',
      least: 1,
      most: seatsAtOnceMax,
      isNeeded: true,
    })}
    ${field(say(areRooms ? 'staff.first-room' : 'staff.first-label'), 'label', label, {
      max: labelCharsMax,
      isNeeded: true,
    })}</div>
  <p class="small">${say('staff.labels-how')}</p>
  ${featureBoxes(
    [],
    allFeatures().filter((each) => each !== 'group_room'),
  )}`;

/**
 * Creates the seats, and returns the first.
 * @param {{branch: string, area: string}} place
 * @param {Record<string, string>} values
 */
export async function createSeatsFromForm(place, values) {
  const labels = Array.from({ length: Number(values.count) }, (_, at) => labelAfter(values.label, at));
  const [first] = await createSeats(place, labels, () => ({
    ...featureChange(allFeatures().filter((each) => values[each])),
    ...(values.people ? { people: Number(values.people), group_room: true } : {}),
  }));
  feedback.confirm(sayCount(values.people ? 'staff.said-rooms-added' : 'staff.said-added', labels.length));
  return first;
}

/** @typedef {(area: string) => void} OnAdded is called with the id of the area that got new seats */

/** @param {string} area the area's id */
export const addSeats = (area) => openNewSeatsForm('staff.add-seats', area, nextLabel(branchSeats(area), 'A1'));

/** @param {OnAdded} onAdded */
export const addArea = (onAdded) => openNewSeatsForm('staff.add-area', '', 'A1', onAdded);

/** Opens the form for new group rooms, which suggests the area of the last existing room. @param {OnAdded} onAdded */
export function addRooms(onAdded) {
  const rooms = branchSeats().filter(isRoom);
  const area = rooms[rooms.length - 1]?.area ?? '';
  openNewSeatsForm('staff.add-rooms', area, nextLabel(rooms, 'G1'), onAdded);
}

/** Continues the seats' numbering: A10 after A9, for example. @param {Seat[]} seatList @param {string} first */
const nextLabel = (seatList, first) => labelAfter(seatList[seatList.length - 1]?.label ?? '', 1) || first;

/**
 * @param {import('../../shared/base/words.js').Text} title
 * @param {string} area the id of the suggested area, if any
 * @param {string} label
 * @param {OnAdded} [onAdded]
 */
function openNewSeatsForm(title, area, label, onAdded) {
  const areRooms = title === 'staff.add-rooms';
  const suggestedName = areRooms && !area ? say('staff.rooms-area') : areaName(area);
  showDialog(() =>
    form(
      say(title),
      html`
    ${areRooms ? field(say('staff.room-size'), 'people', 6, { type: 'number', least: 2, isNeeded: true }) : nothing}
    ${newSeatFields(suggestedName, label, areRooms)}`,
      {
        text: say('staff.add'),
        send: async (values) => {
          await refreshAreas();
          const id = area && values.area === suggestedName ? area : idForName(desk.areas, values.area);
          const seat = await createSeatsFromForm({ branch: desk.branch, area: id }, values);
          if (id !== area) {
            await nameArea(seat.branch, seat.area, values.area);
          }
          await refreshAreas();
          onAdded?.(seat.area);
          dismissDialog();
        },
      },
    ),
  );
}

/** Returns the value that all elements have, or '' if they differ. @param {(string | undefined)[]} values */
const commonValue = (values) => (new Set(values).size === 1 ? (values[0] ?? '') : '');

/**
 * Opens the form that edits seats. If the seats have different values for a field, the field starts blank and is saved
 * only if staff fill it in.
 * @param {Seat[]} seatList
 * @param {() => void} onDone
 */
export function editSeats(seatList, onDone) {
  const singleSeat = seatList.length === 1 ? seatList[0] : undefined;
  const features = allFeatures();
  const commonFeatures = features.filter((each) => seatList.every((seat) => seat.features?.includes(each)));
  const presentFeatures = features.filter((each) => seatList.some((seat) => seat.features?.includes(each)));
  const mixedFeatures = new Set(presentFeatures.filter((each) => !commonFeatures.includes(each)));
  const people = commonValue(seatList.map((seat) => String(seat.people ?? 1)));
  const area = areaName(commonValue(seatList.map((seat) => seat.area)));
  // The new area may have different opening hours.
  const areaChange = (/** @type {Record<string, string>} */ values) =>
    values.area === area ? undefined : { area: idForName(desk.areas, values.area) };
  showChangeDialog({
    title: titleOf(seatList),
    content: (displaces) => html`
    ${singleSeat ? field(say('staff.label'), 'label', singleSeat.label, { max: labelCharsMax, focus: true }) : nothing}
    ${featureBoxes(commonFeatures, features, mixedFeatures)}
    ${field(say('staff.people-each'), 'people', people, { type: 'number', least: 1 })}
    ${people === '1' ? nothing : html`<p class="small">${say('staff.lower-capacity')}</p>`}
    ${singleSeat ? field(say('staff.note'), 'note', singleSeat.note) : nothing}
    ${areaField(area, area !== '')}
    ${reasonField()}
    ${moveChoice(displaces)}`,
    action: () => say('staff.save'),
    previewRequest: (values) => previewRequest(seatList, areaChange(values), values),
    send: async (values, displaces) => {
      /**
       * Holds only the changed fields, because the other fields may differ between the selected seats.
       * @type {Record<string, unknown>}
       */
      const body = featureChange(
        features
          .filter((each) => !mixedFeatures.has(each))
          .filter((each) => (values[each] ? !commonFeatures.includes(each) : presentFeatures.includes(each))),
        (each) => Boolean(values[each]),
      );
      Object.assign(
        body,
        singleSeat && values.label !== (singleSeat.label ?? '') && { label: values.label },
        singleSeat && values.note !== (singleSeat.note ?? '') && { note: values.note },
        values.people !== people && { people: Number(values.people) },
        areaChange(values),
      );
      if (Object.keys(body).length) {
        await updateSeats(seatList, body, values, displaces);
      }
      if (typeof body.area === 'string') {
        await nameArea(desk.branch, body.area, values.area);
      }
      feedback.confirm(say('staff.said-seats-changed'));
      await refreshAreas();
      onDone();
      dismissDialog();
    },
  });
}

/** @param {Seat[]} seatList */
const titleOf = (seatList) =>
  seatList.length === 1 ? sayOfSeat('staff.seat-named', seatList[0].id) : seatCountText(seatList);

/** Lets staff choose whether the affected reservations are moved. @param {boolean} displaces */
const moveChoice = (displaces) => html`
  <div role="radiogroup" aria-label=${say('staff.seats-of')} ?hidden=${!displaces}>
    <label class="box"><input type="radio" name="reservations" value="move" checked> ${say('effect.move')}</label>
    <label class="box"><input type="radio" name="reservations" value="cancel"> ${say('effect.cancel')}</label></div>`;

/** Returns the body that changes all seats in one request. @param {Seat[]} seatList @param {object} change */
const forAll = (seatList, change) => ({
  ...change,
  further_seat_ids: seatList.length > 1 ? seatList.slice(1).map(({ id }) => id) : undefined,
});

/** @param {Seat[]} seatList @param {object | undefined} change @param {Record<string, string>} values */
const previewRequest = (seatList, change, values) =>
  change && {
    path: `/v1/seats/${seatList[0].id}:preview`,
    body: forAll(seatList, { ...change, cancel_reservations: values.reservations === 'cancel' }),
  };

/** @param {Seat[]} seatList @param {object} change @param {Record<string, string>} values @param {boolean} displaces */
const updateSeats = (seatList, change, values, displaces) =>
  updateSeat(
    seatList[0],
    forAll(seatList, { ...change, reason: values.reason, [`${values.reservations}_reservations`]: displaces }),
  );

/**
 * Opens the dialog that closes seats for a period or indefinitely. It shows the effects on reservations and loans.
 * @param {Seat[]} seatList
 * @param {() => void} [onDone]
 */
export function closeSeats(seatList, onDone) {
  const now = libraryNow();
  const defaultEnd = new Date(now.getTime() + 24 * hour);
  const times = {
    day: isoDate(now),
    from: isoTime(now),
    lastDay: isoDate(defaultEnd),
    until: isoTime(defaultEnd),
    isUntilReopened: false,
  };
  const fieldSetter = (/** @type {'day' | 'from' | 'lastDay' | 'until'} */ name) => (/** @type {Event} */ event) => {
    times[name] = /** @type {HTMLInputElement} */ (event.target).value;
    show();
    if (name === 'day' && times.day) {
      const earliestDay = daysAfter(times.day, times.until > times.from ? 0 : 1);
      keepNotBefore(document.querySelector('dialog [name=lastDay]'), earliestDay);
    }
  };
  const input = (/** @type {'day' | 'from' | 'lastDay' | 'until'} */ name, /** @type {string} */ label) => html`
    <label class="field">${label} <input name=${name} required value=${times[name]} @change=${fieldSetter(name)}
      type=${name === 'from' || name === 'until' ? 'time' : 'date'} min="2000-01-01" max="9999-12-31"></label>`;
  const closureRequest = (reason = '') => ({
    closing: {
      start_time: toInstant(times.day, times.from).toISOString(),
      end_time: times.isUntilReopened ? undefined : toInstant(times.lastDay, times.until).toISOString(),
      reason,
    },
  });
  const replacedClosures = () =>
    times.day < '2000' || !times.from
      ? []
      : closuresOf(seatList).filter(
          ({ closure }) => +parseTime(closure.start_time) === +toInstant(times.day, times.from),
        );
  showChangeDialog({
    title: `${say('staff.close-seats')} · ${titleOf(seatList)}`,
    content: (displaces) =>
      html`
    <div class="pair">${input('day', say('staff.from'))}${input('from', say('staff.time'))}</div>
    ${
      times.isUntilReopened
        ? nothing
        : html`
      <div class="pair">${input('lastDay', say('staff.until'))}${input('until', say('staff.time'))}</div>`
    }
    <label class="box"><input type="checkbox" .checked=${times.isUntilReopened}
      @change=${() => {
        times.isUntilReopened = !times.isUntilReopened;
        times.lastDay = times.lastDay < times.day ? daysAfter(times.day, 1) : times.lastDay;
        show();
      }}>
      ${say('staff.until-opened')}</label>
    ${reasonField()}
    ${closureList(seatList)}
    ${replacedClosures().map(
      ({ closure, closed: closedSeats }) => html`<p class="warning replaces" role="status">
      ${say('staff.closure-replaces', { closure: `${seatNamesText(closedSeats)} · ${periodOf(closure)}` })}</p>`,
    )}
    ${moveChoice(displaces)}`,
    action: () => say(replacedClosures().length ? 'staff.replace-closure' : 'staff.close-seats'),
    said: say('staff.said-closed'),
    previewRequest: (values) => previewRequest(seatList, closureRequest(), values),
    send: async (values, displaces) => {
      await updateSeats(seatList, closureRequest(values.reason), values, displaces);
      onDone?.();
      dismissDialog();
    },
  });
}

/**
 * Returns the seats' current and planned closures, sorted by start time. A closure that several seats share is listed
 * once.
 * @param {Seat[]} seatList
 */
function closuresOf(seatList) {
  /** @type {Map<string, {closure: Closure, closed: Seat[]}>} */
  const closuresByKey = new Map();
  for (const seat of seatList) {
    for (const closure of (seat.closings ?? []).filter(isUnfinished)) {
      const key = [closure.start_time, closure.end_time, closure.reason].join();
      closuresByKey.set(key, { closure, closed: [...(closuresByKey.get(key)?.closed ?? []), seat] });
    }
  }
  return [...closuresByKey.values()].sort(
    (one, other) => +parseTime(one.closure.start_time) - +parseTime(other.closure.start_time),
  );
}

/** @param {Closure} closure */
const isUnfinished = ({ end_time: end }) => !end || parseTime(end) > libraryNow();

/** @param {Closure} closure */
const periodOf = ({ start_time: start, end_time: end }) =>
  [start, end].map((text) => (text ? formatDayAndTime(parseTime(text)) : say('staff.until-opened'))).join(' – ');

/** @param {Seat[]} seatList */
export const seatNamesText = (seatList) =>
  seatList.slice(0, listedSeatNamesMax).map(seatName).join(', ') + (seatList.length > listedSeatNamesMax ? ' …' : '');

/**
 * Lists the seats' current and planned closures, each with a button that removes it.
 * @param {Seat[]} seatList
 */
function closureList(seatList) {
  const closures = closuresOf(seatList);
  const remove = (/** @type {Closure} */ closure, /** @type {Seat[]} */ closedSeats) =>
    attempt(async () => {
      for (const seat of closedSeats) {
        await updateSeat(seat, { remove_closing_time: closure.start_time });
      }
      dismissDialog();
    }, say('staff.said-closure-removed'));
  return closures.length
    ? html`
    <fieldset class="closures"><legend>${say('staff.closures')}</legend>${closures.map(
      ({ closure, closed: closedSeats }) => html`
      <div class="row"><span class="grow">${
        seatList.length > 1 ? html`<b>${seatNamesText(closedSeats)}</b><br>` : nothing
      }
        ${periodOf(closure)} <small>${closure.reason}</small></span>
        <button type="button" aria-label="${say('staff.remove')}: ${seatNamesText(closedSeats)}, ${periodOf(closure)}"
          @click=${() => remove(closure, closedSeats)}>${say('staff.remove')}</button></div>`,
    )}</fieldset>`
    : nothing;
}

/** @param {Seat} seat */
const currentClosures = (seat) =>
  (seat.closings ?? []).filter((each) => parseTime(each.start_time) <= libraryNow() && isUnfinished(each));

/** @param {Seat} seat */
export const canReopen = (seat) => isClosed(seat) || currentClosures(seat).length > 0;

/**
 * Ends the closures that are in effect. Planned closures stay.
 * @param {Seat[]} seatList
 * @param {() => void} onDone
 */
export const reopenSeats = (seatList, onDone) =>
  attempt(async () => {
    for (const seat of seatList.filter(canReopen)) {
      for (const { start_time: start } of currentClosures(seat)) {
        await updateSeat(seat, { remove_closing_time: start });
      }
      await updateSeat(seat, { closed: false });
    }
    onDone();
  }, say('staff.said-opened'));

/** @param {Seat[]} seatList @param {() => void} onDone */
export const retireSeats = (seatList, onDone) =>
  showChangeDialog({
    title: `${say('staff.retire')} · ${titleOf(seatList)}`,
    content: (displaces) => html`<p>${say('staff.retire-what')}</p>${reasonField()}${moveChoice(displaces)}`,
    action: () => say('staff.retire'),
    said: say('staff.said-retired'),
    previewRequest: (values) => previewRequest(seatList, { retired: true }, values),
    send: async (values, displaces) => {
      await updateSeats(seatList, { retired: true }, values, displaces);
      await refreshAreas();
      onDone();
      dismissDialog();
    },
  });

/** Renders the button that closes or reopens a seat from its dialog on "Today". @param {number} id */
export function closeSeatButton(id) {
  const seat = desk.live?.seats.get(id);
  if (!seat || !may('manage')) {
    return nothing;
  }
  return canReopen(seat)
    ? html`<button type="button" @click=${() => reopenSeats([seat], dismissDialog)}>${say('staff.open-seats')}</button>`
    : html`<button type="button" class="close-seat" @click=${() => closeSeats([seat])}>
      ${sayOfSeat('today.close-seat', id)}</button>`;
}
