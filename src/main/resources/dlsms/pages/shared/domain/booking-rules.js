/**
 * The booking rules of a place. A rule that is not set is absent.
 * @typedef {Partial<import('dlsms/api').components['schemas']['BookingRules']>} BookingRules
 */

export {};
