/** Shows a branch's areas as cards, with free-seat counts large enough to read from a distance. */

import { html, nothing } from '../lib/lit-html.js';
import { floorName } from '../library.js';
import { loanPeriodAt } from '../standing.js';
import { clock } from '../times.js';
import { count, say } from '../words.js';
import { contextOfAll, nextFree, summary } from './free.js';

/** @typedef {import('dlsms/api').components['schemas']['Area']} Area */
/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('./hours.js').Hours} Hours */

/** @typedef {(area: string) => string} Address returns the URL of an area's plan */

/** @typedef {{now: Date, known: Date}} Times `known` is the time to which the seat counts refer */

/** The maximum number of cards on the screen. More would be too small to read. */
const cardsMax = 9;

/** How long each group of cards is shown if the areas don't fit on one screen. */
const rotationMillis = 15_000;

const features = /** @type {const} */ (['power', 'monitor', 'window', 'quiet', 'accessible', 'standing']);

/**
 * @param {Area[]} areas
 * @param {Seat[]} seats of the branch
 * @param {Hours} hours
 * @param {Times} times
 * @param {Address} address
 */
export function areaCards(areas, seats, hours, times, address) {
  const isWall = matchMedia('(min-width: 700px) and (min-height: 500px)').matches;
  const pageCount = isWall ? Math.ceil(areas.length / cardsMax) : 1;
  const size = Math.ceil(areas.length / pageCount);
  const turn = Math.floor(times.now.getTime() / rotationMillis) % pageCount;
  const shown = areas.slice(turn * size, (turn + 1) * size);
  const columns = Math.ceil(Math.sqrt(shown.length));
  return html`
    <main class="areas columns-${columns} ${shown.length > 2 * columns ? 'crowded' : ''}">
      ${shown.map((area) =>
        card(
          area,
          seats.filter((seat) => seat.area === area.id),
          hours,
          times,
          address,
        ),
      )}
    </main>
    ${pageCount > 1 ? html`<aside class="turn">${turn + 1} / ${pageCount}</aside>` : nothing}`;
}

/** @param {Area} area @param {Seat[]} seats @param {Hours} hours @param {Times} times @param {Address} address */
function card(area, seats, hours, { now, known }, address) {
  const id = area.id ?? '';
  const closes = hours.closes(id, now);
  const { free, kind, all } = summary(seats, known, Boolean(closes));
  const headline = kind === 'closed' ? say('hall-closed') : kind === 'full' ? say('hall-full') : String(free);
  return html`
    <section class="area ${kind}" aria-label=${area.name ?? ''}>
      <div><h2><a href=${address(id)}>${area.name}</a></h2>
        <p>${[floorName(area.floor), availabilityText(kind, seats, hours, known, closes)]
          .filter(Boolean)
          .join(' · ')}<span
          class="features">${
            kind === 'full' ? nothing : commonFeatures(seats).map((each) => ` · ${each}`)
          }</span></p></div>
      <strong>${headline}</strong>
      <progress aria-hidden="true" max=${Math.max(all, 1)} value=${kind === 'closed' ? 0 : all - free}></progress>
    </section>`;
}

/** @param {string} kind @param {Seat[]} seats @param {Hours} hours @param {Date} now @param {Date} [closes] */
function availabilityText(kind, seats, hours, now, closes) {
  if (kind === 'full') {
    const next = nextFree(seats, now);
    return next && closes && next < closes
      ? say('hall-next', { time: clock(next), context: contextOfAll(seats) })
      : say('hall-none-today');
  }
  const lent = seats.filter((seat) => loanPeriodAt(seat, now)).length;
  return [
    count(contextOfAll(seats) ? 'hall-rooms' : 'hall-seats', seats.length),
    ...(lent ? [say('hall-lent', { count: lent })] : []),
  ].join(' · ');
}

/**
 * Names up to two features that all of the seats have.
 * @param {Seat[]} seats
 */
const commonFeatures = (seats) =>
  features
    .filter((feature) => seats.every((seat) => seat.features?.includes(feature)))
    .slice(0, 2)
    .map((feature) => say(`hall-${feature}`, { context: contextOfAll(seats) }));
