package dlsms.integration.auth;

import dlsms.integration.auth.OidcAuthenticator.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/**
 * A client for the university's CAS server (CAS protocol 3). Blocking calls run on separate threads. Thread-safe.
 *
 * <p>Apereo's client would replace 100 lines with 9 MB, including a conflicting Bouncy Castle.
 */
public final class CasServer implements SignInCheck {

    /** The path on this site that redirects browsers to the CAS server, and to which they return. */
    public static final String SIGN_IN_PATH = "/sign-in/cas";

    /** The path prefix of the URLs to which the CAS server sends sign-out requests. */
    public static final String SESSION_PATH_PREFIX = SIGN_IN_PATH + "/";

    /** The default mapping from CAS attributes to account fields. */
    public static final String DEFAULT_ATTRIBUTES = "student_id=" + CasResponse.USER + ",name=displayName";

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    private final BlockingCallRunner callRunner = new BlockingCallRunner();
    private final URI serverUrl;
    private final URI siteUrl;
    private final ClaimMapping claimMapping;
    private final Optional<SSLSocketFactory> socketFactory;

    /**
     * @param serverUrl the base URL of the CAS server
     * @param siteUrl the configured URL of this site, against which tickets are validated. It must not be taken from a
     *     request, or another site could pass its own URL and sign in here with tickets that were issued for that site
     * @param socketFactory a socket factory that trusts the server's certificate, or empty for Java's default trust
     *     store
     */
    public CasServer(URI serverUrl, URI siteUrl, ClaimMapping claimMapping, Optional<SSLSocketFactory> socketFactory) {
        this.serverUrl = serverUrl;
        this.siteUrl = siteUrl;
        this.claimMapping = claimMapping;
        this.socketFactory = socketFactory;
    }

    /**
     * Returns the URL of the CAS sign-in page.
     *
     * @param state identifies the sign-in attempt and is passed back when the browser returns
     * @param forcePassword whether users who already have a CAS session must enter their password again
     */
    public URI loginUrl(String state, boolean forcePassword) {
        return endpointUrl("/login", state, forcePassword);
    }

    /**
     * Returns the URL that registers a DL-SMS session with the CAS server for single sign-out. At this URL, the server
     * issues a ticket without prompting the user. The browser then returns to {@code page}.
     */
    public URI sessionUrl(String name, String page) {
        String service = siteUrl + SESSION_PATH_PREFIX + name + "?to=" + urlEncode(page);
        return URI.create(serverUrl + "/login?gateway=true&service=" + urlEncode(service));
    }

    /** Returns the URL of the CAS sign-out page, which may then redirect to the given page of this site. */
    public URI logoutUrl(String page) {
        return URI.create(serverUrl + "/logout?service=" + urlEncode(siteUrl + page));
    }

    /**
     * Validates a ticket and returns its owner. The server accepts a ticket only once, and only for the sign-in attempt
     * for which it was issued. The future fails with {@link Refused}.
     */
    public CompletableFuture<Person> validateTicket(String state, boolean forcePassword, String ticket) {
        URI validationUrl =
                URI.create(endpointUrl("/p3/serviceValidate", state, forcePassword) + "&ticket=" + urlEncode(ticket));
        return callRunner.run(() -> claimMapping.toPersonWithOptionalIdentity(
                Optional.of(serverUrl.toString()), CasResponse.parseAttributes(fetch(validationUrl))));
    }

    private byte[] fetch(URI validationUrl) throws Refused {
        try {
            var connection = (HttpURLConnection) validationUrl.toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            if (connection instanceof HttpsURLConnection secure) {
                socketFactory.ifPresent(secure::setSSLSocketFactory);
            }
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new Refused("--cas answers with status " + connection.getResponseCode());
            }
            try (InputStream body = connection.getInputStream()) {
                return body.readNBytes(RESPONSE_BYTES_MAX);
            }
        } catch (SSLException e) {
            throw new Refused("the certificate of --cas is not trusted, see --cas-ca: " + e.getMessage());
        } catch (IOException e) {
            throw new Refused("--cas does not answer: " + e);
        }
    }

    @Override
    public String description() {
        return "CAS at " + serverUrl;
    }

    /** Tests the server by validating a made-up ticket. */
    @Override
    public Findings run() {
        var findings = new Findings();
        try {
            CasResponse.parseAttributes(
                    fetch(URI.create(endpointUrl("/p3/serviceValidate", "test", false) + "&ticket=ST-0-test")));
            findings.problems().add("the server confirms a ticket that it has not issued");
        } catch (Refused e) {
            if (e.getMessage().contains("INVALID_TICKET")) {
                findings.notes().add("the server answers. It must allow " + siteUrl + " as a service, with attributes");
            } else {
                findings.problems().add(e.getMessage());
            }
        }
        return findings;
    }

    private URI endpointUrl(String path, String state, boolean forcePassword) {
        String service = siteUrl + SIGN_IN_PATH + "?state=" + urlEncode(state);
        return URI.create(serverUrl + path + "?service=" + urlEncode(service) + (forcePassword ? "&renew=true" : ""));
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
