/** Renders the seats of an area: on its plan if it has one. Seats without a position come in rows below it. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { formatClock, formatDayAndTime, formatLastDay, libraryNow, currentZone } from '../base/times.js';
import { say } from '../base/words.js';
import { isRoom, seatLabel } from '../domain/availability.js';
import { planBackground, planExtent, rescaled } from './plan-picture.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/**
 * @typedef {object} Shown
 * @property {Seat} seat
 * @property {import('../domain/availability.js').Standing} now
 * @property {boolean} fits whether the seat matches the user's filters
 * @property {string} [label] replaces the description for screen readers
 * @property {string} [marks] further classes
 */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{kind?: string, x?: number, y?: number, width?: number, height?: number, text?: string}} Shape */
/** @typedef {{shapes?: Shape[]}} Plan in ten-thousandths of its width and height */
/** @typedef {{plan?: Plan, picture?: import('./plan-picture.js').Picture}} Area */
/** @typedef {import('./plan-picture.js').Size} Size */

/** The centre-to-centre distance of neighbouring seats in pixels, large enough to tap a single seat. */
const seatDistance = 50;

/** At this scale, seats are 25 pixels apart. WCAG 2.2 requires 24. */
const pressableScaleMin = 0.5;

/** The number of characters that fit on a seat. The seat's detail sheet shows the full name. */
const labelCharsMax = 5;

/** The maximum seat count at which a row layout uses large seats. */
const largeSeatCountMax = 12;

/** The size of a seat in the plan editor, unless the seats are closer together. */
export const cellMax = 400;

/** The smallest size of a seat in the plan editor and on a picture. */
export const cellMin = 40;

/**
 * The largest size of a seat on a plan's background picture. At this size, the whole picture fits on a phone's screen.
 */
export const cellOnPictureMax = 800;

/**
 * Keeps a plan with tightly packed seats from becoming too wide. Measured in seat widths, a plan is no wider than this
 * value or its number of seats, whichever is greater.
 */
const columnsMax = 80;

/**
 * Times further ahead than this are shown with their date. Otherwise, at 10:00, tomorrow's 09:00 could be mistaken for
 * today's.
 */
const showDateAfterMillis = 20 * 3_600_000;

/**
 * Describes the state of a seat in words.
 * @param {import('../domain/availability.js').Standing} now
 */
export function seatStateText({ kind, until }) {
  const showsDate = until && until.getTime() - libraryNow().getTime() > showDateAfterMillis;
  const time = !until ? '' : showsDate ? formatDayAndTime(until) : formatClock(until);
  switch (kind) {
    case 'free':
      return until ? say('seats.free-until', { time }) : say('seats.free');
    case 'short':
      return say('seats.short', { time });
    case 'taken':
      return until ? say('seats.taken-until', { time }) : say('seats.taken');
    case 'offered':
      return say('seats.offered');
    case 'closed':
      return until ? say('seats.closed-until', { time }) : say('seats.closed');
    case 'lent':
      return until ? say('seats.lent-until', { day: formatLastDay(until) }) : say('seats.legend-lent');
    default:
      return say('seats.yours');
  }
}

/** Caches each seat's label, so that changing a filter does not rebuild thousands of labels. */
/** @type {WeakMap<Seat, {kind: string, until: number | undefined, zone: string | undefined, text: string}>} */
const labelCache = new WeakMap();

/** @param {Shown} shown */
function label({ seat, now }) {
  const cached = labelCache.get(seat);
  const until = now.until?.getTime();
  if (cached?.kind === now.kind && cached.until === until && cached.zone === currentZone()) {
    return cached.text;
  }
  const text = say(isRoom(seat) ? 'room.label' : 'seats.label', {
    seat: seatLabel(seat),
    people: seat.people ?? 1,
    state: seatStateText(now),
  });
  labelCache.set(seat, { kind: now.kind, until, zone: currentZone(), text });
  return text;
}

/**
 * Adds an abbreviated caption to a label, because users of voice control say what they see.
 * @param {string} caption @param {string} text
 */
