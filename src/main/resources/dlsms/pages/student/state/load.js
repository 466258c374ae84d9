/** Loads data for the student pages. */

import { ask, Problem } from '../../shared/api/api.js';
import { useOwnFeatures } from '../../shared/domain/features.js';
import { LiveSeats } from '../../shared/api/live.js';
import { markSignedIn, mayHaveSession } from '../../shared/api/session.js';
import { useAccountLanguage } from '../../shared/base/language.js';
import { inZone, isoDate, formatDeadline, libraryNow, parseTime, useZone } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { availability, hasOffer, isRoom, offersFingerprint, isStillWaiting } from '../../shared/domain/availability.js';
import { noticeText } from '../../shared/domain/notice-texts.js';
import { linkedRoom } from '../../shared/domain/room-link.js';
import { slotAt } from '../../shared/domain/slots.js';
import { rememberLanguage, useLibraryExceptLogo } from '../../shared/ui/library.js';
import { useDays } from './days.js';
import * as feedback from './feedback.js';
import { forgetLinkedPlace, isOfLinkedStay, linkedPlace } from './linked-view.js';
import * as mine from './mine.js';
import {
  rememberSeatName,
  areasByBranch,
  seatAndArea,
  rememberSeatNames,
  rememberAreas,
  knowsSeatName,
} from './names.js';
import { saveForOffline } from './offline.js';
import { askOverview, branchPath } from './overview.js';
import * as place from './place.js';
import { show } from './render.js';
import { adjustStart, endForSeat, notBeforeNow, requestedPeriod, rulesForStart } from './requested-period.js';
import * as route from './route.js';
import * as selection from './selection.js';
import * as session from './session.js';
import { currentNotices } from './unread-notices.js';

/** @typedef {import('./types.js').Reservation} Reservation */
/** @typedef {import('./types.js').WaitlistEntry} WaitlistEntry */

const lastBranchKey = 'dlsms.branch';
const lastAreaKey = 'dlsms.area';
const zoneKey = 'dlsms.zone';

/** The number of notices that are shown. */
export const noticesMax = 20;

/**
 * The booking rules by branch and area.
 * @type {Map<string, import('../../shared/domain/booking-rules.js').BookingRules>}
 */
const rules = new Map();

useZone(localStorage.getItem(zoneKey) ?? undefined);

/**
 * Returns today's booking rules for a branch and area. If `where` is a future reservation in the current area, returns
 * the rules for the day of that reservation instead.
 * @param {{branch?: string, area?: string, start_time?: string}} where
 */
export function rulesAt(where) {
  const isLater = where.start_time && parseTime(where.start_time) > libraryNow();
  const isHere = where.branch === place.branch && where.area === place.area;
  return isLater && isHere && Object.keys(place.laterRules).length
    ? rulesForStart(parseTime(where.start_time))
    : (rules.get(placeKey(where)) ?? {});
}

/** @param {{branch?: string, area?: string}} where */
const placeKey = ({ branch, area }) => String([branch, area]);

/** The number of `loadFirstView` calls in progress. Each also loads the current area's rules and opening hours. */
let runningEnterCalls = 0;

/** Loads the first view with one request, and opens the seat stream. */
export async function loadFirstView() {
  const link = linkedRoom();
  const room = link && (await selectLinkedRoom(link));
  const linked = linkedPlace();
  if (linked) {
    selectLinkedPlace(linked);
  }
  const lastBranch = localStorage.getItem(lastBranchKey) ?? '';
  const isShown = Boolean(place.live && place.openPeriods);
  const restoredArea = selection.start || room ? place.area : ''; // restored after a reload, or linked
  runningEnterCalls += 1;
  try {
    if (lastBranch && !route.desk && !place.live) {
      watchBranch(lastBranch, restoredArea);
    }
    const { user, place: loaded } = await loadAtLinkedStay(
      isShown || linked
        ? { branch: place.branch, area: place.area }
        : {
            branch: lastBranch,
            area: restoredArea || (localStorage.getItem(lastAreaKey) ?? ''),
            prefer_reserved: !restoredArea,
          },
      isShown,
    );
    await useAccountLanguage(user.language); // before a link is removed from the address
    mine.countRefresh();
    place.setBranches(loaded?.branches ?? []);
    useLibraryExceptLogo(loaded?.library ?? {});
    useOwnFeatures(loaded?.seat_features);
    if (loaded?.branch && !route.desk) {
      if (loaded.branch !== place.live?.branch) {
        watchBranch(loaded.branch);
      }
      await usePlace(loaded);
    }
    if (link) {
      finishRoomLink(link, room);
    } else if (linkedPlace()) {
      forgetLinkedPlace();
    }
    session.setUser(user);
    markSignedIn();
    rememberLanguage(user);
    saveForOffline();
  } finally {
    runningEnterCalls -= 1;
  }
  onSeatsChanged();
}

