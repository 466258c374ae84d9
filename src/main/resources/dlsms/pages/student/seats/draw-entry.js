/** The page for entering the daily draw. It replaces the plan until the day's seats have been drawn. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, isoDate, formatDay, shownDeadline, libraryNow, parseTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { exclusionReason } from '../account/barred.js';
import { act } from '../actions/actions.js';
import { entryCardFor } from '../reservations/draw-entries.js';
import { approvalHint, asksForPeople, peopleForm } from '../reservations/party.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import { drawOf } from '../state/requested-draw.js';
import { rulesAtRequestedStart, openingDay, drawEntryOn } from '../state/requested-period.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import * as session from '../state/session.js';
import { timePicker } from './dock.js';
import { editPreference, seatsMatching, suggestedPreferences } from './draw-preferences.js';
import { preferenceList } from './preference-list.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {import('./draw-preferences.js').Preference} Preference */

const mondayToFriday = [1, 2, 3, 4, 5];

/**
 * The user's unsaved changes.
 * @type {{key?: string, preferences?: Preference[], weekdays?: number[]}}
 */
let draft = {};

/** @param {Date} from @param {Date} drawTime */
function title(from, drawTime) {
  const today = isoDate(libraryNow());
  const entryDeadline = shownDeadline(drawTime);
  const values = { day: formatDay(from), drawDay: formatDay(entryDeadline), time: formatClock(entryDeadline) };
  return isoDate(entryDeadline) !== today
    ? say('daily.title-later', values)
    : isoDate(from) === daysAfter(today, 1)
      ? say('daily.title-tomorrow', values)
      : say('daily.title-today', values);
}

/** @param {typeof draft} changes */
function change(changes) {
  Object.assign(draft, changes);
  show();
}

/** @param {object} body */
const submitEntry = (body) =>
  act(async () => {
    await ask('/v1/drawEntries', { verb: 'POST', body, isPersistent: true });
    feedback.askForEmail(true);
    selection.closeTimePicker();
    editPreference(undefined);
    document.querySelector('.daily')?.scrollTo(0, 0);
    return say('daily.said-entered');
  });

/**
 * @param {Wish} wish
 * @param {import('../../shared/ui/seat-plan.js').Shown[]} area
 * @param {Date} drawTime the time according to the rules, which is shown until the draw has loaded
 */
export function drawPage(wish, area, drawTime) {
  const read = drawOf(wish);
  const draw = read.value;
  const entry = drawEntryOn(openingDay(wish.from));
  const key = [session.user?.id, place.branch, route.visit, entry?.id].join();
  draft = draft.key === key ? draft : { key };
  const preferences =
    draft.preferences
    ?? (entry?.branch === place.branch
      ? entry.preferences
      : suggestedPreferences(area.filter((each) => each.fits).map((each) => each.seat)));
  const weekdays = draft.weekdays ?? entry?.weekdays ?? [];
  const rules = rulesAtRequestedStart();
  const firstChoiceSeats = seatsMatching(preferences[0]);
  const isShared =
    (entry?.people ?? 1) > 1
    || (firstChoiceSeats.length > 0 && firstChoiceSeats.every((seat) => asksForPeople(seat, rules)));
  const initialParty = entry ?? (selection.people ? { people: selection.people, guests: [] } : undefined);
  const button = entry ? say('daily.update') : say('daily.enter');
  const send = (people = {}) =>
    submitEntry({ start_time: wish.from, end_time: wish.until, preferences, weekdays, ...people });
  return html`
    <main class="daily">
      <div class="reads">
        ${
          entry
            ? entryCardFor(wish.from)
            : html`
          <section class="card about"><h2>${title(
            wish.from,
            draw?.draw_time ? parseTime(draw.draw_time) : drawTime,
          )}</h2>
            <p>${say('daily.no-hurry')} ${mine.overview?.draw_losses ? say('daily.priority') : nothing}</p></section>`
        }
        ${preferenceList(preferences, (next) => change({ preferences: next }))}
        <label class="card tick"><input type="checkbox" name="weekdays" .checked=${weekdays.length > 0}
            @change=${() => change({ weekdays: weekdays.length ? [] : mondayToFriday })}>
          <span>${say('daily.weekdays')}
            ${weekdays.length ? html`<small>${say('daily.weekdays-end')}</small>` : nothing}</span></label>
      </div>
      <div class="dock">${timePicker(wish)}<div class="sheet">
        ${approvalHint(rules)}
        ${
          exclusionReason(rules)
            ? html`<p class="barred">${exclusionReason(rules)}</p>`
            : isShared
              ? peopleForm({ seat: undefined, rules, known: initialParty }, button, send)
              : html`<button class="main wide" ?disabled=${!!mine.cachedAt} @click=${() => send()}>${button}</button>`
        }
        <div class="small entries">${
          mine.cachedAt
            ? say('offline.waits')
            : whenLoaded(read, ({ entries, seats }) => sayCount('daily.entries', entries, { seats }))
        }</div>
      </div>${refusalSlot('main')}</div>
    </main>`;
}
