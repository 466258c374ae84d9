/** Gives new branches and areas their ids. A renamed place keeps its id, so its original name isn't a free one. */

import { ask } from '../../shared/api/api.js';
import { findPlace, placesNamed } from '../../shared/domain/places.js';
import { branchPath } from '../common/desk.js';

/** @typedef {import('../../shared/domain/places.js').Place} Place */

/** Leaves room for a number in an id of at most 100 characters. */
const idStemCharsMax = 90;

/**
 * Returns the id of the place with this name, or a free id for a new place. A name that several places share is left
 * to the server.
 * @param {readonly Place[]} places
 * @param {string} name
 */
export function idForName(places, name) {
  const named = placesNamed(places, name);
  if (named.length) {
    return (named.length === 1 && named[0].id) || name;
  }
  let id = name;
  for (let number = 2; findPlace(places, id); number += 1) {
    id = `${[...name].slice(0, idStemCharsMax).join('').trim()} (${number})`;
  }
  return id;
}

/** Names a branch that has just got its first seats. @param {string} id @param {string} name */
export const nameBranch = (id, name) => nameListedPlace('/v1/branches', id, name);

/** Names an area that has just got seats. @param {string} branch @param {string} id @param {string} name */
export const nameArea = (branch, id, name) => nameListedPlace(`${branchPath(branch)}/areas`, id, name);

/** @param {string} listPath @param {string} id @param {string} name */
async function nameListedPlace(listPath, id, name) {
  const { branches, areas } = await ask(listPath);
  if (!placesNamed(branches ?? areas, name).length) {
    await ask(`${listPath}/${encodeURIComponent(id)}`, { verb: 'PATCH', body: { name } });
  }
}
