/** Entry point for public displays: a screen that shows free seats, or a check-in kiosk. */

import { say } from '../words.js';

const root = /** @type {HTMLElement} */ (document.getElementById('hall'));
const wanted = new URLSearchParams(location.search);

if (wanted.has('kiosk')) {
  document.title = say('kiosk-title');
  const { Kiosk } = await import('./kiosk.js');
  await new Kiosk(root, wanted.get('branch') ?? '').begin();
} else {
  document.title = say('hall-title');
  const { Screen } = await import('./screen.js');
  await new Screen(root, wanted).begin();
}
