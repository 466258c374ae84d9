/** Saves an edited plan. */

import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { planExtent, rescaled } from '../../shared/ui/plan-picture.js';
import { branchPath } from '../common/desk.js';
import { guardedSave } from '../common/guarded-save.js';
import { createSeats } from './new-seats.js';
import { featureChange, updateSeat } from './seat-forms.js';

/** @typedef {import('./draft.js').Item} Item */
/** @typedef {import('./draft.js').PlanDraft} PlanDraft */

/** Returns a seat's centre in API units. @param {Item} item @param {PlanDraft} plan */
function positionOf(item, plan) {
  const { x, y, width, height } = rescaled(item, planExtent(), plan.extent);
  return { x: Math.max(1, Math.round(x + width / 2)), y: Math.max(1, Math.round(y + height / 2)) };
}

/** Sends only what has changed. @param {PlanDraft} plan @param {{branch: string, area: string}} place */
export async function savePlan(plan, place) {
  const { newDuplicateLabel } = plan;
  if (newDuplicateLabel) {
    throw new Problem(400, { detail: say('plan.label-twice', { label: newDuplicateLabel }) });
  }
  await refuseSeatConflicts(plan, place);
  const items = await saveShapes(plan, place); // first, so that nothing is saved if a colleague has drawn too
  await Promise.all(
    [...seatEdits(plan, items)].map(async ([id, edit]) => {
      await updateSeat({ id }, edit);
      plan.noteSeatSaved(id, edit);
    }),
  );
  const seats = items.filter((each) => each.kind === 'SEAT');
  const newSeats = seats.filter((each) => !each.id);
  const labels = newSeats.map((each) => each.text);
  const createdSeats = newSeats.length
    ? await createSeats(place, labels, (at) => ({
        ...featureChange(newSeats[at].features ?? []),
        people: newSeats[at].people,
        position: positionOf(newSeats[at], plan),
      }))
    : [];
  newSeats.forEach((each, at) =>
    plan.noteSeatSaved(createdSeats[at].id, { label: each.text, position: positionOf(each, plan) }),
  );
  plan.markSaved(items, new Map(newSeats.map((each, at) => [each.key, createdSeats[at].id ?? 0])));
}

/**
 * Returns the changes to the seats that exist, by id.
 * @param {PlanDraft} plan @param {Item[]} items
 */
function seatEdits(plan, items) {
  /** @type {Map<number | undefined, import('./draft.js').SeatEdit>} */
  const edits = new Map();
  const savedItemsByKey = new Map(plan.saved.map((each) => [each.key, each]));
  const seats = items.filter((each) => each.id);
  for (const removed of plan.saved.filter(({ id }) => id && !seats.some((each) => each.id === id))) {
    edits.set(removed.id, { position: {} });
  }
  for (const each of seats) {
    const savedItem = savedItemsByKey.get(each.key);
    const savedLabel = savedItem?.text ?? plan.seats.find(({ id }) => id === each.id)?.label;
    const edit = {
      ...(each.text === savedLabel ? {} : { label: each.text }),
      ...(savedItem?.x === each.x && savedItem.y === each.y ? {} : { position: positionOf(each, plan) }),
    };
    if (Object.keys(edit).length) {
      edits.set(each.id, edit);
    }
  }
  return edits;
}

/** @param {PlanDraft} plan @param {{branch: string, area: string}} place */
async function refuseSeatConflicts(plan, place) {
  const edits = seatEdits(plan, plan.items);
  if (!edits.size) {
    return;
  }
  const { seats } = await ask(`${branchPath(place.branch)}/seats?area=${encodeURIComponent(place.area)}`);
  const names = plan.takeSeatConflicts(edits, seats).map((seat) => seat.label || seat.id);
  if (names.length) {
    throw new Problem(400, { detail: say('plan.colleague-moved', { seats: names.join(', ') }) });
  }
}

/**
 * Saves the shapes if they have changed, and returns the version of the items that they belong to.
 * @param {PlanDraft} plan @param {{branch: string, area: string}} place
 * @returns {Promise<Item[]>}
 */
async function saveShapes(plan, place) {
  if (JSON.stringify(plan.shapesOf(plan.items)) === JSON.stringify(plan.shapesOf(plan.saved))) {
    return plan.items;
  }
  const path = `${branchPath(place.branch)}/areas`;
  const reload = async () => {
    /** @type {{areas: import('../common/desk.js').Schemas['Area'][]}} */
    const { areas } = await ask(path);
    const area = areas.find((each) => each.id === place.area);
    const hasChanged = area && plan.mergeShapes(area.plan?.shapes ?? []);
    return { revision: area?.revision, conflict: hasChanged ? say('plan.colleague-changed') : '' };
  };
  return guardedSave(reload, async (precondition) => {
    const { items } = plan;
    const body = { plan: { shapes: plan.shapesOf(items) }, ...precondition };
    await ask(`${path}/${encodeURIComponent(place.area)}`, { verb: 'PATCH', body });
    return items;
  });
}
