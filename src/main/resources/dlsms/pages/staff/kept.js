/** Lists of names that this browser remembers, such as the areas that are folded. */

/** The oldest names of a longer list are forgotten. */
const namesMax = 500;

/** @param {string} list @returns {string[]} */
export const kept = (list) => localStorage.getItem(`dlsms.${list}`)?.split('\n').filter(Boolean) ?? [];

/** Adds a name to a list, or removes it. @param {string} list @param {string} name @param {boolean} isIn */
export function keep(list, name, isIn) {
  const others = kept(list).filter((each) => each !== name);
  localStorage.setItem(`dlsms.${list}`, (isIn ? [...others, name] : others).slice(-namesMax).join('\n'));
}
