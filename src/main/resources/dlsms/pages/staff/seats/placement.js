/** The state of the editor's "Place seats" tool: which seat comes next, and where it would go. */

/** @typedef {import('../../shared/ui/seat-plan.js').Point} Point */

export class Placement {
  /** @param {import('./draft.js').PlanDraft} draft */
  constructor(draft) {
    this.draft = draft;
    this.isChosen = true;
    /** The seat that staff have chosen in the tray. */
    this.chosenSeatId = 0;
    /**
     * The centres of the first and the last seat of the row that is about to be placed.
     * @type {{from: Point, to: Point} | undefined}
     */
    this.cursor = undefined;
  }

  get isActive() {
    return this.isChosen && this.draft.unplacedSeats.length > 0;
  }

  /** The unplaced seats in the order in which they will be placed, starting with the chosen one. */
  get queue() {
    const { seats, unplacedSeats } = this.draft;
    const start = Math.max(
      0,
      seats.findIndex(({ id }) => id === this.chosenSeatId),
    );
    const unplaced = new Set(unplacedSeats);
    return [...seats.slice(start), ...seats.slice(0, start)].filter((seat) => unplaced.has(seat));
  }

  /** The seats under the cursor, each with its top left corner. */
  get row() {
    const { queue } = this;
    const corners = this.cursor && this.isActive ? this.draft.rowBetween(this.cursor.from, this.cursor.to) : [];
    return corners.slice(0, queue.length).map((corner, at) => ({ ...corner, seat: queue[at] }));
  }

  /** @param {Point} from @param {Point} [to] */
  setCursor(from, to = from) {
    const half = this.draft.cell / 2;
    const [first, last] = [from, to]
      .map((each) => this.draft.cornerOfSeatAt(each))
      .map(({ x, y }) => ({ x: x + half, y: y + half }));
    this.cursor = { from: first, to: last };
    return this.cursor;
  }

  /** Returns the cursor. If there is none, puts it below the lowest seat. */
  ensureCursor() {
    const { cell, items } = this.draft;
    const top = Math.max(0, ...items.filter((each) => each.kind === 'SEAT').map((each) => each.y));
    return this.cursor ?? this.setCursor({ x: 1.5 * cell, y: top + 1.5 * cell });
  }

  /** @param {number} x @param {number} y */
  move(x, y) {
    const { from, to } = this.ensureCursor();
    this.setCursor({ x: from.x + x, y: from.y + y }, { x: to.x + x, y: to.y + y });
  }

  /** Moves only the end of the row. @param {number} x @param {number} y */
  resize(x, y) {
    const { from, to } = this.ensureCursor();
    this.setCursor(from, { x: to.x + x, y: to.y + y });
  }

  /** Places the row, and moves the cursor to the free position beside it. */
  place() {
    const { from, to } = this.ensureCursor();
    const { cell } = this.draft;
    this.draft.place(this.row);
    const isHorizontal = Math.abs(to.x - from.x) > Math.abs(to.y - from.y);
    this.move(isHorizontal ? 0 : cell, isHorizontal ? cell : 0);
  }
}
