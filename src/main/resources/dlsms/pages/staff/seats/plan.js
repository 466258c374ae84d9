/** The plan editor, in which staff position an area's seats and draw rooms and tables around them. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { planBackground, planExtent, rescaled, apiPlanSize } from '../../plan-picture.js';
import { shortNames } from '../../room.js';
import { textContext, labelCharsMax } from '../../standing.js';
import { sayCount, say } from '../../words.js';
import {
  areaName,
  attempt,
  dismissDialog,
  desk,
  showDialog,
  branchPath,
  refreshAreas,
  branchSeats,
  show,
} from '../desk.js';
import { PlanDraft } from './draft.js';
import { createSeats } from './new-seats.js';
import { editAreaPicture } from './picture-form.js';
import { onPointerDown, onKeyDown } from './plan-moves.js';
import { field, form } from '../parts.js';
import { updateSeat, featureBoxes, features } from './seat-forms.js';

/** @typedef {import('./draft.js').Item} Item */

/**
 * The plan drafts by branch and area. Unsaved drafts survive navigation to another page.
 * @type {Map<string, PlanDraft>}
 */
const drafts = new Map();

/** The factor by which one press changes the size of the seats. */
const seatScaleFactor = 1.25;

let area = '';

/** @type {PlanDraft} */
let draft;

/** @param {string} id */
export function openPlan(id) {
  const draftKey = JSON.stringify([desk.branch, id]);
  const existingDraft = drafts.get(draftKey);
  area = id;
  // An unchanged draft is outdated if seats have been added since it was created.
  const isOutdated =
    existingDraft
    && !existingDraft.isChanged
    && branchSeats(id).some((seat) => !existingDraft.items.some((each) => each.id === seat.id));
  const { plan, picture } = desk.areas.find((each) => each.id === id) ?? {};
  const hasNewPicture = existingDraft && (existingDraft.picture?.hash ?? '') !== (picture?.hash ?? '');
  if (existingDraft && !isOutdated && (!hasNewPicture || existingDraft.undoStack.length)) {
    draft = existingDraft;
    if (hasNewPicture) {
      draft.usePicture(picture);
    }
    return;
  }
  draft = new PlanDraft(branchSeats(id), plan?.shapes ?? [], picture);
  drafts.set(draftKey, draft);
}

addEventListener('beforeunload', (event) => {
  if ([...drafts.values()].some((each) => each.undoStack.length && each.isChanged)) {
    event.preventDefault();
  }
});

/** @param {() => void} work */
const withRender = (work) => () => {
  work();
  show();
};

/** @param {Item['kind']} kind */
function add(kind) {
  const { cell } = draft;
  const text = kind === 'LABEL' ? say('staff.new-text') : '';
  const [width, height] = { SEAT: [1, 1], WALL: [10, 6], TABLE: [4, 1], LABEL: [5, 1] }[kind];
  const item = { key: draft.newKey(), kind, x: cell, y: cell, width: width * cell, height: height * cell, text };
  draft.add(kind === 'WALL' ? [{ ...item, ...draft.enclosingBounds() }] : draft.arrangeInRows([item], 1));
}

const addSeats = () =>
  showDialog(() =>
    form(
      say('staff.add-seats'),
      html`
  <div class="pair">${field(say('staff.rows'), 'rows', 2, { type: 'number', least: 1, focus: true })}
    ${field(say('staff.in-a-row'), 'columns', 10, { type: 'number', least: 1 })}</div>
  ${field(say('staff.first-label'), 'label', draft.nextLabel, { max: labelCharsMax })}
  ${featureBoxes()}`,
      {
        text: say('staff.add'),
        send: async (values) => {
          draft.addRows(
            Number(values.rows),
            Number(values.columns),
            values.label,
            features.filter((each) => values[each]),
          );
          dismissDialog();
        },
      },
    ),
  );

const openNumbering = () =>
  showDialog(() =>
    form(
      say('staff.number'),
      html`
  <p>${say('staff.number-how')}</p>
  ${field(say('staff.first-label'), 'label', 'A1', { max: labelCharsMax, isNeeded: true, focus: true })}`,
      {
        text: say('staff.number'),
        send: async (values) => {
          draft.numberSeats(values.label);
          dismissDialog();
        },
      },
    ),
  );

const editText = () =>
  showDialog(() =>
    form(
      say('staff.text'),
      html`
  ${field(say('staff.text'), 'text', draft.selection[0]?.text, { max: labelCharsMax, focus: true })}`,
      {
        text: say('staff.change'),
        send: async (values) => {
          draft.changeSelection(() => ({ text: values.text }));
          dismissDialog();
        },
      },
    ),
  );

/** Returns a seat's centre in API units. @param {Item} item @param {PlanDraft} plan */
function positionOf(item, plan) {
  const { x, y, width, height } = rescaled(item, planExtent(), plan.extent);
  return { x: Math.max(1, Math.round(x + width / 2)), y: Math.max(1, Math.round(y + height / 2)) };
}

