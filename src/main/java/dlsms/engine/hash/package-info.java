/**
 * SHA-256 hashing. It has no side effects, so even packages that must be deterministic may use it.
 *
 * <p>See {@link Sha256}.
 */
package dlsms.engine.hash;
