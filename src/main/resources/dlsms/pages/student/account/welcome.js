/** The information shown before sign-in: notices, free seats, and the scanned desk or the chosen room. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatPeriod, parseTime, useZone } from '../../shared/base/times.js';
import { byName, sayCount, say } from '../../shared/base/words.js';
import { linkedRoom } from '../../shared/domain/room-link.js';
import { noticeBanners } from '../../shared/ui/public-notices.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';

/** @typedef {import('dlsms/api').components['schemas']['FreePlace']} Place */

const cacheMillis = 15_000;

const cache = {
  at: -Infinity,
  /** @type {Place[]} */
  branches: [],
  /** @type {import('../../shared/ui/public-notices.js').PublicNotice[]} */
  notices: [],
  /** @type {number | undefined} */
  desk: undefined,
  label: '',
};

/**
 * Refreshes the notices and the free-seat counts. If that fails, the notices stay until their end, but the old counts
 * are removed because they would mislead.
 */
function refresh() {
  if (performance.now() - cache.at > cacheMillis) {
    cache.at = performance.now();
    ask('/v1/publicNotices', { token: '' }).then(
      ({ public_notices: notices }) => {
        cache.notices = notices;
        show();
      },
      () => {},
    );
    ask('/v1/free', { token: '' })
      .catch(() => ({ branches: [] }))
      .then(({ branches }) => {
        cache.branches = branches;
        show();
      });
  }
}

export function welcomeTitle() {
  const desk = route.desk;
  if (desk !== cache.desk) {
    Object.assign(cache, { desk, label: '' });
    if (desk) {
      // an unknown seat is reported after sign-in
      ask(`/v1/seats/${desk}/label`, { token: '' }).then(
        ({ label }) => {
          cache.label = label;
          show();
        },
        () => {},
      );
    }
  }
  return cache.label ? say('welcome.sit', { seat: cache.label }) : say('seats.title');
}

/**
 * The branches with public room times, once a link from them has been followed.
 * @type {import('dlsms/api').components['schemas']['BranchRoomTimes'][] | undefined}
 */
let roomBranches;

/** Names the room and the free period that the user has chosen on the public page, if any. */
export function chosenRoomText() {
  const link = linkedRoom();
  if (link && !roomBranches) {
    roomBranches = [];
    // an unknown room is reported after sign-in
    ask('/v1/roomTimes', { token: '' }).then(
      ({ branches }) => {
        roomBranches = branches;
        show();
      },
      () => {},
    );
  }
  for (const { rooms, time_zone: zone } of roomBranches ?? []) {
    const room = rooms.find(({ id }) => id === link?.seat_id);
    if (link && room) {
      useZone(zone);
      const time = formatPeriod(parseTime(link.start_time), parseTime(link.end_time));
      return say('welcome.room', { seat: room.label, time });
    }
  }
  return '';
}

/** Returns a sentence with the number of free seats in the whole library. */
export function totalFreeText() {
  refresh();
  const free = cache.branches.reduce((sum, each) => sum + each.free, 0);
  return !cache.branches.length
    ? ''
    : cache.branches.some((each) => each.open)
      ? sayCount('welcome.free', free)
      : html`<span class="closed">${say('welcome.closed')}</span>`;
}

/** Renders the notices that concern every visitor. With several branches, each one's notice is on its card. */
export const generalNotices = () =>
  noticeBanners(cache.notices, cache.branches.length === 1 ? ['', cache.branches[0].id] : ['']);

/** @param {Place[]} places */
const sortedByName = (places) => [...places].sort((one, other) => byName(one.name, other.name));

/** @param {Place} area */
const row = ({ name, free, seats, open }) => html`
  <li><span>${name}</span>
    <b>${open && seats ? say('welcome.free-of', { free, seats }) : say('seats.closed')}</b>
    <progress max=${seats || 1} value=${free} aria-hidden="true"></progress></li>`;

export const freeByArea = () =>
  cache.branches.length
    ? html`
  <section class="welcome" aria-label=${say('welcome.title')}>${sortedByName(cache.branches).map(
    (branch) => html`
    <div class="card"><h2>${branch.name}</h2>
      ${cache.branches.length > 1 ? noticeBanners(cache.notices, [branch.id]) : nothing}
      <ul>${sortedByName(branch.areas).map(row)}</ul></div>`,
  )}
  </section>`
    : nothing;
