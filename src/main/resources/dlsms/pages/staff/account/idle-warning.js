/** Warns staff before the idle timeout ends their session, and notices when it has. */

import { html, nothing } from '../../lib/lit-html.js';
import { checkSession, idleMillis, idleMinutes } from '../../shared/api/session.js';
import { say } from '../../shared/base/words.js';
import { desk, refreshInBackground, show } from '../common/desk.js';

/** One minute, plus the 30 seconds by which the server's last renewal can precede the last activity. */
const warningMillis = 90_000;

const checkMillis = 2_000;

const millisLeft = () => (desk.user && idleMinutes() ? idleMinutes() * 60_000 - idleMillis() : Infinity);

let isShown = false;

function check() {
  if (millisLeft() < 0) {
    refreshInBackground(checkSession); // its refusal ends the session
  }
  if (isShown !== millisLeft() < warningMillis) {
    isShown = !isShown;
    show();
  }
}

setInterval(check, checkMillis);

/** Renders the warning. Any click or key press renews the session. */
export const idleWarning = () =>
  isShown ? html`<p class="warning idle-warning" role="alert">${say('staff.idle-warning')}</p>` : nothing;
