/** Finds a branch or an area in a list by a name that somebody has typed. */

import { comparisonKey } from '../base/words.js';

/** @typedef {{id?: string, name?: string, usual_name?: string, names?: Record<string, string>}} Place */

/**
 * Returns the default name of a branch or area, which is used for languages without a translation.
 * @param {Place} [place]
 */
export const defaultName = (place) => place?.usual_name ?? place?.name;

/**
 * Returns the places that have this name now, in any language.
 * @template {Place} P
 * @param {readonly P[]} places
 * @param {string} name
 */
export const placesNamed = (places, name) =>
  places.filter((place) =>
    [defaultName(place), ...Object.values(place.names ?? {})].some(
      (each) => each && comparisonKey(each) === comparisonKey(name),
    ),
  );

/**
 * Returns the place that an address refers to, as the API does: the one with this id, or else the only one with this
 * name. So a link keeps its place if another one takes that place's original name.
 * @template {Place} P
 * @param {readonly P[]} places
 * @param {string | null} text
 * @returns {P | undefined}
 */
export function findPlace(places, text) {
  if (!text) {
    return undefined;
  }
  const named = placesNamed(places, text);
  return (
    places.find((each) => each.id === text)
    ?? places.find((each) => comparisonKey(each.id ?? '') === comparisonKey(text))
    ?? (named.length === 1 ? named[0] : undefined)
  );
}
