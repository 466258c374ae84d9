/**
 * The address that leads from the public free times, through sign-in, to a room and its free period on
 * the students' page.
 */

/**
 * Starts with a dot, because accessibility checkers take a link to "/#..." for a skip link within the current page.
 * It keeps the language that an embedding website has set.
 * @param {number} seat @param {number} fromMillis @param {number} untilMillis
 */
export function roomLink(seat, fromMillis, untilMillis) {
  const lang = new URLSearchParams(location.search).get('lang');
  const query = lang ? `?${new URLSearchParams({ lang })}` : '';
  return `./${query}#room/${seat}/${fromMillis / 1_000}/${untilMillis / 1_000}`;
}

/** Returns the room and time in the current address, if it has any. */
export function linkedRoom() {
  const [, seat, from, until] = (location.hash.match(/^#room\/(\d{1,9})\/(\d{10})\/(\d{10})$/) ?? []).map(Number);
  const isoText = (/** @type {number} */ seconds) => new Date(seconds * 1_000).toISOString();
  return from < until ? { seat_id: seat, start_time: isoText(from), end_time: isoText(until) } : undefined;
}
