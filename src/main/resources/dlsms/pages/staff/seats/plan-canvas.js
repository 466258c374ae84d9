/** Draws the plan that is being edited. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { seatLabel, textContext } from '../../shared/domain/availability.js';
import { apiPlanSize, planBackground } from '../../shared/ui/plan-picture.js';
import { shortNames, withCaption } from '../../shared/ui/seat-plan.js';
import { desk, show } from '../common/desk.js';
import { reportLabel } from '../common/seat-report.js';
import { isDragging, onKeyDown, onPointerDown } from './plan-moves.js';

/** @typedef {import('./draft.js').Item} Item */
/** @typedef {import('./draft.js').PlanDraft} PlanDraft */
/** @typedef {import('./placement.js').Placement} Placement */

const drawingOrder = { WALL: 0, TABLE: 1, LABEL: 2, SEAT: 3 };

const gridHeightMin = 0.6 * apiPlanSize;

/** The height of a plan without a picture. It grows with the content, but not during a drag. */
let gridHeight = gridHeightMin;

/** @param {Placement} placement */
function visibleSize({ draft, row }) {
  if (!isDragging()) {
    const bottom = Math.max(draft.bottom, ...row.map(({ y }) => y));
    gridHeight = Math.min(apiPlanSize, Math.max(bottom + 2 * draft.cell, gridHeightMin));
  }
  return draft.picture ? draft.extent : { width: apiPlanSize, height: gridHeight };
}

/**
 * @param {Placement} placement
 * @param {{label: string, zoom: number, overlapping: Set<Item>}} options at zoom 1, the plan fits its frame
 */
export function planCanvas(placement, { label, zoom, overlapping }) {
  const { draft, row } = placement;
  const { cell } = draft;
  const { width, height } = visibleSize(placement);
  const fullNames = [
    ...draft.items.filter((each) => each.kind === 'SEAT').map(seatNameOf),
    ...draft.unplacedSeats.map(seatLabel),
  ];
  const names = new Map(shortNames(fullNames).map((name, at) => [fullNames[at], name]));
  // All seat labels use one font size, chosen so that the longest label fits.
  const labelSize = cell * Math.min(0.34, ...[...names.values()].map((name) => 1 / name.length));
  const items = [...draft.items].sort((one, other) => drawingOrder[one.kind] - drawingOrder[other.kind]);
  const captionOf = (/** @type {Item} */ item) => (item.kind === 'SEAT' && names.get(seatNameOf(item))) || item.text;
  return html`
    <svg viewBox="0 0 ${width} ${height}" width="${100 * zoom}%" height="${100 * zoom}%" role="application"
        class="${draft.picture ? 'on-picture' : ''} ${placement.isActive ? 'placing' : ''}"
        tabindex="0" aria-label=${label}
        @pointerdown=${(/** @type {PointerEvent} */ event) => onPointerDown(event, placement)}
        @keydown=${(/** @type {KeyboardEvent} */ event) => onKeyDown(event, placement)}
        @keyup=${(/** @type {KeyboardEvent} */ event) => showCursorAfterTab(event, placement)}>
      <defs><pattern id="dots" width=${cell} height=${cell} patternUnits="userSpaceOnUse">
        <circle cx="0" cy="0" r=${cell / 20}></circle></pattern></defs>
      ${
        draft.picture
          ? planBackground(draft.picture)
          : svg`<rect class="ground" width=${width} height=${height} fill="url(#dots)"></rect>`
      }
      ${items.map((each) =>
        itemPicture(draft, each, { caption: captionOf(each), labelSize, overlaps: overlapping.has(each) }),
      )}
      ${row.map(
        ({ seat, x, y }) => svg`
        <g class="item ghost" transform="translate(${x} ${y})">${outline(cell, cell, cell)}
          <text x=${cell / 2} y=${cell / 2} font-size=${labelSize}>${names.get(seatLabel(seat))}</text></g>`,
      )}
    </svg>
    <p class="unseen" role="status">${row.slice(-1).map((each) => positionText(seatLabel(each.seat), each, cell))}</p>`;
}

/** @param {KeyboardEvent} event @param {Placement} placement */
function showCursorAfterTab({ key, target, currentTarget }, placement) {
  if (key === 'Tab' && target === currentTarget) {
    placement.ensureCursor();
    show();
  }
}

/** @param {Item} item */
export const seatNameOf = ({ text, id }) => text || String(id ?? '');

/** @param {string} name @param {import('../../shared/ui/seat-plan.js').Point} corner @param {number} cell */
const positionText = (name, { x, y }, cell) =>
  say('staff.stands-at', { name, column: Math.round(x / cell) + 1, row: Math.round(y / cell) + 1 });

/** @param {number} width @param {number} height @param {number} cell */
function outline(width, height, cell) {
  const gap = cell * 0.07;
  return svg`<rect x=${gap} y=${gap} width=${width - 2 * gap} height=${height - 2 * gap} rx=${cell / 6}></rect>`;
}

/** @param {number} cell */
const reportBadge = (cell) => svg`
  <g class="report-badge" transform="translate(${cell * 0.85} ${cell * 0.15})"><circle r=${cell * 0.18}></circle>
    <text font-size=${cell * 0.3}>!</text></g>`;

/**
 * @param {PlanDraft} draft @param {Item} item
 * @param {{caption: string, labelSize: number, overlaps: boolean}} appearance
 */
function itemPicture(draft, item, { caption, labelSize, overlaps }) {
  const { key: id, kind, width, height, text } = item;
  const isChosen = draft.selectedKeys.has(id);
  const context = textContext(Boolean(item.features?.includes('group_room')));
  const name =
    kind === 'SEAT'
      ? say('staff.seat-named', { seat: seatNameOf(item), context })
      : `${say(
          {
            WALL: /** @type {const} */ ('staff.room'),
            TABLE: /** @type {const} */ ('staff.table'),
            LABEL: /** @type {const} */ ('staff.text'),
          }[kind],
        )} ${text}`;
  const report = kind === 'SEAT' ? reportLabel(desk.live?.seats.get(item.id ?? 0)) : '';
  const tooltip = [text === caption ? '' : text, report].filter(Boolean).join(', ');
  // A room's name goes at the top, because seats occupy the middle.
  const [left, top] = kind === 'WALL' ? [draft.cell * 0.2, draft.cell * 0.3] : [width / 2, height / 2];
  return svg`
    <g class="item ${kind.toLowerCase()} ${overlaps ? 'overlapping' : ''} ${report && 'reported'}" data-key=${id}
        role="button" tabindex="0" aria-pressed=${isChosen}
        aria-label=${withCaption(caption, positionText(report ? `${name}, ${report}` : name, item, draft.cell))}
        transform="translate(${item.x} ${item.y})">
      ${outline(width, height, draft.cell)}
      <text x=${left} y=${top} font-size=${kind === 'SEAT' ? labelSize : draft.cell * 0.36}>${caption}</text>
      ${report ? reportBadge(draft.cell) : nothing}
      ${tooltip ? svg`<title>${tooltip}</title>` : nothing}
      ${
        isChosen && kind !== 'SEAT'
          ? svg`
        <rect class="handle" x=${width - draft.cell / 2} y=${height - draft.cell / 2} width=${draft.cell / 2}
          height=${draft.cell / 2}></rect>`
          : nothing
      }
    </g>`;
}
