/** Entry point for public displays: a screen that shows free seats, or a check-in kiosk. */

import { say } from '../shared/base/words.js';

const root = /** @type {HTMLElement} */ (document.getElementById('hall'));
const urlParameters = new URLSearchParams(location.search);

if (urlParameters.has('kiosk')) {
  document.title = say('kiosk-title');
  const { Kiosk } = await import('./kiosk.js');
  await new Kiosk(root, urlParameters.get('branch') ?? '').begin();
} else {
  document.title = say('hall-title');
  const { Screen } = await import('./screen.js');
  await new Screen(root, urlParameters).begin();
}
