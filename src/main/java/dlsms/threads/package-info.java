/**
 * Creates all platform threads.
 *
 * <p>{@link Threads} explains which work needs one.
 */
package dlsms.threads;
