/**
 * Lets each real release write data, and tests that the current code opens it. The fixtures are {@link StoredLibrary}
 * and {@link KilledCluster}. They are built on demand and cached, and tests work on copies.
 */
package dlsms.stored;
