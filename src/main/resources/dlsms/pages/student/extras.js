/** The views that `state/on-demand.js` loads. `src/main/bundle` gives them their own script and style sheet. */

export { subscription } from './account/subscription.js';
export { lentDesk } from './loans/lent-desk.js';
export { loansPage } from './loans/loans.js';
export { emailPrompt, emailSettings } from './messages/email-address.js';
export { scanTab as scanPage } from './presence/scan.js';
export { myDataView } from './privacy/my-data.js';
export { calendar } from './seats/calendar.js';
export { drawPage } from './seats/draw-entry.js';
export { seriesSheet } from './seats/series.js';
export { nearestSeat, otherChoices } from './seats/suggestions.js';

const pageStyles = /** @type {HTMLLinkElement} */ (document.querySelector('link[rel=stylesheet]'));

await new Promise((onload, onerror) => {
  const href = new URL('extras.css', pageStyles.href).pathname;
  pageStyles.after(Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload, onerror }));
});
