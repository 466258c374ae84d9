import { texts as hall } from './de-hall.js';
import { texts as history } from './de-history-staff.js';
import { texts as names } from './de-names-staff.js';
import { texts as reports } from './de-reports-staff.js';
import { texts as staff } from './de-staff.js';
import { texts as student } from './de.js';

export const texts = { ...student, ...staff, ...hall, ...history, ...names, ...reports };
