/** The opening hours of a branch and its areas. A week is prefetched to cover overnight outages. */

import { time, useZone } from '../times.js';
import { read } from './account.js';

/** @typedef {import('dlsms/api').components['schemas']['OpenDay']} OpenDay */

const hourMillis = 3_600_000;
const daysAhead = 8;

export class Hours {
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
      const query = new URLSearchParams({ day_count: String(daysAhead), area });
      const answer = await read(`/v1/branches/${encodeURIComponent(this.branch)}/openDays?${query}`);
      useZone(answer.time_zone);
      this.periods.set(area, mergedPeriods(answer.days));
    }
  }

  /**
   * @param {string} area
   * @param {Date} now
   * @returns {Date | undefined} the next closing time, or undefined if the area is closed
   */
  closes(area, now) {
    const open = this.of(area).find((each) => each.start <= now.getTime() && now.getTime() < each.end);
    return open && new Date(open.end);
  }

  /**
   * @param {string} area
   * @param {Date} now
   * @returns {Date | undefined} the next opening time, or undefined if there is none in the loaded days
   */
  opens(area, now) {
    const next = this.of(area).find((each) => each.start > now.getTime());
    return next && new Date(next.start);
  }

  /**
   * Whether a closing time is just the end of the loaded date range, judging by how far ahead it is.
   * @param {Date} closes
   * @param {Date} now
   */
  isEndless(closes, now) {
    return closes.getTime() - now.getTime() > (daysAhead - 2) * 24 * hourMillis;
  }

  /** @param {string} area */
  of(area) {
    return this.periods.get(area) ?? this.periods.get('') ?? [{ start: 0, end: Infinity }];
  }
}

/**
 * Merges back-to-back opening periods, such as consecutive 24-hour days.
 * @param {OpenDay[]} days
 */
export function mergedPeriods(days) {
  /** @type {{start: number, end: number}[]} */
  const joined = [];
  for (const { start_time: start, end_time: end } of days.flatMap((day) => day.open_periods ?? [])) {
    const last = joined[joined.length - 1];
    if (last && time(start).getTime() <= last.end) {
      last.end = Math.max(last.end, time(end).getTime());
    } else {
      joined.push({ start: time(start).getTime(), end: time(end).getTime() });
    }
  }
  return joined;
}
