/** Changes the stores when a user signs in or out. */

import { markSignedIn, markSignedOut } from '../../shared/api/session.js';
import { rememberLanguage } from '../../shared/ui/library.js';
import * as feedback from './feedback.js';
import { rememberSeat } from './last-seat.js';
import * as mine from './mine.js';
import { clearOfflineData } from './offline.js';
import * as place from './place.js';
import * as selection from './selection.js';
import * as session from './session.js';

/** @param {import('./types.js').Schemas['User']} user */
export function startSession(user) {
  session.setUser(user);
  markSignedIn();
  rememberLanguage(user);
}

export function clearSession() {
  session.setUser(undefined);
  place.watch(undefined);
  mine.clear();
  selection.clear();
  feedback.clear();
  markSignedOut();
  clearOfflineData();
  rememberSeat(undefined);
}
