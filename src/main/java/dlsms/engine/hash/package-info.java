/**
 * SHA-256 hashing, which pure packages may use too.
 *
 * <p>See {@link Sha256}.
 */
package dlsms.engine.hash;