/** @param {NonNullable<ReturnType<typeof linkedPlace>>} linked */
function selectLinkedPlace({ branch, area, from, until }) {
  watchBranch(branch, area);
  const isLater = from && from > libraryNow();
  selection.chooseStart(isLater ? from : undefined);
  if (isLater && until && until > from) {
    selection.chooseMinutes((+until - +from) / 60_000);
  }
}

/**
 * Like {@link load}, but prefers the branch of the stay that the address names. A calendar entry's link has no place.
 * @type {typeof askOverview}
 */
async function loadAtLinkedStay(query, needsLatest) {
  const overview = await load(query, needsLatest);
  const stay = [...overview.reservations, ...overview.invitations].find(isOfLinkedStay);
  return stay && stay.branch !== overview.place?.branch
    ? load({ branch: stay.branch, area: stay.area }, false)
    : overview;
}

/** @typedef {NonNullable<ReturnType<typeof linkedRoom>>} RoomLink */

/**
 * Selects the room and time of a link.
 * @param {RoomLink} link
 * @returns {Promise<import('./types.js').Seat | undefined>} the room, unless it no longer exists
 */
async function selectLinkedRoom(link) {
  try {
    const room = await ask(`/v1/seats/${link.seat_id}`);
    if (room.retired) {
      return undefined;
    }
    watchBranch(room.branch, room.area);
    showSeatOnPlan({ ...link, branch: room.branch, area: room.area });
    return room;
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      return undefined;
    }
    throw error;
  }
}

/**
 * Removes a link from the address, and tells the user if the page can't offer its room and time.
 * @param {RoomLink} link @param {import('./types.js').Seat | undefined} room
 */
function finishRoomLink(link, room) {
  history.replaceState(null, '', '/');
  route.setView('seats', route.desk);
  if (!room || !requestLinkedPeriod(room, parseTime(link.start_time), parseTime(link.end_time))) {
    feedback.showNotice(say('room.link-unavailable'));
  }
}

/**
 * Requests a stay at the start of a free period, or the fixed slot in which the period starts. Returns false if the
 * page offers a time outside the period instead, or if the room is no longer free.
 * @param {import('./types.js').Seat} room @param {Date} start @param {Date} end
 */
function requestLinkedPeriod(room, start, end) {
  if (end <= libraryNow()) {
    return false;
  }
  // A free period can begin in the middle of a fixed slot.
  const slot = slotAt(rulesForStart(start), start);
  const earliest = slot?.start ?? start;
  selection.chooseStart(earliest);
  selection.chooseMinutes(Math.min((+end - +notBeforeNow(start)) / 60_000, selection.defaultMinutes));
  adjustStart();
  const wish = requestedPeriod();
  const state = availability(room, wish, mine.reservations);
  const until = state.kind === 'short' ? endForSeat(wish, state) : wish.until;
  const isStartInside = selection.start
    ? selection.start >= earliest && selection.start < end
    : earliest <= libraryNow();
  const isCutShort = state.kind === 'short' && Number(state.until) < +end;
  return isStartInside && !isCutShort && wish.closing >= until && (Boolean(slot) || until <= end);
}

const retryMillis = 1_500;

/** Loads the first view of a signed-in user, and retries until the server answers. */
export async function loadFirstViewWithRetries(afterFailure = () => {}) {
  try {
    while (mayHaveSession()) {
      try {
        return await loadFirstView();
      } catch (error) {
        if (!(error instanceof Problem && error.isTemporary)) {
          throw error;
        }
        session.setSlow(true);
        afterFailure();
        show();
        await new Promise((resolve) => setTimeout(resolve, retryMillis));
      }
    }
  } finally {
    session.setSlow(false);
  }
}

