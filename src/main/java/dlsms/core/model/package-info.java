/**
 * The library's model: its records (seats, accounts, reservations, loans), events, outcomes and refusals. The package
 * is pure.
 *
 * <p>Start with {@link StateRecord}, which lists the records. A command has an {@link Outcome} and causes
 * {@link LibraryEvent}s.
 */
package dlsms.core.model;
