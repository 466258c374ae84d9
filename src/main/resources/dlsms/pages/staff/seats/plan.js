/** The plan editor, in which staff position an area's seats and draw rooms and tables around them. */

import { html, nothing } from '../../lib/lit-html.js';
import { sayCount, say } from '../../shared/base/words.js';
import { labelCharsMax } from '../../shared/domain/availability.js';
import { cellMin, cellOnPictureMax } from '../../shared/ui/seat-plan.js';
import { field, form, inputValue } from '../common/components.js';
import {
  areaName,
  attempt,
  dismissDialog,
  desk,
  showDialog,
  refreshAreas,
  branchSeats,
  seatName,
  show,
} from '../common/desk.js';
import { PlanDraft } from './draft.js';
import { editAreaPicture } from './picture-form.js';
import { Placement } from './placement.js';
import { planCanvas, seatNameOf } from './plan-canvas.js';
import { savePlan } from './plan-save.js';
import { addSeats } from './seat-forms.js';

/** @typedef {import('./draft.js').Item} Item */

/**
 * The plan drafts by branch and area. Unsaved drafts survive navigation to another page.
 * @type {Map<string, PlanDraft>}
 */
const drafts = new Map();

/**
 * The response from which each draft last took its shapes. A draft that was saved since is newer than that.
 * @type {Map<string, unknown>}
 */
const mergedAreas = new Map();

const zoomFactor = 1.5;
const zoomMax = 8;

let area = '';
let zoom = 1;

/** @type {PlanDraft} */
let draft;

/** @type {Placement} */
let placement;

/** @param {string} id */
export function openPlan(id) {
  const draftKey = JSON.stringify([desk.branch, id]);
  const seats = branchSeats(id);
  const storedArea = desk.areas.find((each) => each.id === id);
  const { plan, picture } = storedArea ?? {};
  const existingDraft = drafts.get(draftKey);
  const hasNewPicture = (existingDraft?.picture?.hash ?? '') !== (picture?.hash ?? '');
  if (existingDraft && (existingDraft.isChanged || !(hasNewPicture || isOutdated(existingDraft, seats)))) {
    draft = Object.assign(existingDraft, { seats });
    if (hasNewPicture) {
      draft.usePicture(picture);
    }
    if (mergedAreas.get(draftKey) !== storedArea) {
      draft.mergeShapes(plan?.shapes ?? []);
    }
  } else {
    draft = new PlanDraft(seats, plan?.shapes ?? [], picture);
    drafts.set(draftKey, draft);
  }
  mergedAreas.set(draftKey, storedArea);
  if (placement?.draft !== draft) {
    placement = new Placement(draft);
    zoom = 1;
  }
  area = id;
}

/**
 * Returns whether somebody else has placed or removed a seat. The seats' stream can lag behind a save, so a seat counts
 * only if it differs both from its previous report and from the saved plan.
 * @param {PlanDraft} plan @param {import('../common/desk.js').Seat[]} seats
 */
function isOutdated(plan, seats) {
  const [before, now] = [plan.seats, seats].map(
    (list) => new Set(list.filter((seat) => seat.position).map(({ id }) => id)),
  );
  const saved = new Set(plan.saved.map(({ id }) => id));
  return [...before, ...now].some((id) => now.has(id) !== before.has(id) && now.has(id) !== saved.has(id));
}

addEventListener('beforeunload', (event) => {
  if ([...drafts.values()].some((each) => each.isChanged)) {
    event.preventDefault();
  }
});

/** @param {() => void} work */
const withRender = (work) => () => {
  work();
  show();
};

const firstLabel = () => draft.selection.find((each) => each.kind === 'SEAT')?.text || 'A1';