/** Returns a shape in API units. @param {Item} item @param {PlanDraft} plan */
function shapeOf(item, plan) {
  const box = rescaled(item, planExtent(), plan.extent);
  const [x, y, width, height] = [box.x, box.y, box.width, box.height].map(Math.round);
  return {
    kind: item.kind,
    x,
    y,
    width: Math.min(width, apiPlanSize - x),
    height: Math.min(height, apiPlanSize - y),
    text: item.text,
  };
}

/** Saves the plan. Only changes are sent. */
const save = () =>
  attempt(async () => {
    const plan = draft;
    const place = { branch: desk.branch, area }; // staff may open another plan before the requests are answered
    const { items } = plan;
    const savedItemsByKey = new Map(plan.saved.map((each) => [each.key, each]));
    const seats = items.filter((each) => each.kind === 'SEAT');
    await Promise.all(
      seats.map((each) => {
        const savedItem = savedItemsByKey.get(each.key);
        const isUnchanged = savedItem?.x === each.x && savedItem.y === each.y && savedItem.text === each.text;
        return each.id && !isUnchanged
          ? updateSeat(each, { label: each.text, position: positionOf(each, plan) })
          : undefined;
      }),
    );
    const newSeats = seats.filter((each) => !each.id);
    const labels = newSeats.map((each) => each.text);
    const createdSeats = newSeats.length
      ? await createSeats(place, labels, (at) => ({
          ...Object.fromEntries((newSeats[at].features ?? []).map((each) => [each, true])),
          people: newSeats[at].people,
          position: positionOf(newSeats[at], plan),
        }))
      : [];
    await saveShapes(items, plan, place);
    plan.markSaved(items, new Map(newSeats.map((each, at) => [each.key, createdSeats[at].id ?? 0])));
    await refreshAreas();
  }, say('staff.said-plan'));

/** @param {Item[]} items @param {PlanDraft} plan @param {{branch: string, area: string}} place */
async function saveShapes(items, plan, place) {
  const shapes = (/** @type {Item[]} */ from) =>
    from.filter((each) => each.kind !== 'SEAT').map((each) => shapeOf(each, plan));
  if (JSON.stringify(shapes(items)) !== JSON.stringify(shapes(plan.saved))) {
    const body = { plan: { shapes: shapes(items) } };
    await ask(`${branchPath(place.branch)}/areas/${encodeURIComponent(place.area)}`, { verb: 'PATCH', body });
  }
}

// Drawing -------------------------------------------------------------------------------------------------------------

/** @param {import('../../words.js').Text} text @param {() => void} work @param {boolean} [isDisabled] */
const toolButton = (text, work, isDisabled = false) => html`
  <button ?disabled=${isDisabled} @click=${withRender(work)}>${say(text)}</button>`;

export function planEditor() {
  const { selection: selectedItems } = draft;
  const singleItem = selectedItems.length === 1 ? selectedItems[0] : undefined;
  const tooFewSelected = selectedItems.length < 2;
  const overlapping = [...draft.overlapFixes().keys()];
  return html`
    <div class="title"><a class="button" href="#seats">${say('staff.back')}</a>
      <h1>${say('staff.plan-of', { area: areaName(area) })}</h1>
      <button class="edit-picture" @click=${() => editAreaPicture(area)}>${say('picture.title-plan')}</button>
      ${toolButton('staff.undo', () => draft.undo(), !draft.undoStack.length)}
      ${toolButton('staff.redo', () => draft.redo(), !draft.redoStack.length)}
      <button class="main" ?disabled=${!draft.isChanged} @click=${save}>${say('staff.save')}</button></div>
    ${
      draft.addedCount
        ? html`
      <p class="lead">${draft.picture ? say('picture.unplaced') : sayCount('staff.unplaced', draft.addedCount)}</p>`
        : nothing
    }
    <div class="tools" role="group" aria-label=${say('staff.tools')}>
      <button @click=${addSeats}>${say('staff.add-seats')}</button>
      ${toolButton('staff.add-room', () => add('WALL'))}${toolButton('staff.add-table', () => add('TABLE'))}
      ${toolButton('staff.add-text', () => add('LABEL'))}<i></i>
      ${toolButton('staff.copy', () => draft.copy(), !selectedItems.length)}
      ${toolButton('staff.one-row', () => draft.align('y'), tooFewSelected)}${toolButton(
        'staff.one-column',
        () => draft.align('x'),
        tooFewSelected,
      )}
      ${toolButton('staff.spread', () => draft.spaceEvenly(), selectedItems.length < 3)}
      <button @click=${openNumbering}>${say('staff.number')}</button>
      <button ?disabled=${!singleItem} @click=${editText}>${say('staff.edit-text')}</button>
      ${toolButton('staff.remove', () => draft.remove(), !selectedItems.some((each) => !each.id))}
      ${
        draft.picture
          ? html`<i></i>${toolButton('picture.smaller-seats', () => draft.scaleSeats(1 / seatScaleFactor), desk.isBusy)}
        ${toolButton('picture.larger-seats', () => draft.scaleSeats(seatScaleFactor), desk.isBusy)}`
          : nothing
      }</div>
    <div class="canvas">${planSvg(new Set(overlapping))}</div>
    <div class="overlaps" role="status">${overlapping.length ? overlapWarning(overlapping) : nothing}</div>
    <p class="small">${say('staff.plan-keys')}</p>`;
}

