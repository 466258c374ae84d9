/** Saves an edited plan. */

import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { apiPlanSize, planExtent, rescaled } from '../../shared/ui/plan-picture.js';
import { branchPath } from '../common/desk.js';
import { createSeats } from './new-seats.js';
import { featureChange, updateSeat } from './seat-forms.js';

/** @typedef {import('./draft.js').Item} Item */
/** @typedef {import('./draft.js').PlanDraft} PlanDraft */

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

/** Sends only what has changed. @param {PlanDraft} plan @param {{branch: string, area: string}} place */
export async function savePlan(plan, place) {
  const { items, newDuplicateLabel } = plan;
  if (newDuplicateLabel) {
    throw new Problem(400, { detail: say('plan.label-twice', { label: newDuplicateLabel }) });
  }
  const savedItemsByKey = new Map(plan.saved.map((each) => [each.key, each]));
  const seats = items.filter((each) => each.kind === 'SEAT');
  const removedSeats = plan.saved.filter(({ id }) => id && !seats.some((each) => each.id === id));
  await Promise.all(removedSeats.map((each) => updateSeat(each, { position: {} })));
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
        ...featureChange(newSeats[at].features ?? []),
        people: newSeats[at].people,
        position: positionOf(newSeats[at], plan),
      }))
    : [];
  await saveShapes(items, plan, place);
  plan.markSaved(items, new Map(newSeats.map((each, at) => [each.key, createdSeats[at].id ?? 0])));
}

/** @param {Item[]} items @param {PlanDraft} plan @param {{branch: string, area: string}} place */
async function saveShapes(items, plan, place) {
  const shapes = (/** @type {Item[]} */ from) =>
    from.filter((each) => each.kind !== 'SEAT').map((each) => shapeOf(each, plan));
  if (JSON.stringify(shapes(items)) !== JSON.stringify(shapes(plan.saved))) {
    const body = { plan: { shapes: shapes(items) } };
    await ask(`${branchPath(place.branch)}/areas/${encodeURIComponent(place.area)}`, { verb: 'PATCH', body });
  }
}
