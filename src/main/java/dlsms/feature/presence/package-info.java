/**
 * Proof of presence: screens that show codes, gates and door locks.
 *
 * <p>Start with {@link Screens} and {@link Gates}.
 */
package dlsms.feature.presence;
