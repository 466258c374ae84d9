/** The opening hours of a branch and its areas. A week is prefetched to cover overnight outages. */

import { useZone, isoDate, libraryNow } from '../shared/base/times.js';
import { mergedPeriods } from '../shared/domain/availability.js';
import { daysAfter } from '../shared/domain/slots.js';
import { askAsScreen } from './account.js';

const hourMillis = 3_600_000;
const daysAhead = 8;

/** Last night's opening period may still last, and the branch's date may be behind the browser's. */
const daysBefore = 2;

/**
 * Returns the address of the days around today.
 * @param {string} branch
 * @param {string} area empty for the whole branch
 */
export function openDaysPath(branch, area) {
  const query = new URLSearchParams({
    from_date: daysAfter(isoDate(libraryNow()), -daysBefore),
    day_count: String(daysBefore + daysAhead),
    area,
  });
  return `/v1/branches/${encodeURIComponent(branch)}/openDays?${query}`;
}

export class OpeningHours {
  /** @param {string} branch */
  constructor(branch) {
    this.branch = branch;
    /**
     * The opening periods by area. The empty key is the branch itself.
     * @type {Map<string, {start: number, end: number}[]>}
     */
    this.periods = new Map();
  }

  /** @param {string[]} areas */
  async refresh(areas) {
    for (const area of ['', ...areas]) {
      const answer = await askAsScreen(openDaysPath(this.branch, area));
      useZone(answer.time_zone);
      this.periods.set(area, mergedPeriods(answer.days));
    }
  }

  /**
   * @param {string} area
   * @param {Date} now
   * @returns {Date | undefined} the next closing time, or undefined if the area is closed
   */
  nextClosing(area, now) {
    const currentPeriod = this.periodsOf(area).find((each) => each.start <= now.getTime() && now.getTime() < each.end);
    return currentPeriod && new Date(currentPeriod.end);
  }

  /**
   * @param {string} area
   * @param {Date} now
   * @returns {Date | undefined} the next opening time, or undefined if there is none in the loaded days
   */
  nextOpening(area, now) {
    const nextPeriod = this.periodsOf(area).find((each) => each.start > now.getTime());
    return nextPeriod && new Date(nextPeriod.start);
  }

  /**
   * Whether a closing time lies near the end of the days whose opening hours were loaded. Such a time probably marks
   * the end of the data rather than a real closing.
   * @param {Date} closingTime
   * @param {Date} now
   */
  isEndless(closingTime, now) {
    return closingTime.getTime() - now.getTime() > (daysAhead - 2) * 24 * hourMillis;
  }

  /** @param {string} area */
  periodsOf(area) {
    return this.periods.get(area) ?? this.periods.get('') ?? [{ start: 0, end: Infinity }];
  }
}