const openNumbering = () =>
  showDialog(() =>
    form(
      say('staff.number'),
      html`
  <p>${say('plan.number-how')}</p>
  ${field(say('staff.first-label'), 'label', firstLabel(), { max: labelCharsMax, isNeeded: true, focus: true })}`,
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

function save() {
  const [plan, place] = [draft, { branch: desk.branch, area }]; // staff may open another plan meanwhile
  return attempt(async () => {
    await savePlan(plan, place);
    await refreshAreas();
  }, say('staff.said-plan'));
}

/** @param {import('./draft.js').ShapeKind} kind */
function addShape(kind) {
  placement.isChosen = false;
  draft.addShape(kind, kind === 'LABEL' ? say('staff.new-text') : '');
}

function startPlacing() {
  placement.isChosen = true;
  draft.selectItems([]);
}

/** Zooms around the middle of the visible part. @param {number} wanted */
function setZoom(wanted) {
  const frame = /** @type {HTMLElement} */ (document.querySelector('.canvas'));
  const { scrollLeft, scrollTop, clientWidth, clientHeight } = frame;
  const before = zoom;
  zoom = Math.min(Math.max(wanted, 1), zoomMax);
  show();
  const centred = (/** @type {number} */ offset, /** @type {number} */ size) =>
    ((offset + size / 2) * zoom) / before - size / 2;
  frame.scrollTo(centred(scrollLeft, clientWidth), centred(scrollTop, clientHeight));
}

/** @param {string} selector */
const focus = (selector) => /** @type {SVGElement | null} */ (document.querySelector(selector))?.focus();

/** @param {import('../../shared/base/words.js').Text} text @param {() => void} work @param {boolean} [isDisabled] */
const toolButton = (text, work, isDisabled = false) => html`
  <button ?disabled=${isDisabled} @click=${withRender(work)}>${say(text)}</button>`;

export function planEditor() {
  const overlapping = [...draft.overlapFixes().keys()];
  const title = say('staff.plan-of', { area: areaName(area) });
  return html`
    <div class="title"><a class="button" href="#seats">${say('staff.back')}</a>
      <h1>${title}</h1>
      ${toolButton('staff.undo', () => draft.undo(), !draft.undoStack.length)}
      ${toolButton('staff.redo', () => draft.redo(), !draft.redoStack.length)}
      <button class="edit-picture" @click=${() => editAreaPicture(area)}>${say('picture.title-plan')}</button>
      <button class="main" ?disabled=${!draft.isChanged} @click=${save}>${say('staff.save')}</button></div>
    <div class="editor">
      ${tray()}
      <div class="board">
        ${mainTools()}
        <div class="canvas">${planCanvas(placement, { label: title, zoom, overlapping: new Set(overlapping) })}</div>
        ${draft.selection.length ? selectionTools() : nothing}
        <p class="small">${say(placement.isActive && !draft.selection.length ? 'plan.keys' : 'staff.plan-keys')}</p>
        <div class="overlaps" role="status">${overlapping.length ? overlapWarning(overlapping) : nothing}</div>
      </div>
    </div>`;
}

const mainTools = () => html`
  <div class="tools" role="group" aria-label=${say('staff.tools')}>
    <button aria-pressed=${!placement.isActive}
      @click=${withRender(() => {
        placement.isChosen = false;
      })}>${say('plan.select')}</button>
    <button aria-pressed=${placement.isActive} ?disabled=${!draft.unplacedSeats.length}
      @click=${withRender(startPlacing)}>${say('plan.place')}</button><i></i>
    ${toolButton('staff.add-room', () => addShape('WALL'))}
    ${toolButton('staff.add-table', () => addShape('TABLE'))}
    ${toolButton('staff.add-text', () => addShape('LABEL'))}
    <span class="row zoom">
      <button aria-label=${say('seats.further')} @click=${() => setZoom(zoom / zoomFactor)}>−</button>
      <button @click=${() => setZoom(1)}>${say('plan.fit')}</button>
      <button aria-label=${say('seats.closer')} @click=${() => setZoom(zoom * zoomFactor)}>+</button></span></div>`;

function selectionTools() {
  const { selection } = draft;
  const remove = () => {
    draft.remove();
    focus('.canvas svg');
  };
  return html`
    <div class="tools selection" role="group" aria-label=${say('plan.selection')}>
      ${
        selection.length > 1
          ? [
              toolButton('staff.one-row', () => draft.align('y')),
              toolButton('staff.one-column', () => draft.align('x')),
            ]
          : toolButton('staff.edit-text', editText)
      }
      ${selection.length > 2 ? toolButton('staff.spread', () => draft.spaceEvenly()) : nothing}
      ${toolButton('staff.copy', () => draft.copy())}
      ${selection.some((each) => each.kind === 'SEAT') ? toolButton('staff.number', openNumbering) : nothing}
      ${toolButton('staff.remove', remove)}</div>`;
}

function tray() {
  const { unplacedSeats } = draft;
  const [nextSeat] = placement.queue;
  return html`
    <section class="card tray" aria-labelledby="tray-title">
      <h2 id="tray-title" aria-live="polite">
        ${nextSeat ? sayCount('plan.to-place', unplacedSeats.length) : say('plan.all-placed')}</h2>
      ${
        nextSeat
          ? html`
        <p class="small">${say(placement.isActive ? 'plan.place-how' : 'plan.choose-how', { seat: seatName(nextSeat) })}
          ${say('plan.listed-below')}</p>
        <div class="unplaced" role="radiogroup" aria-labelledby="tray-title">
          ${unplacedSeats.map((seat) => trayItem(seat, seat === nextSeat))}</div>`
          : nothing
      }
      <button @click=${() => addSeats(area)}>${say('staff.add-seats')}</button>
      <label class="field">${say('plan.seat-size')}
        <input type="range" min=${cellMin} max=${cellOnPictureMax} step="10" .value=${String(draft.cell)}
          ?disabled=${desk.isBusy} @input=${onSeatSizeInput}></label>
    </section>`;
}

/** @param {Event} event */
function onSeatSizeInput(event) {
  draft.setSeatSize(Number(inputValue(event)));
  show();
}

/** @param {import('../common/desk.js').Seat} seat @param {boolean} isNext */
function trayItem(seat, isNext) {
  const choose = withRender(() => {
    placement.chosenSeatId = seat.id;
    startPlacing();
  });
  return html`
    <label><input type="radio" name="next-seat" .checked=${isNext} @click=${choose}>
      <span>${seatName(seat)}</span></label>`;
}

/** @param {Item[]} overlappingItems */
const overlapWarning = (overlappingItems) => html`
  <div class="warning row"><span class="grow">
    ${sayCount('staff.overlap', overlappingItems.length, { seat: seatNameOf(overlappingItems[0]) })}</span>
    ${toolButton('staff.move-apart', () => {
      draft.moveApart();
      focus(`[data-key=${overlappingItems[0].key}]`);
    })}</div>`;