/** @param {Item[]} overlappingItems */
const overlapWarning = (overlappingItems) => html`
  <div class="warning row"><span class="grow">
    ${sayCount('staff.overlap', overlappingItems.length, {
      seat: overlappingItems[0].text || String(overlappingItems[0].id ?? ''),
    })}</span>
    ${toolButton('staff.move-apart', () => {
      draft.moveApart();
      /** @type {SVGElement | null} */ (document.querySelector(`[data-key=${overlappingItems[0].key}]`))?.focus();
    })}</div>`;

/** @param {Set<Item>} overlapping */
function planSvg(overlapping) {
  const bottom = Math.max(...draft.items.map((each) => each.y + each.height), 0) + draft.cell * 2;
  const { width, height } = draft.picture
    ? draft.extent
    : { width: apiPlanSize, height: Math.min(apiPlanSize, Math.max(bottom, apiPlanSize * 0.45)) };
  const seatItems = draft.items.filter((each) => each.kind === 'SEAT');
  const names = shortNames(seatItems.map((each) => each.text || String(each.id ?? '')));
  const captions = new Map(seatItems.map((each, at) => [each, names[at]]));
  // All seat labels use one font size, chosen so that the longest label fits.
  const labelSize = draft.cell * Math.min(0.34, ...names.map((name) => 1 / name.length));
  const order = { WALL: 0, TABLE: 1, LABEL: 2, SEAT: 3 };
  const items = [...draft.items].sort((one, other) => order[one.kind] - order[other.kind]);
  return html`
    <svg viewBox="0 0 ${width} ${height}" role="application" class=${draft.picture ? 'on-picture' : nothing}
        aria-label=${say('staff.plan-of', { area: areaName(area) })}
        @pointerdown=${(/** @type {PointerEvent} */ event) => onPointerDown(event, draft)}
        @keydown=${(/** @type {KeyboardEvent} */ event) => onKeyDown(event, draft)}>
      <defs><pattern id="dots" width=${draft.cell} height=${draft.cell} patternUnits="userSpaceOnUse">
        <circle cx="0" cy="0" r=${draft.cell / 20}></circle></pattern></defs>
      ${
        draft.picture
          ? planBackground(draft.picture)
          : svg`<rect class="ground" width=${width} height=${height} fill="url(#dots)"></rect>`
      }
      ${items.map((each) => itemPicture(each, captions.get(each) ?? each.text, labelSize, overlapping.has(each)))}
    </svg>`;
}

/** @param {Item} item @param {string} caption @param {number} labelSize @param {boolean} overlaps */
function itemPicture(item, caption, labelSize, overlaps) {
  const { key: id, kind, width, height, text } = item;
  const gap = draft.cell * 0.07;
  const isChosen = draft.selectedKeys.has(id);
  const context = textContext(Boolean(item.features?.includes('group_room')));
  const name =
    kind === 'SEAT'
      ? say('staff.seat-named', { seat: text || String(item.id ?? ''), context })
      : `${say(
          {
            WALL: /** @type {const} */ ('staff.room'),
            TABLE: /** @type {const} */ ('staff.table'),
            LABEL: /** @type {const} */ ('staff.text'),
          }[kind],
        )} ${text}`;
  // A room's name goes at the top, because seats occupy the middle.
  const [left, top] = kind === 'WALL' ? [draft.cell * 0.2, draft.cell * 0.3] : [width / 2, height / 2];
  const [column, row] = [item.x, item.y].map((each) => Math.round(each / draft.cell) + 1);
  return svg`
    <g class="item ${kind.toLowerCase()} ${overlaps ? 'overlapping' : ''}" data-key=${id}
        role="button" tabindex="0" aria-pressed=${isChosen}
        aria-label=${say('staff.stands-at', { name, column, row })} transform="translate(${item.x} ${item.y})">
      <rect x=${gap} y=${gap} width=${width - 2 * gap} height=${height - 2 * gap} rx=${draft.cell / 6}></rect>
      <text x=${left} y=${top} font-size=${kind === 'SEAT' ? labelSize : draft.cell * 0.36}>${caption}</text>
      ${text && text !== caption ? svg`<title>${text}</title>` : nothing}
      ${
        isChosen && kind !== 'SEAT'
          ? svg`
        <rect class="handle" x=${width - draft.cell / 2} y=${height - draft.cell / 2} width=${draft.cell / 2}
          height=${draft.cell / 2}></rect>`
          : nothing
      }
    </g>`;
}
