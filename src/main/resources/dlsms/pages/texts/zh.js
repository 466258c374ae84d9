import { texts as booking } from './zh-booking.js';
import { texts as refusals } from './zh-refusals.js';
import { texts as student } from './zh-student.js';

export const texts = { ...student, ...booking, ...refusals };
