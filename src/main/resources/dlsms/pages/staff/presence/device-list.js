/** The list of all devices that have a key, with the time at which each was last seen. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { byName, say } from '../../shared/base/words.js';
import { form } from '../common/components.js';
import { anyPlaceName, dismissDialog, showDialog } from '../common/desk.js';
import { reloadPageData } from '../common/view-state.js';
import { dayAndTime } from '../reservations/reservation.js';

/** @typedef {import('../common/desk.js').Schemas['Device']} Device */

/** @type {Record<string, import('../../shared/base/words.js').Text>} */
const kindTexts = {
  DISPLAY: 'screens.display',
  SCREEN: 'staff.device-screen',
  GATE: 'staff.device-gate',
  DOOR: 'screens.kind-door',
  CALENDAR: 'screens.kind-calendar',
  CALENDAR_WITH_NAMES: 'screens.kind-calendar',
};

/** @returns {Promise<Device[]>} */
export async function loadDevices() {
  try {
    return (await ask('/v1/devices')).devices;
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      return []; // a node of 1.2 has answered, during an upgrade
    }
    throw error;
  }
}

/** @param {Device[]} devices */
export const deviceListCard = (devices) => html`
  <section class="card device-list"><h2>${say('screens.devices')}</h2>
    <ul class="seats-of">${[...devices].sort((one, other) => byName(one.name ?? '', other.name ?? '')).map(item)}</ul>
  </section>`;

/** @param {Device} device */
function item(device) {
  const { name = '', kind = '', branch, area, seen_time: seenTime } = device;
  const details = [
    kindTexts[kind] ? say(kindTexts[kind]) : kind,
    area && anyPlaceName({ branch, area }),
    branch && anyPlaceName({ branch }),
  ];
  return html`<li data-device=${device.user_id ?? 0}>
    <span class="grow"><b><bdi>${name}</bdi></b> ${details.filter(Boolean).join(' · ')}<br>
      <small>${seenTime ? say('screens.seen', { time: dayAndTime(seenTime) }) : say('screens.unseen')}</small></span>
    <button aria-label="${say('staff.revoke-keys')}: ${name}" @click=${() => confirmRevoking(device)}>
      ${say('staff.revoke-keys')}</button></li>`;
}

/** @param {Device} device */
function confirmRevoking({ user_id: id, name = '', kind, seen_time: seenTime, last_screen: isLastScreen }) {
  const mayBeLastScreen = kind === 'SCREEN' && !seenTime;
  showDialog(() =>
    form(
      say('staff.revoke-keys'),
      html`
    <p>${say('staff.revoke-keys-what', { name })}</p>
    ${isLastScreen ? html`<p class="warning">${say('screens.last-screen')}</p>` : nothing}
    ${mayBeLastScreen ? html`<p class="warning">${say('screens.maybe-last-screen')}</p>` : nothing}`,
      {
        text: say('staff.revoke-keys'),
        said: say('staff.said-revoked', { name }),
        send: async () => {
          await ask(`/v1/users/${id}:signOut`, { verb: 'POST', body: {} });
          dismissDialog();
          reloadPageData();
        },
      },
    ),
  );
}
