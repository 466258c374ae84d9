/** Asks the server which days of the calendar are full. */

import { ask } from '../../shared/api/api.js';
import { isoDate, libraryNow, parseTime } from '../../shared/base/times.js';
import { releaseOfDay } from '../../shared/domain/booking-times.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { suggestionPath } from '../state/ask-alternatives.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { openingDay } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { filterFields } from './filter-fields.js';

/** This close to the release of a day everybody has the calendar open, and the marks would be outdated at once. */
const rushMillis = 15 * 60_000;

const readFullDays = createReader(async (subject) => {
  // The calendar works without marks, as it must while a node of the previous release answers.
  /** @type {import('../state/types.js').Schemas['ListFullDaysResponse']} */
  const { dates } = await ask(subject.split(' ')[0]).catch(() => ({ dates: [] }));
  return dates;
});

function isRush() {
  const now = libraryNow();
  const lastDate = daysAfter(isoDate(now), place.rules.ahead_days_max ?? 0);
  return [0, 1].some((days) => Math.abs(releaseOfDay(place.rules, daysAfter(lastDate, days)) - +now) < rushMillis);
}

/**
 * Returns the days of a month on which no seat of the area that matches the filters is free, as far as is known.
 * @param {string} lastDate of the month
 */
export function fullDates(lastDate) {
  if (isRush() || mine.cachedAt) {
    return [];
  }
  const path = suggestionPath(place.branch, 'fullDays', {
    area: place.area,
    from_date: `${lastDate.slice(0, 8)}01`,
    day_count: Number(lastDate.slice(8)),
    ...filterFields(),
  });
  const read = readFullDays({ subject: `${path} ${selection.calendarOpenCount}` });
  // A reservation that is being changed frees its own seat.
  const changing = selection.changing; // destructuring would add the whole module object to the first view
  const ownDates = changing ? [changing.start_time, changing.end_time].map((each) => openingDay(parseTime(each))) : [];
  return (read.value ?? []).filter((date) => !ownDates.includes(date));
}
