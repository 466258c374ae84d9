/** Remembers the user's most recent seat in this browser. */

const lastSeatKey = 'dlsms.last-seat';

/** Returns the id of the user's most recent seat. Users tend to return to the same seat. */
export const lastSeat = () => Number(localStorage.getItem(lastSeatKey));

/** @param {number | undefined} seat */
export const rememberSeat = (seat) => localStorage.setItem(lastSeatKey, String(seat ?? 0));
