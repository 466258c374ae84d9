/**
 * Ids, time slots, levels and other small values. The package is pure.
 *
 * <p>Start with {@link Slot}. {@link Level} and {@link Behaviour} keep releases compatible.
 */
package dlsms.core.model.value;