/**
 * Reloads the user's reservations, waitlist entries and notices.
 * @param {boolean} needsLatest whether somebody else is known to have changed them
 */
export async function refreshMine(needsLatest = false) {
  await load({ own_only: true }, needsLatest);
  mine.countRefresh();
  loadPlaceIfDue();
}

/**
 * Reloads the user's data after an action. If the action failed, also reloads the current area's opening hours and
 * booking rules, which may have changed.
 * @param {boolean} hasFailed
 */
export const refreshAfterAction = (hasFailed) =>
  hasFailed && place.live ? loadPlace(load, true) : load({ own_only: true }, hasFailed);

/** Counters that keep a late response from replacing newer data. */
const requestOrder = { sent: 0, shown: 0, added: 0 };

/**
 * Requests the overview, updates the page with the user's own data from it, and returns the whole overview.
 * @type {typeof askOverview}
 */
async function load(query, needsLatest) {
  requestOrder.sent += 1;
  const { sent: requestNumber, added: addCountAtStart } = requestOrder;
  const overview = await askOverview(query, needsLatest);
  if (addCountAtStart !== requestOrder.added) {
    return load(query, false);
  }
  if (requestNumber > requestOrder.shown) {
    requestOrder.shown = requestNumber;
    useOverview(overview);
    feedback.endOutage();
  }
  return overview;
}

/** @param {import('./overview.js').Overview} overview */
function useOverview(overview) {
  session.setUser(session.user && overview.user);
  mine.useOverview(overview);
  rememberSeatNames(Object.entries(overview.seat_labels), overview.group_room_ids);
  useInvitations(overview.invitations);
  overview.own_rules.forEach((each) => rules.set(placeKey(each), each));
  for (const area of overview.own_areas) {
    rememberAreas(area.branch, [area, ...(areasByBranch.get(area.branch) ?? []).filter(({ id }) => id !== area.id)]);
  }
  const knownOfferIds = mine.waiting.filter(hasOffer).map((each) => each.id);
  mine.setWaiting(overview.waitlist_entries.filter((each) => hasOffer(each) || isStillWaiting(each)));
  for (const offer of mine.waiting.filter((each) => hasOffer(each) && !knownOfferIds.includes(each.id))) {
    const seat = seatAndArea(offer.available_seat_id);
    feedback.announce(
      offer.offer_end_time
        ? say('waiting.heard', { ...seat, time: inZone(offer.time_zone, () => formatDeadline(offer.offer_end_time)) })
        : say('news.free', seat),
    );
  }
  if (overview.notices_pending) {
    loadNotices().catch(() => {}); // the next refresh retries
  } else {
    useNotices(overview.notices);
  }
  cacheOwnReservations();
}

/** @param {Reservation[]} invitations */
function useInvitations(invitations) {
  invitations.forEach(rememberSeatName);
  mine.setInvitations(invitations);
}

function cacheOwnReservations() {
  mine.reservations.forEach(rememberSeatName);
  if (session.user) {
    saveForOffline();
  }
}

/**
 * Shows the records that a write has returned.
 * @param {Reservation[]} reservations
 * @param {WaitlistEntry[]} entries
 */
export async function addOwnRecords(reservations, entries = []) {
  // A reload may be needed: a reservation can end a waitlist entry, and a new entry can get an offer immediately.
  const isIncomplete =
    mine.waiting.length || !entries.every(isStillWaiting) || reservations.some((each) => !rules.has(placeKey(each)));
  requestOrder.added += 1;
  mine.addReservations(reservations);
  cacheOwnReservations();
  if (isIncomplete) {
    await refreshAfterAction(false).catch(() => {}); // the write has succeeded even if this fails
  } else {
    mine.setWaiting(entries);
  }
}

/**
 * The id of the newest notice.
 * @type {string | undefined}
 */
let newestNoticeId;

