/** A plan that is being edited, with its selection and undo history. Positions are in square units. */

import { planExtent, rescaled, apiPlanSize } from '../../shared/ui/plan-picture.js';
import {
  cellMax,
  cellMin,
  cellOnPictureMax,
  layOutOnPicture,
  seatPosition,
  separateOverlapping,
  typicalDistance,
} from '../../shared/ui/seat-plan.js';
import { conflictingFields } from '../common/guarded-save.js';
import { labelAfter } from './labels.js';

/**
 * A seat or a shape, positioned by its top left corner.
 * @typedef {object} Item
 * @property {string} key
 * @property {'SEAT' | ShapeKind} kind
 * @property {number} x
 * @property {number} y
 * @property {number} width
 * @property {number} height
 * @property {string} text the label
 * @property {number} [id] the id, if the seat already exists
 * @property {string[]} [features]
 * @property {number} [people]
 */

/** @typedef {{label?: string, position?: {x?: number, y?: number}}} SeatEdit */
/** @typedef {'WALL' | 'TABLE' | 'LABEL'} ShapeKind */
/** @typedef {import('../../shared/ui/plan-picture.js').Picture} Picture */

/** @typedef {import('../../shared/ui/seat-plan.js').Point} Point */

const undoStepsMax = 200;

/** The fraction of a seat by which a drag may fall short and still place that seat. */
const rowTolerance = 0.25;

const byNumber = new Intl.Collator(undefined, { numeric: true });

export class PlanDraft {
  /**
   * @param {import('../common/desk.js').Seat[]} seats
   * @param {import('../common/desk.js').Schemas['PlanShape'][]} shapes
   * @param {Picture} [picture]
   */
  constructor(seats, shapes, picture) {
    const placedSeats = seats.filter((seat) => seat.position);
    this.picture = picture?.hash ? picture : undefined;
    this.extent = planExtent(picture);
    this.cell = this.picture
      ? seatSizeOnPicture(this.picture, placedSeats, seats.length)
      : seatSize(placedSeats, seats.length);
    this.keyCount = 0;
    /** @type {Item[]} */
    this.items = [
      ...shapes.map((each) => this.shapeItem(each)),
      ...placedSeats.map((seat) => {
        const { x, y } = rescaled(seatPosition(seat), this.extent);
        return this.seatItem(seat, x - this.cell / 2, y - this.cell / 2);
      }),
    ];
    this.saved = this.items;
    /** @type {Item[][]} */
    this.undoStack = [];
    /** @type {Item[][]} */
    this.redoStack = [];
    /**
     * The keys of the selected items.
     * @type {Set<string>}
     */
    this.selectedKeys = new Set();
    /** All seats of the area, as the server last reported them. */
    this.seats = seats;
    /**
     * The stored seats that this user knows to be replacing, by id.
     * @type {Map<number | undefined, SeatEdit>}
     */
    this.seenSeats = new Map(seats.map((seat) => [seat.id, seat]));
  }

  /**
   * Returns the seats whose position or label a colleague has changed, and to which a save would give another one. Each
   * is returned only once, so that staff can save again.
   * @param {Map<number | undefined, SeatEdit>} edits by seat id
   * @param {import('../common/desk.js').Seat[]} storedSeats
   */
  takeSeatConflicts(edits, storedSeats) {
    const conflicts = storedSeats.filter((seat) => {
      const edit = edits.get(seat.id);
      const seen = this.seenSeats.get(seat.id) ?? { label: seat.label };
      return (
        edit
        && conflictingFields(
          comparable(edit),
          comparable({ position: {}, ...seen }),
          comparable({ position: {}, ...seat }),
        ).length
      );
    });
    conflicts.forEach((seat) => this.seenSeats.set(seat.id, seat));
    return conflicts;
  }

  /** Notes what this user has saved. @param {number | undefined} id @param {SeatEdit} edit */
  noteSeatSaved(id, edit) {
    this.seenSeats.set(id, { ...this.seenSeats.get(id), ...edit });
  }

  /** @param {import('../common/desk.js').Schemas['PlanShape']} shape @returns {Item} */
  shapeItem(shape) {
    return { ...rescaled(shape, this.extent), key: this.newKey(), kind: kindOf(shape.kind), text: shape.text ?? '' };
  }

