/** Compares the library's record of an allocation with what this browser computes from the frozen list. */

import { libraryNow, parseTime } from '../shared/base/times.js';
import { canonicalNumber, decidingSource, isFrozenAfter, placeLines, termLines } from './list.js';
import { drawOrder, replayRounds, sha256 } from './method.js';
import { formatNumber, drawText } from './words.js';

/** @typedef {import('./record.js').DrawRecord} DrawRecord */
/** @typedef {'list' | 'terms' | 'places' | 'tickets' | 'number' | 'order' | 'rounds'} Step */

/**
 * The result of one verification step.
 * @typedef {object} Finding
 * @property {Step} step
 * @property {string[]} differences a sentence for each of the first few differences; empty if the step passed
 */

/** A finding lists at most this many differences and only counts the rest. */
const differencesMax = 5;

const hourMillis = 3_600_000;

/**
 * @param {DrawRecord} record
 * @param {import('./method.js').Progress} progress
 * @returns {Promise<Finding[]>}
 */
export async function verifyDraw(record, progress) {
  const { draw, list, allocation } = record;
  const hash = await sha256(draw.list);
  const codes = draw.tickets.map((ticket) => ticket.code);
  const findings = [
    finding('list', hash === allocation.list_sha256 ? [] : [drawText('differs.list', { hash })]),
    finding('terms', findUnmatchedLines(list.termLines, termLines(allocation))),
    finding('places', findUnmatchedLines(list.placeLines, placeLines(allocation))),
    finding('tickets', [
      ...findUnmatchedLines(
        list.tickets.map((ticket) => ticket.code),
        codes,
      ),
      ...findWrongWeights(record),
    ]),
  ];
  if (!allocation.draw_time) {
    return findings;
  }
  const order = await drawOrder(allocation.number, list.tickets, (share) => progress(share / 2));
  const drawToReplay = { ...draw, rounds: countRoundsToReplay(draw) };
  const places = await replayRounds(drawToReplay, order, list.places, (share) => progress((1 + share) / 2));
  const placeName = (/** @type {number} */ id) => (id ? record.placeLabel(id) : drawText('differs.none'));
  return [
    ...findings,
    finding('number', numberDifferences(allocation)),
    finding(
      'order',
      order.flatMap(({ code }, at) =>
        code === codes[at]
          ? []
          : [drawText('differs.order', { rank: at + 1, computed: code, shown: codes[at] ?? drawText('differs.none') })],
      ),
    ),
    finding(
      'rounds',
      draw.tickets.flatMap(({ code, place_id: shown }) => {
        const computed = places.get(code) ?? 0;
        return computed === shown
          ? []
          : [drawText('differs.place', { code, computed: placeName(computed), shown: placeName(shown) })];
      }),
    ),
  ];
}

/** @param {DrawRecord} record */
function findWrongWeights({ list, allocation }) {
  const announcedWeights = [1, ...allocation.terms.weights.map(({ weight }) => weight)];
  return list.tickets
    .filter(({ weight }) => !announcedWeights.includes(weight))
    .map(({ code, weight }) => drawText('differs.weight', { code, weight }));
}

/**
 * Returns the number of rounds to replay: the recorded rounds, plus an extra round if no offer is open and new offers
 * are still possible. In a correct draw the extra round changes nothing, because no ticket is waiting for a place that
 * is free. A change therefore shows that the server skipped a round.
 * @param {import('./list.js').Draw} draw
 */
function countRoundsToReplay({ allocation: { stage, terms }, tickets, rounds }) {
  const marginMillis = 24 * hourMillis; // The last day ends at a different time in each time zone.
  const lastOfferMillis = Date.parse(terms.last_day) - terms.answer_hours * hourMillis - marginMillis;
  const canStillOffer = stage === 'DRAWN' && libraryNow().getTime() < lastOfferMillis;
  return rounds + (canStillOffer && !tickets.some((ticket) => ticket.offered) ? 1 : 0);
}

/** @param {Step} step @param {string[]} differences @returns {Finding} */
function finding(step, differences) {
  const omittedCount = differences.length - differencesMax;
  const omittedNote =
    omittedCount > 0 ? [drawText('differs.more', { count: formatNumber(omittedCount), quantity: omittedCount })] : [];
  return { step, differences: [...differences.slice(0, differencesMax), ...omittedNote] };
}

/**
 * Reports the lines that occur more often in one list than in the other.
 * @param {string[]} listed
 * @param {string[]} shown
 */
function findUnmatchedLines(listed, shown) {
  /** @type {Map<string, number>} */
  const surplus = new Map();
  listed.forEach((line) => surplus.set(line, (surplus.get(line) ?? 0) + 1));
  shown.forEach((line) => surplus.set(line, (surplus.get(line) ?? 0) - 1));
  return [...surplus]
    .filter(([, count]) => count)
    .map(([line, count]) => drawText(count > 0 ? 'differs.only-list' : 'differs.only-page', { line }));
}

/**
 * Checks the public number's format and source, which staff must not be able to choose.
 * @param {import('./list.js').Allocation} allocation
 */
function numberDifferences(allocation) {
  const { number, terms, substituted } = allocation;
  const drawTime = parseTime(allocation.draw_time);
  const source = decidingSource(allocation);
  const isLate = drawTime >= parseTime(terms.substitute.time);
  return [
    number && canonicalNumber(number, source) === number ? '' : drawText('differs.spelling'),
    drawTime >= parseTime(source.time) && isLate === substituted ? '' : drawText('differs.source'),
    isFrozenAfter(allocation, source) ? drawText('differs.frozen-late') : '',
  ].filter(Boolean);
}
