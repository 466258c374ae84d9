package dlsms.integration.auth;

import dlsms.integration.auth.UniversityAccounts.Refused;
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
 * A web server that signs people in, for example with SAML or Kerberos, and describes them in headers. Browsers can
 * reach nodes directly and send the same headers, so each request must come from the server's address and contain a
 * secret. Thread-safe.
 *
 * @param addresses addresses of the web server
 * @param secrets texts of which the web server sends one
 * @param signOut address at which the web server signs people out. The page that follows is appended
 */
public record SignInProxy(
        TrustedProxies addresses, List<String> secrets, UniversityClaims attributes, Optional<String> signOut)
        implements SignInCheck {

    /** The page of this site to which the web server lets only people whom it has signed in. */
    public static final String PAGE = "/sign-in/proxy";

    /** The header with the secret. */
    public static final String SECRET = "X-SSO-Secret";

    private static final int SECRET_CHARS_MIN = 32;

    /** The header with the name of the service that knows the person. People have a permanent identity only with it. */
    private static final String ISSUER = "X-SSO-Issuer";

    /** Attributes of eduPerson and the subject identifier of SAML, each in a header with its name. */
    public static final String USUAL_ATTRIBUTES =
            "student_id=eduPersonPrincipalName,name=displayName,subject=subject-id|eduPersonUniqueId";

    /** mod_shib escapes a semicolon within a value, and nothing else. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\);");

    /** Apache's mod_headers writes this for a variable that isn't set. */
    private static final String ABSENT = "(null)";

    public SignInProxy {
        secrets = List.copyOf(secrets);
    }

    /**
     * Reads secrets, one per line.
     *
     * @throws IllegalArgumentException if one is too short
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
     * Returns the person whom the web server has signed in.
     *
     * @param from remote address of the connection
     * @param headers returns the texts of all headers with a name, each byte as one character
     */
    public Person person(InetAddress from, Function<String, List<String>> headers) throws Refused {
        if (!addresses.has(from)) {
            throw new Refused(from.getHostAddress() + " is not in --sso-proxy");
        }
        if (!isSecret(one(SECRET, headers))) {
            throw new Refused("the header " + SECRET + " has another secret than --sso-secret-file");
        }
        Map<String, Object> told = new TreeMap<>();
        for (String name : attributes.allNames()) {
            boolean isHeader = name.indexOf(':') < 0; // no header's name has a colon
            List<String> values = isHeader ? values(name, headers) : List.of();
            if (!values.isEmpty()) {
                told.put(name, values);
            }
        }
        return attributes.anybody(values(ISSUER, headers).stream().findFirst(), told);
    }

    /**
     * Returns a header that the web server must always set. It passes on the browser's own headers, so one that it sets
     * only for some people could be anybody's.
     */
    private static String one(String name, Function<String, List<String>> headers) throws Refused {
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

    private boolean isSecret(String shown) {
        byte[] bytes = shown.getBytes(StandardCharsets.UTF_8);
        boolean isIt = false;
        for (String secret : secrets) {
            isIt |= MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), bytes);
        }
        return isIt;
    }

    private static List<String> values(String name, Function<String, List<String>> headers) throws Refused {
        try {
            var bytes = ByteBuffer.wrap(one(name, headers).getBytes(StandardCharsets.ISO_8859_1));
            String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
            return SEPARATOR
                    .splitAsStream(text)
                    .map(value -> value.replace("\\;", ";").strip())
                    .filter(value -> !value.isEmpty() && !value.equals(ABSENT))
                    .toList();
        } catch (CharacterCodingException e) {
            throw new Refused("the header " + name + " is not in UTF-8");
        }
    }

    @Override
    public String subject() {
        return "the web server that calls " + PAGE;
    }

    @Override
    public Findings run() {
        var found = new Findings();
        found.notes().add("only a person can test this: open https://YOUR-SITE" + PAGE);
        if (signOut.isEmpty()) {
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
