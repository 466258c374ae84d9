/** The form that shows the free times of a branch's rooms without sign-in. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { checkbox, form } from '../common/components.js';
import { attempt, branchPath, desk, dismissDialog, refreshBranches, show, showDialog } from '../common/desk.js';

export const editRoomTimes = () =>
  attempt(async () => {
    await refreshBranches();
    let isOn = Boolean(desk.branches.find((each) => each.id === desk.branch)?.public_room_times);
    const toggle = () => {
      isOn = !isOn;
      show();
    };
    showDialog(() =>
      form(
        say('screens.room-times'),
        html`<p>${say('screens.room-times-how')}</p>
      ${checkbox(say('screens.room-times-on'), 'public_room_times', isOn, toggle)}
      ${isOn ? addresses() : nothing}`,
        {
          text: say('staff.save'),
          said: say('ends.saved'),
          send: async () => {
            await ask(branchPath(desk.branch), { verb: 'PATCH', body: { public_room_times: isOn } });
            await refreshBranches();
            dismissDialog();
          },
        },
      ),
    );
  });

function addresses() {
  const address = `${location.origin}/rooms?branch=${encodeURIComponent(desk.branch)}`;
  const frame = Object.assign(document.createElement('iframe'), {
    src: address,
    title: say('screens.room-times'),
    width: '100%',
    height: '600',
  });
  return html`${copyableText(address)}<p>${say('screens.room-times-embed')}</p>${copyableText(frame.outerHTML)}`;
}