export const withCaption = (caption, text) => (text.includes(caption) ? text : `${caption}: ${text}`);

/**
 * @param {Shown} shownSeat
 * @param {string} name
 * @param {boolean} isChosen
 * @param {boolean} isTabStop whether the tab key reaches it
 * @param {boolean} isFirstUnplaced
 */
const seatButton = (shownSeat, name, isChosen, isTabStop, isFirstUnplaced) => html`<li data-seat=${shownSeat.seat.id}
    data-caption=${isFirstUnplaced ? say('seats.unplaced') : nothing}>
    <button class=${`seat ${shownSeat.now.kind}${shownSeat.fits ? '' : ' other'}${
      shownSeat.marks ? ` ${shownSeat.marks}` : ''
    }`}
      aria-pressed=${isChosen} tabindex=${isTabStop ? 0 : -1}
      aria-label=${withCaption(name, shownSeat.label ?? label(shownSeat))}
      aria-describedby=${shownSeat.fits ? nothing : 'filtered'}>${name}</button></li>`;

/** Returns the display width of a text. Wide characters count as two. */
export const displayWidth = (/** @type {string} */ text) => text.replace(/[\u2e80-\ud7af…]/g, '..').length;

/**
 * Abbreviates an area's long seat names, using the first abbreviation style that keeps most of them distinct.
 * @param {string[]} names
 */
export function shortNames(names, widthMax = labelCharsMax) {
  const fits = (/** @type {string} */ text) => displayWidth(text) <= widthMax;
  if (names.every(fits)) {
    return names;
  }
  /** @type {(text: string) => string} */
  const truncate = (text) => (fits(text) ? text : truncate(text.replace(/.…?$/su, '…')));
  const longNameWords = names.filter((name) => !fits(name)).map((name) => name.split(' '));
  const commonWords = longNameWords[0].filter(
    (word) => !/\d/.test(word) && longNameWords.every((each) => each.includes(word)),
  );
  const styles = names.map((name) => {
    const distinctPart =
      name
        .split(' ')
        .filter((word) => !commonWords.includes(word))
        .join(' ') || name;
    const numbers = name.match(/(\b[A-Z])?\d[\w.]*/g) ?? [];
    const last = numbers[numbers.length - 1];
    const initials = distinctPart.replace(/(\p{L})\p{L}*| /gu, '$1');
    return [
      last ?? distinctPart,
      numbers.join('·') || distinctPart,
      initials,
      distinctPart,
      `…${[...name].slice(2 - widthMax).join('')}`,
    ].map((text) => (fits(name) ? name : truncate(text)));
  });
  return styles[0]
    .map((_, style) => styles.map((each) => each[style]))
    .reduce((best, next) => (new Set(next).size > new Set(best).size ? next : best));
}

/**
 * Whether an area is shown as a plan. One seat alone is no plan, unless it is on a picture.
 * @param {Seat[]} seats @param {Area} [area]
 */
export const hasPlan = (seats, area) => seats.filter((seat) => seat.position).length > (area?.picture?.hash ? 0 : 1);

/** The number of seats without a position in one row, if the plan is narrower than that. */
const unplacedColumnsMin = 4;

/**
 * Lays out the seats without a position in rows below a plan, leaving one row for their caption and half a seat
 * at each side.
 * @param {number} count @param {Size} plan @param {number} pitch the distance between seats
 * @returns {Size & {corners: Point[]}} the size with those rows, and the top left corner of each seat
 */
export function rowsBelow(count, plan, pitch) {
  const columns = Math.max(Math.floor(plan.width / pitch) - 1, unplacedColumnsMin);
  const corners = Array.from({ length: count }, (_, at) => ({
    x: ((at % columns) + 0.5) * pitch,
    y: plan.height + (1 + Math.floor(at / columns)) * pitch,
  }));
  return count
    ? { corners, width: Math.max(plan.width, (columns + 1) * pitch), height: corners[count - 1].y + pitch }
    : { corners, width: plan.width, height: plan.height };
}

/**
 * Returns an area's shapes in square units.
 * @param {Area} [area]
 */
