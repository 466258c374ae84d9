/** The types that the student pages share. */

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Schemas['Seat']} Seat */
/** @typedef {Schemas['Reservation']} Reservation */
/** @typedef {Schemas['WaitlistEntry']} WaitlistEntry */
/** @typedef {Schemas['Notice']} Notice */
/** @typedef {Schemas['Area'] & {plan?: import('../../shared/ui/seat-plan.js').Plan}} Area */
/** @typedef {Schemas['Overview']} Overview */
/** @typedef {{seat_id?: number, start_time: Date, end_time: Date}} Wanted */
/** @typedef {{people: number, guests: string[], room_answer?: string}} People the host counts as one of the people */
/** @typedef {'seats' | 'mine' | 'scan' | 'me' | 'here' | 'loans'} Tab */

export {};
