/**
 * Reads the URL fragment, which names a view and, in a link from a message, a place and a period. PagePaths.java writes
 * such links, as in `#seats?branch=Main&area=Hall&from=1800000000&until=1800007200`.
 */

/** Returns the fragment without its parameters, such as `mine/12`. */
export const linkedView = () => location.hash.slice(1).split('?')[0];

/** Returns the id of the stay that the fragment names, or 0. */
export const linkedStayId = () => Number(linkedView().match(/^mine\/(\d+)$/)?.[1] ?? 0);

/** @param {import('./types.js').Reservation} reservation */
export const isOfLinkedStay = (reservation) => (reservation.first_id || reservation.id) === linkedStayId();

/** Returns the place that the fragment names, if any, with its period. */
export function linkedPlace() {
  const parameters = new URLSearchParams(location.hash.split('?')[1]);
  const branch = parameters.get('branch');
  const [from, until] = ['from', 'until'].map((name) =>
    /^\d{10}$/.test(parameters.get(name) ?? '') ? new Date(Number(parameters.get(name)) * 1_000) : undefined,
  );
  return branch ? { branch, area: parameters.get('area') ?? '', from, until } : undefined;
}

/** Removes the place from the address, so that a reload keeps what the user chooses afterwards. */
export function forgetLinkedPlace() {
  history.replaceState(null, '', linkedView() === 'seats' ? '/' : `/#${linkedView()}`);
}
