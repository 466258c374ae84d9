/** @typedef {import('dlsms/api').components['schemas']} Schemas */

/**
 * The booking rules of a place. A rule that is not set is absent. The students' page adds what they say about checking
 * in.
 * @typedef {Partial<Schemas['BookingRules']> & {checkIn?: Schemas['CheckInTerms']}} BookingRules
 */

export {};
