/**
 * Authentication: tokens, passwords, signed codes and links, and the university's sign-in services.
 *
 * <p>Start with {@link Tokens}. {@link OidcAuthenticator} is the OpenID Connect client.
 */
package dlsms.integration.auth;
