import { texts as hall } from './zh-hall.js';
import { texts as history } from './zh-history-staff.js';
import { texts as names } from './zh-names-staff.js';
import { texts as reports } from './zh-reports-staff.js';
import { texts as staff } from './zh-staff.js';
import { texts as student } from './zh.js';

export const texts = { ...student, ...staff, ...hall, ...history, ...names, ...reports };