async function loadNotices() {
  const { notices } = await ask('/v1/users/me/notices');
  await loadSeatNames(notices.slice(0, noticesMax));
  useNotices(notices);
}

/** @param {import('./types.js').Notice[]} notices */
function useNotices(notices) {
  const latestId = notices[0]?.id ?? '';
  const newNotices = notices.filter((each) => !mine.notices.some(({ id }) => id === each.id));
  mine.setNotices(notices);
  if (newestNoticeId !== undefined && newestNoticeId !== latestId) {
    // A new notice may mean that staff have closed this area, so reload it. Skip draw results, which imply no closure
    // and reach thousands of pages at once.
    if (newNotices.some((each) => !each.kind.startsWith('DRAW_'))) {
      refreshPlace();
    }
    announce(newNotices);
  }
  newestNoticeId = latestId;
  show();
}

/** Announces new notices to screen readers. @param {import('./types.js').Notice[]} newNotices */
function announce(newNotices) {
  const currentIds = currentNotices().map(({ id }) => id);
  const toAnnounce = newNotices.filter((each) => each.kind === 'INVITED' || currentIds.includes(each.id));
  if (toAnnounce.length) {
    feedback.announce(toAnnounce.map((each) => noticeText(each, seatAndArea(each.seat_id))).join(' '));
    feedback.clearConfirmation(); // the last confirmation may be outdated
  }
}

/** @param {{seat_id?: number}[]} records */
async function loadSeatNames(records) {
  const unknownSeatIds = new Set(records.map((each) => each.seat_id ?? 0).filter((id) => !knowsSeatName(id)));
  unknownSeatIds.delete(0); // a notice without a seat
  await Promise.all(
    [...unknownSeatIds].map(async (id) => {
      const seat = await ask(`/v1/seats/${id}`).catch(() => undefined); // falls back to the seat's id
      if (seat) {
        rememberSeatName({ seat_id: id, seat_label: seat.label, group_room: isRoom(seat) });
      }
    }),
  );
}

/**
 * The branches whose area names have been requested.
 * @type {Set<string>}
 */
const branchesWithAreaNames = new Set();

/**
 * Loads the area names for the records' branches in the background. Area ids are shown until then.
 * @param {{branch?: string}[]} records
 */
export function loadAreaNames(records) {
  for (const { branch } of records) {
    if (branch && branch !== place.branch && !branchesWithAreaNames.has(branch)) {
      branchesWithAreaNames.add(branch);
      loadAreas(branch).catch(() => branchesWithAreaNames.delete(branch));
    }
  }
}

/** @param {string} branch */
async function loadAreas(branch) {
  const { areas } = await ask(`${branchPath(branch)}/areas`);
  rememberAreas(branch, areas);
  if (session.user && !mine.cachedAt) {
    saveForOffline();
  }
  show();
}

/**
 * Switches to a branch and starts watching its seats.
 * @param {string} branch
 * @param {string} [area]
 */
export function watchBranch(branch, area = '') {
  place.chooseBranch(branch);
  place.chooseArea(area);
  selection.clearSeat();
  requestedPlace = '';
  localStorage.setItem(lastBranchKey, branch);
  place.watch(new LiveSeats(branch, onSeatsChanged, refreshUserData, refreshPlaceSoon));
  loadPlaceIfDue();
}

/** @param {string} area */
export function watchArea(area) {
  place.chooseArea(area);
  selection.clearSeat();
  localStorage.setItem(lastAreaKey, area);
  onSeatsChanged();
}

/**
 * Shows a reservation's seat on the plan, at the reservation's time.
 * @param {{branch: string, area: string, seat_id?: number, start_time: string, end_time: string}} reservation
 */
export function showSeatOnPlan({ branch, area, seat_id: seat, start_time: start, end_time: end }) {
  const isLater = parseTime(start) > libraryNow();
  selection.chooseStart(isLater ? parseTime(start) : undefined);
  if (isLater) {
    selection.chooseMinutes((parseTime(end).getTime() - parseTime(start).getTime()) / 60_000);
  }
  place.setDays(undefined); // the loaded days may not cover that day
  requestedPlace = '';
  if (branch !== place.branch) {
    watchBranch(branch, area);
  } else {
    watchArea(area);
  }
  selection.chooseSeat(seat);
  selection.clearFilters();
}

