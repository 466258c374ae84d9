package dlsms.integration.auth;

import dlsms.integration.auth.UniversityAccounts.Refused;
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

/** A client for the university's CAS server (CAS protocol 3). Blocking calls run on separate threads. Thread-safe. */
public final class CasServer implements SignInCheck {

    /** The path on this site that redirects browsers to the CAS server, and to which they return. */
    public static final String PAGE = "/sign-in/cas";

    /** The path prefix of the URLs to which the CAS server sends sign-out requests. */
    public static final String SESSIONS = PAGE + "/";

    /** The default mapping from CAS attributes to account fields. */
    public static final String USUAL_ATTRIBUTES = "student_id=" + CasAnswer.USER + ",name=displayName";

    private static final int ANSWER_MILLIS_MAX = 5_000;
    private static final int ANSWER_BYTES_MAX = 1 << 20;

    private final ServiceCalls calls = new ServiceCalls();
    private final URI address;
    private final URI site;
    private final UniversityClaims claims;
    private final Optional<SSLSocketFactory> connections;

    /**
     * @param address the base URL of the CAS server
     * @param site the URL of this site. It must not be taken from a request: a ticket is valid for one site, and
     *     another site could replay the tickets that it receives
     * @param connections a socket factory that trusts the server's certificate, or empty for Java's default trust store
     */
    public CasServer(URI address, URI site, UniversityClaims claims, Optional<SSLSocketFactory> connections) {
        this.address = address;
        this.site = site;
        this.claims = claims;
        this.connections = connections;
    }

    /**
     * Returns the URL of the CAS sign-in page.
     *
     * @param state identifies the sign-in attempt and is passed back when the browser returns
     * @param asksAgain whether users who already have a CAS session must enter their password again
     */
    public URI login(String state, boolean asksAgain) {
        return at("/login", state, asksAgain);
    }

    /**
     * Returns the CAS URL that issues a ticket for the named session without prompting, and then redirects to the page.
     */
    public URI session(String name, String page) {
        String service = site + SESSIONS + name + "?to=" + encoded(page);
        return URI.create(address + "/login?gateway=true&service=" + encoded(service));
    }

    /** Returns the URL of the CAS sign-out page, which may then redirect to the given page of this site. */
    public URI logout(String page) {
        return URI.create(address + "/logout?service=" + encoded(site + page));
    }

    /**
     * Validates a ticket and returns its owner. The server accepts a ticket only once, and only for the sign-in attempt
     * for which it was issued. The future fails with {@link Refused}.
     */
    public CompletableFuture<Person> person(String state, boolean asksAgain, String ticket) {
        URI question = URI.create(at("/p3/serviceValidate", state, asksAgain) + "&ticket=" + encoded(ticket));
        return calls.run(() -> claims.anybody(Optional.of(address.toString()), CasAnswer.attributes(answer(question))));
    }

    private byte[] answer(URI question) throws Refused {
        try {
            var connection = (HttpURLConnection) question.toURL().openConnection();
            connection.setConnectTimeout(ANSWER_MILLIS_MAX);
            connection.setReadTimeout(ANSWER_MILLIS_MAX);
            connection.setInstanceFollowRedirects(false);
            if (connection instanceof HttpsURLConnection secure) {
                connections.ifPresent(secure::setSSLSocketFactory);
            }
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new Refused("--cas answers with status " + connection.getResponseCode());
            }
            try (InputStream answer = connection.getInputStream()) {
                return answer.readNBytes(ANSWER_BYTES_MAX);
            }
        } catch (SSLException e) {
            throw new Refused("the certificate of --cas is not trusted, see --cas-ca: " + e.getMessage());
        } catch (IOException e) {
            throw new Refused("--cas does not answer: " + e);
        }
    }

    @Override
    public String subject() {
        return "CAS at " + address;
    }

    /** Tests the server by validating a made-up ticket. */
    @Override
    public Findings run() {
        var found = new Findings();
        try {
            CasAnswer.attributes(answer(URI.create(at("/p3/serviceValidate", "test", false) + "&ticket=ST-0-test")));
            found.problems().add("the server confirms a ticket that it has not issued");
        } catch (Refused e) {
            if (e.getMessage().contains("INVALID_TICKET")) {
                found.notes().add("the server answers. It must allow " + site + " as a service, with attributes");
            } else {
                found.problems().add(e.getMessage());
            }
        }
        return found;
    }

    private URI at(String path, String state, boolean asksAgain) {
        String service = site + PAGE + "?state=" + encoded(state);
        return URI.create(address + path + "?service=" + encoded(service) + (asksAgain ? "&renew=true" : ""));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
