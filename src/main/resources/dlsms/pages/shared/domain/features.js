/** The features that a seat can have: the built-in ones, and those that the library has defined. */

import { byName, localName, say } from '../base/words.js';

/** @typedef {import('dlsms/api').components['schemas']['SeatFeature']} OwnFeature */

const builtInFeatures = ['power', 'monitor', 'window', 'quiet', 'accessible', 'standing', 'group_room'];

/** The start of the id of each of the library's own features. */
export const ownPrefix = 'own_';

/**
 * The library's own features, ordered by their names in the reader's language.
 * @type {OwnFeature[]}
 */
export let ownFeatures = [];

/** @param {OwnFeature} feature */
const nameOf = (feature) => localName(feature.names) ?? feature.name;

/** @param {OwnFeature[]} [features] */
export function useOwnFeatures(features = []) {
  ownFeatures = [...features].sort((one, other) => byName(nameOf(one), nameOf(other)));
}

/** @param {(path: string) => Promise<any>} read sends a request */
export async function loadOwnFeatures(read) {
  useOwnFeatures((await read('/v1/seatFeatures')).seat_features);
}

/** @param {string} id */
export const isOwnFeature = (id) => id.startsWith(ownPrefix);

/** Returns the ids of all features that this page knows, the built-in ones first. */
export const allFeatures = () => [...builtInFeatures, ...ownFeatures.map((each) => each.id)];

/**
 * Returns a feature's name in the reader's language, or its id if this page doesn't know it.
 * @param {string} id
 * @param {'feature.' | 'staff.has-' | 'hall-'} textPrefix selects the wording of the built-in features
 * @param {import('../base/words.js').Values} [values]
 */
export function featureText(id, textPrefix, values = {}) {
  if (builtInFeatures.includes(id)) {
    return say(/** @type {import('../base/words.js').Text} */ (textPrefix + id), values);
  }
  const feature = ownFeatures.find((each) => each.id === id);
  return feature ? nameOf(feature) : id;
}

/** Returns a feature's name as students see it. @param {string} id */
export const featureName = (id) => featureText(id, 'feature.');
