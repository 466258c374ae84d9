/**
 * Copies committed data to PostgreSQL, and rebuilds, verifies and searches that copy.
 *
 * <p>Start with {@link Projection}. {@link RecordTable} maps each kind of record to its table.
 */
package dlsms.integration.projection;