  /** Returns the shapes among the items, in API units. @param {Item[]} items */
  shapesOf(items) {
    return items
      .filter((each) => each.kind !== 'SEAT')
      .map((item) => {
        const box = rescaled(item, planExtent(), this.extent);
        const [x, y, width, height] = [box.x, box.y, box.width, box.height].map(Math.round);
        const size = { width: Math.min(width, apiPlanSize - x), height: Math.min(height, apiPlanSize - y) };
        return { kind: item.kind, x, y, ...size, text: item.text };
      });
  }

  /**
   * Adopts what colleagues have drawn or erased since the draft was last saved, and keeps this user's edits. The undo
   * history gets the same changes, so that undoing doesn't erase their work.
   * @param {import('../common/desk.js').Schemas['PlanShape'][]} shapes the stored shapes
   * @returns {boolean} whether the plan looks different now
   */
  mergeShapes(shapes) {
    const idOf = (/** @type {Item} */ item) => JSON.stringify(this.shapesOf([item]));
    const stored = shapes.map((each) => this.shapeItem(each));
    const storedIds = new Set(stored.map(idOf));
    const savedIds = new Set(this.saved.filter((each) => each.kind !== 'SEAT').map(idOf));
    const isErased = (/** @type {Item} */ item) => savedIds.has(idOf(item)) && !storedIds.has(idOf(item));
    const drawn = stored.filter((each) => !savedIds.has(idOf(each)));
    if (!drawn.length && !this.saved.some(isErased)) {
      return false;
    }
    const before = this.items.map(idOf).join();
    this.replaceAllVersions((items) => {
      const ids = new Set(items.map(idOf));
      return [...drawn.filter((each) => !ids.has(idOf(each))), ...items.filter((each) => !isErased(each))];
    });
    return this.items.map(idOf).join() !== before;
  }

  /** The seats that are not on the plan. */
  get unplacedSeats() {
    const placedIds = new Set(this.items.map((each) => each.id));
    return this.seats.filter((seat) => !placedIds.has(seat.id));
  }

  /** The first changed label that duplicates another seat's label, if any. */
  get newDuplicateLabel() {
    const placedSeats = this.items.filter((each) => each.kind === 'SEAT');
    const labels = [...placedSeats.map((each) => each.text), ...this.unplacedSeats.map((seat) => seat.label)];
    const storedLabels = new Map(this.seats.map((seat) => [seat.id, seat.label]));
    return placedSeats.find(
      ({ id, text }) =>
        id && text && text !== storedLabels.get(id) && labels.indexOf(text) !== labels.lastIndexOf(text),
    )?.text;
  }

  /**
   * Returns the top left corners of a row of seats that runs from one centre to another. A row that is nearly
   * horizontal or vertical is straightened. On a picture the seats are spread evenly, to match the desks in it.
   * @param {Point} from @param {Point} to
   * @returns {Point[]}
   */
  rowBetween(from, to) {
    const [first, last] = [from, to].map((centre) => this.cornerOfSeatAt(centre));
    const [x, y] = [last.x - first.x, last.y - first.y].map((each) => (Math.abs(each) > this.cell / 2 ? each : 0));
    const length = Math.max(Math.abs(x), Math.abs(y)) / this.cell;
    const gapCount = Math.floor(length + rowTolerance);
    const divisor = (this.picture ? Math.min(gapCount, length) : length) || 1;
    return Array.from({ length: gapCount + 1 }, (_, at) => ({
      x: first.x + (x * at) / divisor,
      y: first.y + (y * at) / divisor,
    }));
  }

  /** Returns the top left corner of a seat, kept within the plan. @param {Point} centre */
  cornerOfSeatAt({ x, y }) {
    const corner = (/** @type {number} */ middle, /** @type {number} */ limit) =>
      Math.min(Math.max(this.snapToGrid(middle - this.cell / 2), 0), limit - this.cell);
    return { x: corner(x, this.extent.width), y: corner(y, this.extent.height) };
  }

  /** @param {(Point & {seat: import('../common/desk.js').Seat})[]} row */
  place(row) {
    this.setItems([...this.items, ...row.map(({ seat, x, y }) => this.clampToPlan(this.seatItem(seat, x, y)))]);
  }

  /**
   * Changes the picture. All items keep their relative positions.
   * @param {Picture} [picture]
   */
  usePicture(picture) {
    const from = this.extent;
    this.picture = picture?.hash ? picture : undefined;
    this.extent = planExtent(picture);
    this.transformAllVersions((each) => rescaled(each, this.extent, from));
  }

