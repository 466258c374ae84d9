/**
 * SHA-256, for pure and other packages alike.
 *
 * <p>See {@link Sha256}.
 */
package dlsms.engine.hash;