export const shapesOf = (area) => (area?.plan?.shapes ?? []).map((each) => rescaled(each, planExtent(area?.picture)));

/**
 * @param {Shown[]} seats
 * @param {Shown[]} chosenSeats
 * @param {Area} [area]
 */
export function planView(seats, chosenSeats, area) {
  const tabStopSeat = chosenSeats[0] ?? seats.find((each) => each.fits) ?? seats[0];
  const allSeats = seats.map((each) => each.seat);
  const isPlan = hasPlan(allSeats, area);
  const names = isPlan ? shortNames(allSeats.map(seatLabel)) : allSeats.map(seatLabel);
  const picture = isPlan && area?.picture?.hash ? area.picture : undefined;
  const shapes = isPlan ? shapesOf(area).map(planShape) : [];
  const firstUnplaced = isPlan && seats.find(({ seat }) => !seat.position);
  return html`
    <div class=${picture ? 'floor on-picture' : 'floor'}>
      ${
        picture
          ? html`
        <svg class="shapes" role="img" aria-label=${say('seats.picture')}>${planBackground(picture)}${shapes}</svg>`
          : shapes.length
            ? html`<svg class="shapes" aria-hidden="true">${shapes}</svg>`
            : nothing
      }
      <span id="filtered" hidden>${say('seats.filtered')}</span>
      <ul class="room" aria-label=${say('seats.plan')}>
        ${seats.map((each, at) =>
          seatButton(each, names[at], chosenSeats.includes(each), each === tabStopSeat, each === firstUnplaced),
        )}</ul>
      ${picture ? html`<button class="cover" hidden aria-label=${say('seats.closer')}></button>` : nothing}</div>`;
}

/**
 * Renders a plan shape. A room's name goes at the top, because seats occupy the middle.
 * @param {Shape} shape
 */
function planShape({ kind, x = 0, y = 0, width = 0, height = 0, text }) {
  const label = !text
    ? nothing
    : kind === 'WALL'
      ? svg`<text class="room-name" x=${x} y=${y} dx=".5em" dy="1em">${text}</text>`
      : svg`<text x=${x + width / 2} y=${y + height / 2}>${text}</text>`;
  const box =
    kind === 'LABEL'
      ? nothing
      : svg`<rect class=${kind === 'WALL' ? 'wall' : 'table'} x=${x} y=${y} width=${width} height=${height}></rect>`;
  return svg`${box}${label}`;
}

/**
 * Positions the seats. This is done by script because the content security policy forbids inline styles.
 * @param {HTMLElement} floor
 * @param {Seat[]} allSeats all seats of the area, in list order
 * @param {Area} [area]
 * @returns {Size | undefined} the size in pixels, or undefined if the seats are laid out in rows
 */
export function positionSeats(floor, allSeats, area) {
  const list = /** @type {HTMLElement} */ (floor.querySelector('.room'));
  const items = /** @type {HTMLElement[]} */ ([...list.children]);
  const isPlan = hasPlan(allSeats, area);
  list.classList.toggle('plan', isPlan);
  list.classList.toggle('few', !isPlan && allSeats.length <= largeSeatCountMax);
  list.classList.toggle(
    'long-names',
    !isPlan && allSeats.some((seat) => displayWidth(seatLabel(seat)) > labelCharsMax),
  );
  list.removeAttribute('style');
  if (!isPlan) {
    items.forEach((item) => item.removeAttribute('style'));
    return undefined;
  }
  const placedSeats = allSeats.filter((seat) => seat.position);
  const { cell, seats, corners } = area?.picture?.hash
    ? layOutOnPicture(placedSeats, area)
    : layoutWithoutPicture(placedSeats, area);
  const points = [...seats, ...corners];
  const [left, right] = minAndMax(points.map((each) => each.x));
  const [top, bottom] = minAndMax(points.map((each) => each.y));
  const scale = seatDistance / cell;
  const plan = { width: (right - left) * scale + seatDistance, height: (bottom - top) * scale + seatDistance };
  const { corners: unplacedSpots, ...size } = rowsBelow(allSeats.length - seats.length, plan, seatDistance);
  const placedSpots = seats.map(({ x, y }) => ({ x: (x - left) * scale, y: (y - top) * scale }));
  allSeats.forEach((seat, at) => {
    const { x, y } = /** @type {Point} */ ((seat.position ? placedSpots : unplacedSpots).shift());
    items[at].style.left = `${x}px`;
    items[at].style.top = `${y}px`;
  });
  list.style.width = `${size.width}px`;
  list.style.height = `${size.height}px`;
  const shapes = floor.querySelector('.shapes');
  const margin = seatDistance / 2 / scale;
  shapes?.setAttribute('viewBox', [left - margin, top - margin, size.width / scale, size.height / scale].join(' '));
  shapes?.setAttribute('font-size', String(13 / scale));
  return size;
}

