import { texts as booking } from './de-booking.js';
import { texts as refusals } from './de-refusals.js';
import { texts as student } from './de-student.js';

export const texts = { ...student, ...booking, ...refusals };
