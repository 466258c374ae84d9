/**
 * Stores the log, the state and the events in RocksDB.
 *
 * <p>Start with {@link RocksDatabase}. {@link RocksLogStore} stores the log, {@link LibraryStore} the state, and
 * {@link RocksSnapshots} copies it to other nodes.
 */
package dlsms.core.storage;
