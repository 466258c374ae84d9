/**
 * Signs browsers in and out through OpenID Connect, CAS or an authenticating proxy.
 *
 * <p>Start with {@link SignInRoutes}, which adds the routes. {@link BrowserSignIn} creates the session.
 */
package dlsms.http.signin;
