/** Lists of names in local storage, such as the collapsed areas. */

/** The maximum length of a list. The oldest names are dropped first. */
const namesMax = 500;

/** @param {string} list @returns {string[]} */
export const storedList = (list) => localStorage.getItem(`dlsms.${list}`)?.split('\n').filter(Boolean) ?? [];

/**
 * Adds a name to a list, or removes it.
 * @param {string} list
 * @param {string} name
 * @param {boolean} shouldInclude
 */
export function setInStoredList(list, name, shouldInclude) {
  const others = storedList(list).filter((each) => each !== name);
  localStorage.setItem(`dlsms.${list}`, (shouldInclude ? [...others, name] : others).slice(-namesMax).join('\n'));
}
