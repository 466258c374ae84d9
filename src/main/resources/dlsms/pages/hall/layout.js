/** Scales and arranges an area's seats, tables and walls to fill the screen. */

import { say } from '../shared/base/words.js';
import { planExtent } from '../shared/ui/plan-picture.js';
import {
  cellMax,
  cellMin,
  hasPlan,
  layOutOnPicture,
  rowsBelow,
  seatPosition,
  separateOverlapping,
  shapesOf,
  typicalDistance,
} from '../shared/ui/seat-plan.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{width: number, height: number}} Size */
/** @typedef {Point & Size & {kind?: string, text?: string, isTurned?: boolean, picture?: Schemas['Picture']}} Shape */
/** @typedef {Size & {places: (Point & {seat: Schemas['Seat']})[], shapes: Shape[]}} Layout */

/** The size of a seat including its spacing, in SVG units. It is large because browsers don't render tiny fonts. */
export const seatPitch = 100;

/** The margin around a plan, so that its walls are not clipped. */
const margin = 6;

/** A picture longer than this many seat widths is cropped, because its seats would be too small to read. */
const uncroppedCellsMax = 30;

/** The margin around the seats in a cropped picture, in seat widths. */
const cropMarginCells = 2;

/** A plan is rotated by 90 degrees only if that enlarges it by at least this factor. */
const rotationGainMin = 1.3;

/**
 * @param {Schemas['Seat'][]} seats
 * @param {Schemas['PlanShape'][]} shapes
 * @param {Size} screen
 * @param {boolean} canRotate
 * @param {Schemas['Picture']} [picture]
 * @returns {Layout & {isBeside: boolean}} `isBeside` is true if the seat count goes beside the plan instead of above it
 */
export function layOutPlan(seats, shapes, screen, canRotate, picture) {
  const sortedSeats = [...seats].sort((one, other) => (one.id ?? 0) - (other.id ?? 0));
  const placedSeats = sortedSeats.filter((seat) => seat.position);
  const unplacedSeats = sortedSeats.filter((seat) => !seat.position);
  const positionedLayout = !hasPlan(seats, { picture })
    ? undefined
    : picture?.hash
      ? layoutOnPicture(placedSeats, shapes, picture)
      : layoutFromPositions(placedSeats, shapes);
  // The space that hall.css leaves for the plan, either below or beside the free-seat count.
  const sizeBelowCount = {
    width: screen.width * 0.96,
    height: screen.height - 0.27 * Math.min(screen.width, screen.height),
  };
  const sizeBesideCount = { width: screen.width * 0.73, height: screen.height * 0.94 };
  const choices = (screen.width > screen.height ? [sizeBelowCount, sizeBesideCount] : [sizeBelowCount]).flatMap(
    (availableSize) =>
      (positionedLayout
        ? [positionedLayout, ...(canRotate ? [rotateLayout(positionedLayout)] : [])].map((each) =>
            withRowsBelow(each, unplacedSeats),
          )
        : [layoutInRows(sortedSeats, availableSize)]
      ).map((layout, at) => ({
        ...layout,
        isBeside: availableSize === sizeBesideCount,
        worth: scaleToFit(availableSize, layout) / (at ? rotationGainMin : 1),
      })),
  );
  return choices.reduce((best, each) => (each.worth > best.worth ? each : best));
}

/** @param {Size} availableSize @param {Size} plan */
const scaleToFit = (availableSize, plan) =>
  Math.min(availableSize.width / plan.width, availableSize.height / plan.height);

/**
 * Adds the seats that have no position to a plan.
 * @param {Layout} plan @param {Schemas['Seat'][]} seats
 * @returns {Layout}
 */
function withRowsBelow(plan, seats) {
  const { corners, width, height } = rowsBelow(seats.length, plan, seatPitch);
  const places = corners.map(({ x, y }, at) => ({ seat: seats[at], x: x + seatPitch / 2, y: y + seatPitch / 2 }));
  const caption = { kind: 'LABEL', text: say('seats.unplaced'), x: 0, y: plan.height, width, height: seatPitch };
  return {
    width,
    height,
    places: [...plan.places, ...places],
    shapes: [...plan.shapes, ...(seats.length ? [caption] : [])],
  };
}

/**
 * Lays out the seats of an area without a plan in rows.
 * @param {Schemas['Seat'][]} seats
 * @param {Size} availableSize
 * @returns {Layout}
 */