/**
 * @typedef {object} Placed
 * @property {number} cell the size of a seat, including its spacing
 * @property {Point[]} seats their centres
 * @property {Point[]} corners further points that the plan includes, with half a seat around them
 */

/** @param {Seat[]} allSeats @param {Area} [area] @returns {Placed} */
function layoutWithoutPicture(allSeats, area) {
  const positions = allSeats.map(seatPosition);
  const corners = shapesOf(area).flatMap(({ x, y, width, height }) => [
    { x, y },
    { x: x + width, y: y + height },
  ]);
  const [first, last] = minAndMax([...positions, ...corners].map((each) => each.x));
  const cell = Math.max(typicalDistance(positions) ?? cellMax, (last - first) / Math.max(columnsMax, positions.length));
  return { cell, seats: separateOverlapping(positions, cell), corners };
}

/**
 * Lays out seats on a plan's background picture, in square units (see plan-picture.js). Overlapping seats must be moved
 * apart, and then no longer line up with the desks in the picture. This function therefore tries several seat sizes and
 * picks the one that moves the fewest seats, preferring the larger size in a tie.
 * @param {Seat[]} allSeats
 * @param {Area} area
 * @returns {Placed}
 */
export function layOutOnPicture(allSeats, { picture }) {
  const extent = planExtent(picture);
  const positions = allSeats.map((seat) => rescaled(seatPosition(seat), extent));
  const typical = Math.min(typicalDistance(positions) ?? Infinity, cellOnPictureMax);
  const { cell, seats } = [1, 0.8, 0.64, 0.5]
    .map((shrinkFactor) => Math.max(shrinkFactor * typical, cellMin))
    .map((size) => {
      const spots = separateOverlapping(positions, size);
      return { cell: size, seats: spots, moved: spots.filter((spot, at) => spot !== positions[at]).length };
    })
    .reduce((best, next) => (next.moved < best.moved ? next : best));
  const half = cell / 2;
  return {
    cell,
    seats,
    corners: [
      { x: half, y: half },
      { x: extent.width - half, y: extent.height - half },
    ],
  };
}

/**
 * Covers a picture with one button that zooms in, for as long as its seats are too small to be pressed.
 * @param {HTMLElement} floor
 * @param {number} scale
 */
export function coverSmallSeats(floor, scale) {
  const areSeatsTooSmall = scale < pressableScaleMin;
  const cover = floor.querySelector('.cover');
  cover?.toggleAttribute('hidden', !areSeatsTooSmall);
  floor.querySelector('.room')?.toggleAttribute('inert', Boolean(cover) && areSeatsTooSmall);
}

/**
 * Zooms in if the cover was pressed, and scrolls to the place of the press. A key press leads to a seat instead.
 * @param {MouseEvent} event
 * @param {() => void} zoomIn
 */
export function onCoverPressed({ target, currentTarget, clientX, clientY, detail }, zoomIn) {
  const floor = /** @type {Element} */ (target).closest('.cover')?.parentElement;
  if (floor) {
    const before = floor.getBoundingClientRect();
    zoomIn();
    const after = floor.getBoundingClientRect();
    const ratio = after.width / before.width;
    if (detail) {
      /** @type {Element} */ (currentTarget).scrollBy(
        after.x + (clientX - before.x) * ratio - clientX,
        after.y + (clientY - before.y) * ratio - clientY,
      );
    } else {
      /** @type {HTMLElement | null} */ (floor.querySelector('[tabindex="0"]'))?.focus();
    }
  }
}

