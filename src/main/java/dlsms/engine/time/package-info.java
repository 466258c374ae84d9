/**
 * Finds the time on which a majority of the nodes' clocks agree. The package is pure.
 *
 * <p>Start with {@link ClockAgreement}.
 */
package dlsms.engine.time;