  /**
   * Changes the size at which the editor draws seats, so that they fit the desks in the picture. The size isn't saved:
   * the other pages derive it from the distances between the seats.
   * @param {number} size
   */
  setSeatSize(size) {
    this.cell = Math.min(Math.max(Math.round(size), cellMin), cellOnPictureMax);
    this.transformAllVersions((each) => each);
  }

  /**
   * Applies `transform` to the items in every version of the plan: the current one, the saved one and those in the undo
   * history. Records no undo step. Each seat is then set to the current seat size, keeping its centre in place.
   * @param {(item: Item) => Item} transform
   */
  transformAllVersions(transform) {
    const { cell } = this;
    this.replaceAllVersions((items) =>
      items.map(transform).map((each) =>
        each.kind !== 'SEAT'
          ? each
          : {
              ...each,
              width: cell,
              height: cell,
              x: each.x + (each.width - cell) / 2,
              y: each.y + (each.height - cell) / 2,
            },
      ),
    );
  }

  /**
   * Replaces the items in the current, saved, undo and redo versions. Identical versions stay identical.
   * @param {(items: Item[]) => Item[]} replace
   */
  replaceAllVersions(replace) {
    const versions = new Map(
      [this.items, this.saved, ...this.undoStack, ...this.redoStack].map((items) => [items, replace(items)]),
    );
    const convertedVersionOf = (/** @type {Item[]} */ items) => versions.get(items) ?? items;
    Object.assign(this, {
      items: convertedVersionOf(this.items),
      saved: convertedVersionOf(this.saved),
      undoStack: this.undoStack.map(convertedVersionOf),
      redoStack: this.redoStack.map(convertedVersionOf),
    });
  }

  newKey() {
    this.keyCount += 1;
    return `i${this.keyCount}`;
  }

  /** @param {Partial<import('../common/desk.js').Seat>} seat @param {number} x @param {number} y @returns {Item} */
  seatItem(seat, x, y) {
    return {
      key: this.newKey(),
      kind: 'SEAT',
      x,
      y,
      width: this.cell,
      height: this.cell,
      id: seat.id,
      text: seat.label ?? '',
      features: seat.features ?? [],
      people: seat.people ?? 1,
    };
  }

  /** The lower edge of the lowest item. */
  get bottom() {
    return Math.max(0, ...this.items.map((each) => each.y + each.height));
  }

  /** Adds a shape below all items, or walls around them. @param {ShapeKind} kind @param {string} text */
  addShape(kind, text) {
    const { cell } = this;
    const [width, height] = { WALL: [10, 6], TABLE: [4, 1], LABEL: [5, 1] }[kind].map((each) => each * cell);
    const place = kind === 'WALL' ? { y: cell, ...this.enclosingBounds() } : { y: this.bottom + cell };
    const shape = this.clampToPlan({ key: this.newKey(), kind, text, x: cell, width, height, ...place });
    this.setItems([...this.items, shape]);
    this.selectItems([shape]);
  }

  /**
   * Returns the bounds for a room that encloses all items, or an empty object if the plan already has a room.
   * @returns {Partial<Item>}
   */
  enclosingBounds() {
    const itemList = this.items.filter((each) => each.kind !== 'WALL');
    if (!itemList.length || itemList.length < this.items.length) {
      return {};
    }
    const [x, y] = [Math.min(...itemList.map((each) => each.x)), Math.min(...itemList.map((each) => each.y))];
    const right = Math.max(...itemList.map((each) => each.x + each.width));
    const bottom = Math.max(...itemList.map((each) => each.y + each.height));
    const gap = this.cell / 2;
    const titleHeight = this.cell; // space for the room's name
    return { x: x - gap, y: y - titleHeight, width: right - x + 2 * gap, height: bottom - y + gap + titleHeight };
  }

  /**
   * Returns a free position for each seat that overlaps another. If one of two overlapping seats is selected, the
   * selected seat gets the new position.
   */
  overlapFixes() {
    const seats = this.items
      .filter((each) => each.kind === 'SEAT')
      .sort((one, other) => Number(this.selectedKeys.has(one.key)) - Number(this.selectedKeys.has(other.key)));
    const limit = { x: this.extent.width - this.cell, y: this.extent.height - this.cell };
    return new Map(
      separateOverlapping(seats, this.cell, limit).flatMap((spot, at) =>
        spot === seats[at] ? [] : [/** @type {const} */ ([seats[at], spot])],
      ),
    );
  }

