/** Checks that only a store can change its state. `tsc` reports each line here that it does not refuse. */

import { desk } from './scripts/staff/common/desk.js';
import * as staffFeedback from './scripts/staff/common/feedback.js';
import * as feedback from './scripts/student/state/feedback.js';
import * as mine from './scripts/student/state/mine.js';
import * as place from './scripts/student/state/place.js';
import * as route from './scripts/student/state/route.js';
import * as selection from './scripts/student/state/selection.js';
import * as session from './scripts/student/state/session.js';

// @ts-expect-error
session.user = undefined;
// @ts-expect-error
route.tab = 'mine';
// @ts-expect-error
place.area = '';
// @ts-expect-error
place.rules.minutes_max = 60;
// @ts-expect-error
mine.reservations = [];
// @ts-expect-error
mine.reservations.pop();
// @ts-expect-error
selection.chosen = 1;
// @ts-expect-error
selection.features.add('power');
// @ts-expect-error
selection.isList.desks = true;
// @ts-expect-error
feedback.notice = '';
// @ts-expect-error
staffFeedback.problem = '';
// @ts-expect-error
desk.branch = '';