/**
 * Returns the minimum and the maximum.
 * @param {number[]} numbers
 */
const minAndMax = (numbers) =>
  numbers.reduce(([least, most], each) => [Math.min(least, each), Math.max(most, each)], [Infinity, -Infinity]);

/** @param {Seat} seat */
export const seatPosition = (seat) => ({ x: seat.position?.x ?? 0, y: seat.position?.y ?? 0 });

/** @param {Point} one @param {Point} other */
const distance = (one, other) => Math.max(Math.abs(one.x - other.x), Math.abs(one.y - other.y));

/**
 * Returns the distance between neighbouring seats in the densest part of a plan. Measures each seat's distance to its
 * nearest neighbour, discards distances far below the median, and skips up to three more of the smallest. This keeps a
 * misplaced seat from changing the plan's scale.
 * @param {Point[]} points
 * @returns {number | undefined} undefined if there are too few points to tell
 */
export function typicalDistance(points) {
  const gaps = [...points]
    .sort((one, other) => one.x - other.x)
    .map((one, at, sorted) => {
      let least = Infinity;
      for (const step of [-1, 1]) {
        for (let next = at + step; sorted[next] && Math.abs(sorted[next].x - one.x) < least; next += step) {
          least = Math.min(least, distance(one, sorted[next]) || least);
        }
      }
      return least;
    })
    .filter(Number.isFinite)
    .sort((one, other) => one - other);
  const median = gaps[Math.ceil(gaps.length / 2)];
  const typical = gaps.filter((gap) => gap >= 0.75 * Math.min(median, cellMax));
  return typical[Math.min(typical.length >> 1, 3)];
}

/**
 * Moves each seat that overlaps an earlier one to the nearest free spot. The other points are returned as they are.
 * @param {Point[]} points
 * @param {number} cell the size of a seat, including its spacing
 * @param {Point} [limit] keeps the coordinates between 0 and these values, as long as there is room
 */
export function separateOverlapping(points, cell, limit = { x: 0, y: 0 }) {
  const isInside = (/** @type {Point} */ { x, y }) => x >= 0 && x <= limit.x && y >= 0 && y <= limit.y;
  const size = 0.9 * cell;
  /** @type {Map<number, Point>} a grid whose squares hold at most one seat each */
  const occupiedSquares = new Map();
  /** @type {Map<number, number>} the radius at which the last search from a square ended */
  const searchRadii = new Map();
  const squareKey = (/** @type {Point} */ { x, y }) => Math.floor(x / size) * 1e6 + Math.floor(y / size);
  const tryOccupy = (/** @type {Point} */ point) =>
    [-1e6, 0, 1e6].every((x) =>
      [-1, 0, 1].every((y) => {
        const other = occupiedSquares.get(squareKey(point) + x + y);
        return !other || distance(point, other) >= size;
      }),
    ) && occupiedSquares.set(squareKey(point), point);
  const findFreeSpot = (/** @type {Point} */ point) => {
    for (let radius = searchRadii.get(squareKey(point)) ?? cell / 2; ; radius += cell / 2) {
      searchRadii.set(squareKey(point), radius);
      for (let offset = 0; offset <= radius; offset = offset > 0 ? -offset : cell / 2 - offset) {
        const spot = [
          [radius, offset],
          [-radius, offset],
          [offset, radius],
          [offset, -radius],
        ]
          .map(([x, y]) => ({ x: point.x + x, y: point.y + y }))
          .find((each) => (radius > Math.max(limit.x, limit.y) || isInside(each)) && tryOccupy(each));
        if (spot) {
          return spot;
        }
      }
    }
  };
  return points.map(tryOccupy).map((canStay, at) => (canStay ? points[at] : findFreeSpot(points[at])));
}