function refreshUserData() {
  if (mine.cachedAt && session.isKnown) {
    // The page is showing data saved for offline use, and has no action buttons. Reload everything.
    loadFirstView()
      .catch(() => {})
      .finally(show); // a failure is retried every minute
  } else if (place.live?.seats.size) {
    // Reload the user's data only if the seats have been received. Until then the page is still starting, and has only
    // just requested the user's data.
    refreshMine(true)
      .catch(() => {})
      .finally(show);
  }
}

let lastOffersFingerprint = '';

// Handles a seat update. Reloads the user's data if the offers have changed, because one may be for this user.
function onSeatsChanged() {
  const seats = [...(place.live?.seats.values() ?? [])];
  if ((seats.length || !place.area) && !seats.some((each) => each.area === place.area)) {
    const seatInLastArea = seats.find((each) => each.area === localStorage.getItem(lastAreaKey));
    place.chooseArea(
      (mine.reservations.find((each) => each.branch === place.branch) ?? seatInLastArea ?? seats[0])?.area ?? '',
    );
  }
  loadPlaceIfDue();
  const currentOffers = offersFingerprint(seats, mine.waiting);
  if (mine.waiting.length && currentOffers !== lastOffersFingerprint) {
    refreshMine(true)
      .catch(() => {})
      .finally(show);
  }
  lastOffersFingerprint = currentOffers;
  show();
}

/** The place and date for which rules and opening hours were last requested, and the time of that request. */
let requestedPlace = '';
let placeRequestedAt = 0;

const placeCacheMillis = 3_600_000;

const placeAndDateKey = () => [place.branch, place.area, isoDate(libraryNow())].join();

/** The request counter for rules and opening hours, used to ignore stale responses. */
let placeRequestCount = 0;

function refreshPlace() {
  requestedPlace = '';
  loadPlaceIfDue();
}

/** All open pages learn of a changed setting at the same moment, so their requests are spread over this time. */
const settingsDelayMillisMax = 20_000;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let settingsTimer;

function refreshPlaceSoon() {
  settingsTimer ??= setTimeout(() => {
    settingsTimer = undefined;
    requestedPlace = '';
    loadPlaceIfDue(true);
  }, Math.random() * settingsDelayMillisMax);
}

/** Loads the plans, booking rules and opening hours of the current area, unless they are less than an hour old. */
function loadPlaceIfDue(needsLatest = false) {
  if (
    session.user
    && place.area
    && !runningEnterCalls
    && (requestedPlace !== placeAndDateKey() || Date.now() - placeRequestedAt > placeCacheMillis)
  ) {
    loadPlace(askOverview, needsLatest)
      .catch(() => {})
      .finally(show); // the next seat update or refresh retries
  }
}

/** @param {typeof askOverview} source @param {boolean} needsLatest */
async function loadPlace(source, needsLatest) {
  [requestedPlace, placeRequestedAt] = [placeAndDateKey(), Date.now()];
  placeRequestCount += 1;
  const request = placeRequestCount;
  try {
    const { place: loaded } = await source({ branch: place.branch, area: place.area }, needsLatest);
    if (request === placeRequestCount && loaded?.branch === place.branch && loaded.area === place.area) {
      place.setBranches(loaded.branches);
      await usePlace(loaded);
    }
  } catch (error) {
    requestedPlace = '';
    throw error;
  }
}

/** @param {import('dlsms/api').components['schemas']['PlaceOverview']} loaded */
async function usePlace(loaded) {
  const { branch, area, areas, open_days: nearDays } = loaded;
  useZone(nearDays.time_zone);
  localStorage.setItem(zoneKey, nearDays.time_zone);
  rememberAreas(branch, areas);
  for (const { id } of areas) {
    const areaRules = loaded.other_area_rules.find((each) => each.area === id);
    rules.set(placeKey({ branch, area: id }), areaRules ?? loaded.booking_rules);
  }
  place.setAreas(areas);
  place.chooseArea(area);
  [requestedPlace, placeRequestedAt] = [placeAndDateKey(), Date.now()];
  await useDays(loaded);
}
