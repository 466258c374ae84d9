/** Shows a branch's areas as cards, with free-seat counts large enough to read from a distance. */

import { html, nothing } from '../lib/lit-html.js';
import { allFeatures, featureText } from '../shared/domain/features.js';
import { formatEnd } from '../shared/base/times.js';
import { sayCount, say } from '../shared/base/words.js';
import { loanPeriodAt } from '../shared/domain/availability.js';
import { floorName } from '../shared/ui/library.js';
import { seatsTextContext, earliestFreeTime, freeSeatSummary, usableSeatCount } from './free.js';

/** @typedef {import('dlsms/api').components['schemas']['Area']} Area */
/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('./hours.js').OpeningHours} Hours */

/** @typedef {(area: string) => string} Address returns the URL of an area's plan */

/** @typedef {{now: Date, known: Date}} Times `known` is the time to which the seat counts refer */

/** The maximum number of cards on the screen. More would be too small to read. */
const cardsMax = 9;

/** How long each group of cards is shown if the areas don't fit on one screen. */
const rotationMillis = 15_000;

/**
 * @param {Area[]} areas
 * @param {Seat[]} seats of the branch
 * @param {Hours} hours
 * @param {Times} times
 * @param {Address} address
 */
export function areaCards(areas, seats, hours, times, address) {
  const isLargeScreen = matchMedia('(min-width: 700px) and (min-height: 500px)').matches;
  const pageCount = isLargeScreen ? Math.ceil(areas.length / cardsMax) : 1;
  const cardsPerPage = Math.ceil(areas.length / pageCount);
  const pageIndex = Math.floor(times.now.getTime() / rotationMillis) % pageCount;
  const visibleAreas = areas.slice(pageIndex * cardsPerPage, (pageIndex + 1) * cardsPerPage);
  const columns = Math.ceil(Math.sqrt(visibleAreas.length));
  return html`
    <main class="areas columns-${columns} ${visibleAreas.length > 2 * columns ? 'crowded' : ''}">
      ${visibleAreas.map((area) =>
        card(
          area,
          seats.filter((seat) => seat.area === area.id),
          hours,
          times,
          address,
        ),
      )}
    </main>
    ${pageCount > 1 ? html`<aside class="turn">${pageIndex + 1} / ${pageCount}</aside>` : nothing}`;
}

/** @param {Area} area @param {Seat[]} seats @param {Hours} hours @param {Times} times @param {Address} address */
function card(area, seats, hours, { now, known }, address) {
  const id = area.id ?? '';
  const closingTime = hours.nextClosing(id, now);
  const { free, kind, all } = freeSeatSummary(seats, known, Boolean(closingTime));
  const headline = kind === 'closed' ? say('hall-closed') : kind === 'full' ? say('hall-full') : String(free);
  return html`
    <section class="area ${kind}" aria-label=${area.name ?? ''}>
      <div><h2><a href=${address(id)}>${area.name}</a></h2>
        <p>${[floorName(area.floor), availabilityText(kind, seats, hours, known, closingTime)]
          .filter(Boolean)
          .join(' · ')}<span
          class="features">${
            kind === 'full' ? nothing : commonFeatures(seats).map((each) => ` · ${each}`)
          }</span></p></div>
      <strong>${headline}</strong>
      <progress aria-hidden="true" max=${Math.max(all, 1)} value=${kind === 'closed' ? 0 : all - free}></progress>
    </section>`;
}

/** @param {string} kind @param {Seat[]} seats @param {Hours} hours @param {Date} now @param {Date} [closingTime] */
function availabilityText(kind, seats, hours, now, closingTime) {
  if (kind === 'full') {
    const nextFreeTime = earliestFreeTime(seats, now);
    return nextFreeTime && closingTime && nextFreeTime < closingTime
      ? say('hall-next', { time: formatEnd(nextFreeTime, now), context: seatsTextContext(seats) })
      : say('hall-none-today');
  }
  const lentCount = seats.filter((seat) => loanPeriodAt(seat, now)).length;
  const seatCount = usableSeatCount(seats, now);
  return [
    ...(seatCount ? [sayCount(seatsTextContext(seats) ? 'hall-rooms' : 'hall-seats', seatCount)] : []),
    ...(lentCount ? [say('hall-lent', { count: lentCount })] : []),
  ].join(' · ');
}

/**
 * Names up to two features that all of the seats have.
 * @param {Seat[]} seats
 */
const commonFeatures = (seats) =>
  allFeatures()
    .filter((feature) => feature !== 'group_room' && seats.every((seat) => seat.features?.includes(feature)))
    .slice(0, 2)
    .map((feature) => featureText(feature, 'hall-', { context: seatsTextContext(seats) }));
