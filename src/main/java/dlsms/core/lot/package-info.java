/**
 * Draws places by a public random number, so that anyone can check the result. The package is pure.
 *
 * <p>Start with {@link DrawOrder}, which orders the tickets. {@link Placement} gives them their places.
 */
package dlsms.core.lot;
