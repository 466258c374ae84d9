/**
 * Decides who is at fault, and counts their no-shows.
 *
 * <p>Start with the table {@link Excuse}.
 */
package dlsms.core.rules.penalties;
