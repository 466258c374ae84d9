/**
 * Tells `OfferedTimesTest` what the students' page offers. For each line of JSON on the standard input, it loads an
 * area from a real node with the page's own modules, and prints one line. Run it with `node --import ./environment.js`.
 */

import { createInterface } from 'node:readline';
import { useZone } from '/shared/base/times.js';
import { dayOn, dayStatus } from '/shared/domain/booking-times.js';
import { requestedDayNotes } from '/student/seats/day-notes.js';
import { loadDaysThrough, useDays } from '/student/state/days.js';
import { askOverview } from '/student/state/overview.js';
import * as place from '/student/state/place.js';
import * as period from '/student/state/requested-period.js';
import * as selection from '/student/state/selection.js';
import { markupOf, setNow } from './environment.js';

const send = fetch;

/** Returns the ends in the list for a start, or none if the page has no button to reserve it. */
function endsFor(start) {
  selection.chooseStart(start);
  const wish = period.requestedPeriod();
  const isPossible = wish.closing >= wish.until && period.canReserve({ now: { kind: 'free' } }, wish);
  return isPossible ? period.endChoices(wish) : [];
}

function offerForNow() {
  const ends = endsFor(undefined);
  const isOffered = period.canStartNow() && !markupOf(requestedDayNotes().note) && !place.rules.group_refusal;
  return { start: period.notBeforeNow(undefined), ends: isOffered ? ends : [] };
}

async function offerOn(date) {
  await loadDaysThrough(date);
  const schedule = period.currentSchedule();
  const starts = period.startChoices(date).filter((start) => period.openingDay(start) === date);
  const samples = new Set([0, starts.length >> 1, starts.length - 1].flatMap((at) => starts[at] ?? []));
  return {
    date,
    ...dayStatus(schedule, dayOn(schedule, date)),
    starts,
    stays: [...samples].map((start) => ({ start, ends: endsFor(start) })),
  };
}

for await (const line of createInterface({ input: process.stdin })) {
  const { origin, token, now, branch, dates } = JSON.parse(line);
  globalThis.fetch = async (path, request) => {
    const headers = { ...request.headers, Authorization: `Bearer ${token}` };
    const response = await send(new URL(path, origin), { headers });
    // Without the header Date, the page keeps the test's clock.
    return new Response(await response.text(), { status: response.status });
  };
  setNow(now);
  selection.chooseStart(undefined);
  place.chooseBranch(branch);
  const overview = (await askOverview({ branch }, true)).place;
  useZone(overview.open_days.time_zone);
  place.chooseArea(overview.area);
  await useDays(overview);
  const offers = { now: offerForNow(), days: [] };
  for (const date of dates) {
    offers.days.push(await offerOn(date));
  }
  process.stdout.write(`${JSON.stringify(offers)}\n`);
}
process.exit();