  moveApart() {
    const spots = this.overlapFixes();
    this.setItems(
      this.items.map((each) => (spots.has(each) ? this.clampToPlan({ ...each, ...spots.get(each) }) : each)),
    );
  }

  get isChanged() {
    return this.items !== this.saved;
  }

  /**
   * Marks a version as saved. Edits made during the save remain unsaved.
   * @param {Item[]} items the saved items
   * @param {Map<string, number>} ids the ids of the new seats, by item key
   */
  markSaved(items, ids) {
    const withNewIds = (/** @type {Item[]} */ itemList) =>
      itemList.map((each) => (ids.has(each.key) ? { ...each, id: ids.get(each.key) } : each));
    const isCurrentVersion = items === this.items;
    this.saved = withNewIds(items);
    this.items = isCurrentVersion ? this.saved : withNewIds(this.items);
    this.undoStack = isCurrentVersion ? [] : this.undoStack.map(withNewIds);
    this.redoStack = [];
  }

  /**
   * Replaces the items and records an undo step.
   * @param {Item[]} items
   */
  setItems(items) {
    this.undoStack = [...this.undoStack, this.items].slice(-undoStepsMax);
    this.redoStack = [];
    this.items = items;
  }

  undo() {
    const last = this.undoStack.pop();
    if (last) {
      this.redoStack.push(this.items);
      this.items = last;
    }
  }

  redo() {
    const next = this.redoStack.pop();
    if (next) {
      this.undoStack.push(this.items);
      this.items = next;
    }
  }

  /** The selected items, in reading order. */
  get selection() {
    return this.items
      .filter((each) => this.selectedKeys.has(each.key))
      .sort((one, other) => (Math.abs(one.y - other.y) < this.cell / 2 ? one.x - other.x : one.y - other.y));
  }

  /**
   * Changes the selected items.
   * @param {(item: Item, at: number) => Partial<Item>} transform
   */
  changeSelection(transform) {
    const { selection: selectedItems } = this;
    const changedItems = new Map(
      selectedItems.map((each, at) => [each.key, this.clampToPlan({ ...each, ...transform(each, at) })]),
    );
    this.setItems(this.items.map((each) => changedItems.get(each.key) ?? each));
  }

  /** @param {Item} item @returns {Item} */
  clampToPlan(item) {
    const sizeMin = item.kind === 'SEAT' ? this.cell : this.cell / 2;
    const width = Math.min(Math.max(Math.round(item.width), sizeMin), this.extent.width);
    const height = Math.min(Math.max(Math.round(item.height), sizeMin), this.extent.height);
    return {
      ...item,
      width,
      height,
      x: Math.min(Math.max(Math.round(item.x), 0), this.extent.width - width),
      y: Math.min(Math.max(Math.round(item.y), 0), this.extent.height - height),
    };
  }

  /**
   * The distance by which an item moves in one step. Steps are smaller on a plan with a background picture, because the
   * desks in a picture follow no grid.
   */
  get step() {
    return this.cell / (this.picture ? 8 : 2);
  }

  /**
   * Rounds a length to whole steps.
   * @param {number} length
   */
  snapToGrid(length) {
    return Math.round(length / this.step) * this.step;
  }

  /** @param {number} x @param {number} y */
  move(x, y) {
    this.changeSelection((each) => ({ x: each.x + x, y: each.y + y }));
  }

  /** @param {number} width @param {number} height */
  resize(width, height) {
    this.changeSelection((each) =>
      each.kind === 'SEAT' ? {} : { width: each.width + width, height: each.height + height },
    );
  }

  /**
   * Aligns the selected items in one row or one column.
   * @param {'x' | 'y'} axis the coordinate to make equal
   */
  align(axis) {
    const first = Math.min(...this.selection.map((each) => each[axis]));
    this.changeSelection(() => ({ [axis]: first }));
  }

