import { texts as booking } from './en-booking.js';
import { texts as refusals } from './en-refusals.js';
import { texts as student } from './en-student.js';

export const texts = { ...student, ...booking, ...refusals };