function layoutInRows(seats, availableSize) {
  const sizeWith = (/** @type {number} */ columns) => ({
    width: seatPitch * columns,
    height: seatPitch * Math.max(1, Math.ceil(seats.length / columns)),
  });
  const columns = seats
    .map((_, at) => at + 1)
    .reduce(
      (best, each) =>
        scaleToFit(availableSize, sizeWith(each)) > scaleToFit(availableSize, sizeWith(best)) ? each : best,
      1,
    );
  const places = seats.map((seat, at) => ({
    seat,
    x: seatPitch * ((at % columns) + 0.5),
    y: seatPitch * (Math.floor(at / columns) + 0.5),
  }));
  return { ...sizeWith(columns), places, shapes: [] };
}

/** @param {Schemas['Seat'][]} seats @param {Schemas['PlanShape'][]} apiShapes @returns {Layout} */
function layoutFromPositions(seats, apiShapes) {
  const shapes = apiShapes.map(({ x = 0, y = 0, width = 0, height = 0, kind, text }) => ({
    x,
    y,
    width,
    height,
    kind,
    text,
  }));
  const cell = seatSize(seats.map(seatPosition), shapes);
  const points = separateOverlapping(seats.map(seatPosition), cell);
  return scaleToSvg(seats, { cell, points, shapes }, [...shapes, ...points.map((each) => squareAround(each, cell))]);
}

/**
 * @param {Schemas['Seat'][]} seats
 * @param {Schemas['PlanShape'][]} apiShapes
 * @param {Schemas['Picture']} picture
 * @returns {Layout}
 */
function layoutOnPicture(seats, apiShapes, picture) {
  const area = { plan: { shapes: apiShapes }, picture };
  const { cell, seats: points } = layOutOnPicture(seats, area);
  const pictureShape = { x: 0, y: 0, ...planExtent(picture), picture };
  const isUncropped = Math.max(pictureShape.width, pictureShape.height) <= uncroppedCellsMax * cell;
  const boxes = points.map((each) => squareAround(each, isUncropped ? cell : cell * (1 + 2 * cropMarginCells)));
  return scaleToSvg(
    seats,
    { cell, points, shapes: [pictureShape, ...shapesOf(area)] },
    isUncropped ? [pictureShape, ...boxes] : boxes,
  );
}

/** @param {Point} centre @param {number} size */
const squareAround = ({ x, y }, size) => ({ x: x - size / 2, y: y - size / 2, width: size, height: size });

/**
 * Scales a plan to SVG units.
 * @param {Schemas['Seat'][]} seats
 * @param {{cell: number, points: Point[], shapes: Shape[]}} plan
 * @param {(Point & Size)[]} boxes the rectangles that must be visible
 * @returns {Layout}
 */
function scaleToSvg(seats, { cell, points, shapes }, boxes) {
  const scale = seatPitch / cell;
  const left = Math.min(...boxes.map((each) => each.x));
  const top = Math.min(...boxes.map((each) => each.y));
  const toSvgPoint = (/** @type {Point} */ { x, y }) => ({
    x: (x - left) * scale + margin,
    y: (y - top) * scale + margin,
  });
  return {
    width: (Math.max(...boxes.map((each) => each.x + each.width)) - left) * scale + 2 * margin,
    height: (Math.max(...boxes.map((each) => each.y + each.height)) - top) * scale + 2 * margin,
    places: seats.map((seat, at) => ({ seat, ...toSvgPoint(points[at]) })),
    shapes: shapes.map((each) => ({
      ...each,
      ...toSvgPoint(each),
      width: each.width * scale,
      height: each.height * scale,
    })),
  };
}

/**
 * Returns the size at which to draw seats, which is the typical distance between them. Nearby tables and walls can
 * reduce it, but not below `cellMax`. On a plan with shapes, it is at least `cellMin`.
 * @param {Point[]} points
 * @param {Shape[]} shapes
 */
function seatSize(points, shapes) {
  let clearance = Infinity;
  for (const { x, y, width, height } of shapes) {
    for (const at of points) {
      clearance = Math.min(clearance, 2 * Math.abs(Math.max(x - at.x, at.x - x - width, y - at.y, at.y - y - height)));
    }
  }
  const size = Math.min(typicalDistance(points) ?? cellMax, Math.max(clearance, cellMax));
  return shapes.length ? Math.max(size, cellMin) : size;
}

/**
 * Rotates a plan 90 degrees clockwise, without mirroring it.
 * @param {Layout} plan
 * @returns {Layout}
 */
const rotateLayout = ({ width, height, places, shapes }) => ({
  width: height,
  height: width,
  places: places.map(({ seat, x, y }) => ({ seat, x: height - y, y: x })),
  shapes: shapes.map((each) => ({
    ...each,
    x: height - each.y - each.height,
    y: each.x,
    width: each.height,
    height: each.width,
    isTurned: true,
  })),
});
