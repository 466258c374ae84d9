/**
 * Finds the cancellation notices for times when the library is closed. A notice doesn't say why its reservation was
 * cancelled, so the page checks the opening hours instead.
 */

import { ask } from '../../shared/api/api.js';
import { isoDate, parseTime } from '../../shared/base/times.js';
import { overlaps } from '../../shared/domain/availability.js';
import { daysAfter } from '../../shared/domain/slots.js';
import * as mine from './mine.js';
import { branchPath } from './overview.js';
import * as place from './place.js';
import { createReader } from './reads.js';
import * as route from './route.js';

/** @typedef {import('./types.js').Notice} Notice */

/**
 * The days around a reservation for which opening hours are loaded. The range starts two days early: one because an
 * opening period can begin the day before, and one because the branch's time zone may differ from the page's.
 */
const [daysBefore, dayCount] = [2, 5];

/**
 * Whether both the seat's branch and its area, which may have hours of its own, are closed for the whole time.
 * @param {Notice} notice
 */
async function isClosed({ seat_id: id, start_time: start, end_time: end }) {
  const seat = place.live?.seats.get(id) ?? (await ask(`/v1/seats/${id}`));
  const path = `${branchPath(seat.branch)}/openDays?from_date=${daysAfter(isoDate(parseTime(start)), -daysBefore)}`;
  const isOpen = async (/** @type {string} */ area) => {
    /** @type {{days: import('dlsms/api').components['schemas']['OpenDay'][]}} */
    const { days } = await ask(`${path}&day_count=${dayCount}&area=${encodeURIComponent(area)}`);
    return days.some((day) => day.open_periods?.some((each) => overlaps(each, parseTime(start), parseTime(end))));
  };
  return !(await isOpen('')) && !(await isOpen(seat.area));
}

const readClosedNoticeIds = createReader(async (ids) => {
  const notices = mine.notices.filter(({ id }) => ids.split(',').includes(id));
  const closedFlags = await Promise.all(notices.map(isClosed));
  return notices.filter((_, at) => closedFlags[at]).map(({ id }) => id);
});

/**
 * Returns the ids of the cancellation notices for times when the library is closed. Empty while they are loading.
 * @param {Notice[]} notices
 */
export function idsOfClosureNotices(notices) {
  const ids = notices.filter(({ kind }) => kind === 'CANCELLED' || kind === 'MEETING_CANCELLED').map(({ id }) => id);
  return (ids.length && readClosedNoticeIds({ subject: ids.join(), version: route.visit }).value) || [];
}
