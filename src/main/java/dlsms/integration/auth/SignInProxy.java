package dlsms.integration.auth;

import dlsms.integration.auth.OidcAuthenticator.Refused;
import dlsms.net.gate.TrustedProxies;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A reverse proxy that authenticates users, for example with SAML or Kerberos, and passes their attributes in headers.
 * Browsers could reach a node directly and forge these headers, so each request must come from the proxy's address and
 * contain a secret. Thread-safe.
 *
 * @param addresses the proxy's addresses
 * @param secrets the accepted secrets; the proxy must send one of them
 * @param signOutUrl the proxy's sign-out URL, to which the return page is appended
 */
public record SignInProxy(
        TrustedProxies addresses, List<String> secrets, ClaimMapping attributes, Optional<String> signOutUrl)
        implements SignInCheck {

    /** The path on this site for which the proxy requires authentication. */
    public static final String SIGN_IN_PATH = "/sign-in/proxy";

    /** The header in which the proxy sends its secret. */
    public static final String SECRET_HEADER = "X-SSO-Secret";

    private static final int SECRET_CHARS_MIN = 32;

    /** The header that names the identity provider. Without it, a user has no permanent identity. */
    private static final String ISSUER_HEADER = "X-SSO-Issuer";

    /**
     * The default attribute mapping: eduPerson attributes and the SAML subject identifier, each in a header of the same
     * name.
     */
    public static final String DEFAULT_ATTRIBUTES =
            "student_id=eduPersonPrincipalName,name=displayName,subject=subject-id|eduPersonUniqueId";

    /** Separates the values of a header. mod_shib escapes semicolons within a value, and no other character. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\);");

    /** The value that Apache's mod_headers writes for an unset variable. */
    private static final String UNSET_VALUE = "(null)";

    public SignInProxy {
        secrets = List.copyOf(secrets);
    }

    /**
     * Parses secrets, one per line.
     *
     * @throws IllegalArgumentException if there is no secret or a secret is too short
     */
    public static List<String> secrets(List<String> lines) {
        List<String> secrets = lines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        if (secrets.isEmpty() || secrets.stream().anyMatch(secret -> secret.length() < SECRET_CHARS_MIN)) {
            throw new IllegalArgumentException("each line needs at least " + SECRET_CHARS_MIN + " characters");
        }
        return secrets;
    }

    /**
     * Returns the person whom the proxy has authenticated.
     *
     * @param remoteAddress the remote address of the connection
     * @param headers returns the values of all headers with a given name, decoded as ISO 8859-1
     */
    public Person authenticate(InetAddress remoteAddress, Function<String, List<String>> headers) throws Refused {
        if (!addresses.contains(remoteAddress)) {
            throw new Refused(remoteAddress.getHostAddress() + " is not in --sso-proxy");
        }
        if (!isValidSecret(requireSingleHeader(SECRET_HEADER, headers))) {
            throw new Refused("the header " + SECRET_HEADER + " has another secret than --sso-secret-file");
        }
        Map<String, Object> claims = new TreeMap<>();
        for (String name : attributes.allClaimNames()) {
            boolean isHeader = name.indexOf(':') < 0; // header names can't contain a colon
            List<String> values = isHeader ? headerValues(name, headers) : List.of();
            if (!values.isEmpty()) {
                claims.put(name, values);
            }
        }
        return attributes.toPersonWithOptionalIdentity(
                headerValues(ISSUER_HEADER, headers).stream().findFirst(), claims);
    }

    /**
     * Returns a header's value, and refuses the sign-in unless the header occurs exactly once. The proxy must set the
     * header for every user, even if the value is empty. Otherwise a browser could send a forged header, and the proxy
     * would forward it.
     */
    private static String requireSingleHeader(String name, Function<String, List<String>> headers) throws Refused {
        List<String> found = headers.apply(name);
        if (found.isEmpty()) {
            throw new Refused("the header " + name + " is missing: the web server must set it for everybody, even if"
                    + " it is empty, or browsers could send their own");
        }
        if (found.size() > 1) {
            throw new Refused("the header " + name + " was sent more than once: the browser may have added one");
        }
        return found.getFirst();
    }

    private boolean isValidSecret(String receivedSecret) {
        byte[] bytes = receivedSecret.getBytes(StandardCharsets.UTF_8);
        boolean matches = false;
        for (String secret : secrets) {
            matches |= MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), bytes);
        }
        return matches;
    }

    private static List<String> headerValues(String name, Function<String, List<String>> headers) throws Refused {
        try {
            var bytes = ByteBuffer.wrap(requireSingleHeader(name, headers).getBytes(StandardCharsets.ISO_8859_1));
            String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
            return SEPARATOR
                    .splitAsStream(text)
                    .map(value -> value.replace("\\;", ";").strip())
                    .filter(value -> !value.isEmpty() && !value.equals(UNSET_VALUE))
                    .toList();
        } catch (CharacterCodingException e) {
            throw new Refused("the header " + name + " is not in UTF-8");
        }
    }

    @Override
    public String description() {
        return "the web server that calls " + SIGN_IN_PATH;
    }

    @Override
    public Findings run() {
        var found = new Findings();
        found.notes().add("only a person can test this: open https://YOUR-SITE" + SIGN_IN_PATH);
        if (signOutUrl.isEmpty()) {
            found.notes()
                    .add("without --sso-sign-out nobody can use it at the form in the hall, and on a shared"
                            + " computer the next person is signed in as the last one");
        }
        return found;
    }

    @Override
    public String toString() {
        return "SignInProxy(" + attributes + ")";
    }
}
