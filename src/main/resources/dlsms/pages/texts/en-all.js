import { texts as hall } from './en-hall.js';
import { texts as history } from './en-history-staff.js';
import { texts as names } from './en-names-staff.js';
import { texts as reports } from './en-reports-staff.js';
import { texts as staff } from './en-staff.js';
import { texts as student } from './en.js';

export const texts = { ...student, ...staff, ...hall, ...history, ...names, ...reports };
