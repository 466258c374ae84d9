/** Creates multiple seats atomically. Ids are assigned in label order. */

import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { defaultName, placesNamed } from '../../shared/domain/places.js';
import { toImportRequest } from '../common/csv.js';
import { branchPath } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../../shared/domain/places.js').Place} Place */

/**
 * @param {{branch: string, area: string}} place the ids, or the names of a new branch or area
 * @param {string[]} labels
 * @param {(at: number) => object} details returns further fields for each seat, as in UpdateSeat
 * @returns {Promise<Seat[]>} in the order of the labels
 */
export async function createSeats(place, labels, details) {
  const cells = await placeCells(place);
  const rows = [['branch', 'area', 'label'], ...labels.map((label) => [...cells, label])];
  const table = toImportRequest(rows);
  const dryRunReport = await ask('/v1/seats:import', { verb: 'POST', body: { ...table, validate_only: true } });
  if (dryRunReport.problem_count) {
    throw new Problem(400, { detail: dryRunReport.problems[0].text });
  }
  if (dryRunReport.added !== labels.length) {
    throw new Problem(400, { detail: say('staff.label-taken') });
  }
  await ask('/v1/seats:import', { verb: 'POST', body: table });
  const { seats } = await ask(`${branchPath(place.branch)}/seats?area=${encodeURIComponent(place.area)}`);
  const seatsByLabel = new Map(seats.map((/** @type {Seat} */ seat) => [seat.label, seat]));
  const createdSeats = labels.map((label) => seatsByLabel.get(label));
  await Promise.all(
    createdSeats.map((seat, at) => {
      const body = details(at);
      return Object.keys(body).length ? ask(`/v1/seats/${seat.id}`, { verb: 'PATCH', body }) : undefined;
    }),
  );
  return createdSeats;
}

/**
 * Returns the cells that name a branch and an area in an import.
 * @param {{branch: string, area: string}} place
 */
async function placeCells({ branch, area }) {
  /** @type {{branches: Place[]}} */
  const { branches } = await ask('/v1/branches');
  const { areas = [] } = branches.some((each) => each.id === branch) ? await ask(`${branchPath(branch)}/areas`) : {};
  return [cellFor(branches, branch), cellFor(areas, area)];
}

/**
 * An import prefers names to ids, so an id that is another place's name needs the form "Name (id)".
 * @param {Place[]} places
 * @param {string} id
 */
function cellFor(places, id) {
  const place = places.find((each) => each.id === id);
  return place && placesNamed(places, id).some((each) => each !== place) ? `${defaultName(place)} (${id})` : id;
}