  /** Spaces the selected items evenly between the outermost two. */
  spaceEvenly() {
    const { selection: selectedItems } = this;
    const width = (/** @type {'x' | 'y'} */ axis) =>
      Math.max(...selectedItems.map((each) => each[axis])) - Math.min(...selectedItems.map((each) => each[axis]));
    const axis = width('x') >= width('y') ? 'x' : 'y';
    const order = [...selectedItems].sort((one, other) => one[axis] - other[axis]);
    const step = width(axis) / Math.max(order.length - 1, 1);
    const keys = order.map((each) => each.key);
    this.changeSelection((each) => ({ [axis]: order[0][axis] + step * keys.indexOf(each.key) }));
  }

  /** Copies the selected items. Unplaced seats are used first; the labels of new seats continue the numbering. */
  copy() {
    let last = this.lastLabel;
    const { unplacedSeats } = this;
    const selectionWidth =
      Math.max(...this.selection.map((each) => each.x + each.width))
      - Math.min(...this.selection.map((each) => each.x));
    const bottom = Math.max(...this.selection.map((each) => each.y + each.height));
    const isRoomBelow = bottom + this.cell + selectionWidth < this.extent.height;
    const height = bottom - Math.min(...this.selection.map((each) => each.y)) + this.cell;
    const copies = this.selection.map((each) => {
      const seat = each.kind === 'SEAT' ? unplacedSeats.shift() : undefined;
      last = each.kind === 'SEAT' && !seat ? labelAfter(last, 1) : last;
      return this.clampToPlan({
        ...each,
        key: this.newKey(),
        id: undefined,
        text: each.kind === 'SEAT' ? last : each.text,
        ...(seat && this.seatItem(seat, 0, 0)),
        x: isRoomBelow ? each.x : each.x + selectionWidth + this.cell,
        y: isRoomBelow ? each.y + height : each.y,
      });
    });
    this.setItems([...this.items, ...copies]);
    this.selectItems(copies);
  }

  get lastLabel() {
    return (
      this.items
        .filter((each) => each.kind === 'SEAT')
        .map((each) => each.text)
        .concat(this.unplacedSeats.map((seat) => seat.label ?? ''))
        .sort(byNumber.compare)
        .pop() ?? ''
    );
  }

  /**
   * Numbers the selected seats row by row.
   * @param {string} first
   */
  numberSeats(first) {
    let at = 0;
    this.changeSelection((each) => (each.kind === 'SEAT' ? { text: labelAfter(first, at++) } : {}));
  }

  /** @param {Item[]} items */
  selectItems(items) {
    this.selectedKeys = new Set(items.map((each) => each.key));
  }

  /** Removes the selected items from the plan. Existing seats become unplaced. */
  remove() {
    const remainingItems = this.items.filter((each) => !this.selectedKeys.has(each.key));
    if (remainingItems.length < this.items.length) {
      this.setItems(remainingItems);
    }
  }
}

/** Returns the fields that are present, as texts. @param {SeatEdit} seat */
const comparable = ({ label, position }) => ({
  ...(label === undefined ? {} : { label }),
  ...(position ? { position: `${position.x ?? 0},${position.y ?? 0}` } : {}),
});

/** @param {string | undefined} kind as the API names it @returns {Item['kind']} */
const kindOf = (kind) => (kind === 'TABLE' || kind === 'LABEL' ? kind : 'WALL');

/**
 * Returns the seat size: the typical distance between seats, or else a size at which all seats fit.
 * @param {any[]} placedSeats
 */
function seatSize(placedSeats, /** @type {number} */ count) {
  const fittingSize = Math.floor(apiPlanSize / Math.ceil(Math.sqrt(count * 2) + 2) / 20) * 20;
  return Math.max(cellMin, Math.min(cellMax, typicalDistance(placedSeats.map(seatPosition)) ?? fittingSize));
}

/**
 * Returns the seat size for a plan with a background picture. This is the size that the student pages use, reduced if
 * necessary to leave room for the seats that have no position yet.
 * @param {Picture} picture
 * @param {import('../common/desk.js').Seat[]} placedSeats
 * @param {number} count
 */
function seatSizeOnPicture(picture, placedSeats, count) {
  const { width, height } = planExtent(picture);
  const fittingSize =
    placedSeats.length < count ? Math.min(cellMax, Math.sqrt((width * height) / (3 * count))) : Infinity;
  return Math.max(cellMin, Math.floor(Math.min(fittingSize, layOutOnPicture(placedSeats, { picture }).cell)));
}
