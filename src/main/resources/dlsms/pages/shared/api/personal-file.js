/** Fetches the personal data that the library stores about a user, and saves it as a file. */

import { saveFile } from '../base/save-file.js';
import { isoDate, parseTime } from '../base/times.js';
import { askLong } from './long-read.js';

/** @typedef {import('dlsms/api').components['schemas']['PersonalData']} PersonalData */

/** @param {number | 'me'} user @returns {Promise<PersonalData>} */
export const fetchPersonalData = (user) => askLong(`/v1/users/${user}/personalData`);

/** @param {PersonalData} data */
export function savePersonalData(data) {
  saveFile(
    `library-data-${data.account.student_id}-${isoDate(parseTime(data.create_time))}.json`,
    new Blob([`${JSON.stringify(data, null, 2)}\n`], { type: 'application/json' }),
  );
}
