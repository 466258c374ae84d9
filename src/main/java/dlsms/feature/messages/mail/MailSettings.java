package dlsms.feature.messages.mail;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;

/**
 * The settings of the university's mail server and of the sender of emails.
 *
 * @param password the password of the server's user; empty if there is no user, or with OAuth
 * @param from the sender's address, optionally with a name: {@code Library <seats@uni.example>}
 * @param replyTo the address for replies; empty to use {@code from}
 * @param sslSocketFactory the socket factory that validates the server's certificate; empty for Java's default
 * @param mailsPerHour the maximum number of emails sent in any hour
 * @param mailsPerMinute the maximum number in any minute; empty for the default
 * @param bounceMailbox the mailbox that receives emails to {@code from}; empty if bounces are not processed
 * @param operatorAddress the address that gets the findings of the health checks
 * @param oauthClient the application that signs in as the server's user, instead of a password
 */
public record MailSettings(
        Server server,
        Optional<String> password,
        String from,
        Optional<String> replyTo,
        Optional<SSLSocketFactory> sslSocketFactory,
        int mailsPerHour,
        Optional<Integer> mailsPerMinute,
        Optional<Mailbox> bounceMailbox,
        EhloName ehlo,
        Optional<String> operatorAddress,
        Optional<OAuthClient> oauthClient) {

    /** Google allows ten connections, and Postfix fifty by default. */
    private static final int CONNECTIONS_MAX = 8;

    /** A mailbox allows three connections. One stays free for the codes that the other nodes send. */
    private static final int MICROSOFT_CONNECTIONS_MAX = 2;

    private static final int MICROSOFT_MAILS_PER_MINUTE = 30;

    /** Matches the servers of Microsoft's mailboxes, but not those of its connectors, which have no such limit. */
    private static final Pattern MICROSOFT_MAILBOX_HOST = Pattern.compile(
            "(?i)(?:(?:smtp|smtp-legacy|outlook)\\.office365\\.(?:com|us)|smtp(?:-mail)?\\.outlook\\.com)\\.?");

    /** A mailbox that is read with IMAP. */
    public record Mailbox(Server server, String password) {

        @Override
        public String toString() {
            return server.toString();
        }
    }

    /** An application that is registered with Microsoft Entra. */
    public record OAuthClient(URI tokenUrl, String id, String secret) {

        /** @throws IllegalArgumentException if the URL is not https, or the id or the secret is blank */
        public OAuthClient {
            if (!"https".equals(tokenUrl.getScheme()) || tokenUrl.getHost() == null || tokenUrl.getUserInfo() != null) {
                throw new IllegalArgumentException(
                        "must be a URL such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token");
            }
            if (id.isBlank() || secret.isBlank()) {
                throw new IllegalArgumentException("the client and its secret must not be blank");
            }
        }

        @Override
        public String toString() {
            return "OAuthClient(" + id + ")";
        }
    }

    /** How the connection is encrypted. */
    public enum Security {
        /** Upgraded with the STARTTLS command before any data is sent. */
        STARTTLS,
        /** Implicit TLS, from the first byte. */
        TLS,
        NONE
    }

    /** @param user the user name with which the node signs in; empty for no authentication */
    public record Server(Security security, Optional<String> user, String host, int port) {

        private static final Pattern URL_FORMAT = Pattern.compile(
                "(?<scheme>(?:smtp|imap)s?)://(?:(?<user>.+)@)?(?<host>\\[[0-9a-fA-F:.]+]|[^@:/?\\[\\]\\s]+)"
                        + "(?::(?<port>[0-9]{1,5}))?/?(?<plain>\\?tls=off)?");

        /** The SMTP submission port, which uses STARTTLS. */
        private static final int SUBMISSION_PORT = 587;

        private static final int SUBMISSION_TLS_PORT = 465;
        private static final int RELAY_PORT = 25;
        private static final int IMAP_PORT = 143;
        private static final int IMAP_TLS_PORT = 993;
        private static final int PORT_MAX = 65_535;

        /**
         * Parses an address such as {@code smtp://user@mail.uni.example:587}. The user name may contain an {@code @}.
         *
         * @throws IllegalArgumentException if the address is invalid
         */
        public static Server parse(String text) {
            return parse(text, "smtp", "smtp://user@mail.example.org:587");
        }

        /** Parses an address such as {@code imaps://user@mail.uni.example}. The user name is required. */
        public static Server parseMailbox(String text) {
            Server server = parse(text, "imap", "imaps://user@mail.example.org");
            if (server.user().isEmpty()) {
                throw new IllegalArgumentException("the mailbox's user is missing: imaps://USER@" + server.host());
            }
            return server;
        }

        private static Server parse(String text, String protocol, String example) {
            Matcher parts = URL_FORMAT.matcher(text);
            if (!parts.matches() || !text.startsWith(protocol)) {
                throw new IllegalArgumentException(
                        "'" + text.replaceFirst(":[^:/@]+@", ":...@") + "' is no address, such as " + example);
            }
            Optional<String> user = Optional.ofNullable(parts.group("user")).map(Server::decode);
            if (user.filter(name -> name.contains(":")).isPresent()) {
                throw new IllegalArgumentException("write the password into a file, not into the address: other users"
                        + " of this machine can read the command line");
            }
            Security security = security(parts.group("scheme"), parts.group("plain") != null);
            int port = Optional.ofNullable(parts.group("port"))
                    .map(Integer::parseInt)
                    .orElse(protocol.equals("smtp") ? defaultPort(security) : defaultMailboxPort(security));
            if (port < 1 || port > PORT_MAX) {
                throw new IllegalArgumentException("there is no port " + port);
            }
            return new Server(security, user, parts.group("host"), port);
        }

        private static String decode(String user) {
            return URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        }

        private static Security security(String scheme, boolean isPlain) {
            if (scheme.endsWith("s") && isPlain) {
                throw new IllegalArgumentException(scheme + ":// is TLS, so tls=off contradicts it");
            }
            return isPlain ? Security.NONE : scheme.endsWith("s") ? Security.TLS : Security.STARTTLS;
        }

        private static int defaultPort(Security security) {
            return switch (security) {
                case STARTTLS -> SUBMISSION_PORT;
                case TLS -> SUBMISSION_TLS_PORT;
                case NONE -> RELAY_PORT;
            };
        }

        private static int defaultMailboxPort(Security security) {
            return security == Security.TLS ? IMAP_TLS_PORT : IMAP_PORT;
        }

        /** Returns the host and port, for use in error messages. */
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /** @throws IllegalArgumentException if an address is invalid, or the user and the credentials don't match */
    public MailSettings {
        if (oauthClient.isPresent() && password.isPresent()) {
            throw new IllegalArgumentException("--mail-oauth excludes --mail-password-file");
        }
        if (oauthClient.isPresent() && server.user().isEmpty()) {
            throw new IllegalArgumentException(
                    "--mail-oauth needs the mailbox in the server's address: smtp://MAILBOX@" + server);
        }
        if (oauthClient.isEmpty() && server.user().isPresent() != password.isPresent()) {
            throw new IllegalArgumentException(
                    password.isPresent()
                            ? "there is a password, but no user in the server's address: smtp://USER@" + server
                            : "the password of " + server.user().get() + " is missing");
        }
        parseAddress(from);
        replyTo.ifPresent(MailSettings::parseAddress);
        operatorAddress = operatorAddress.map(each -> parseAddress(each).getAddress());
    }

    /** Creates settings with the default limit per minute. */
    public MailSettings(
            Server server,
            Optional<String> password,
            String from,
            Optional<String> replyTo,
            Optional<SSLSocketFactory> sslSocketFactory,
            int mailsPerHour,
            Optional<Mailbox> bounceMailbox,
            EhloName ehlo,
            Optional<String> operatorAddress,
            Optional<OAuthClient> oauthClient) {
        this(
                server,
                password,
                from,
                replyTo,
                sslSocketFactory,
                mailsPerHour,
                Optional.empty(),
                bounceMailbox,
                ehlo,
                operatorAddress,
                oauthClient);
    }

    /** Returns the maximum number of emails in any minute, or empty if there is no limit. */
    public Optional<Integer> effectiveMailsPerMinute() {
        return mailsPerMinute.or(
                () -> isMicrosoftMailbox() ? Optional.of(MICROSOFT_MAILS_PER_MINUTE) : Optional.empty());
    }

    /** Returns the maximum number of concurrent connections. */
    int connectionsMax() {
        return isMicrosoftMailbox() ? MICROSOFT_CONNECTIONS_MAX : CONNECTIONS_MAX;
    }

    private boolean isMicrosoftMailbox() {
        return oauthClient.isPresent()
                || MICROSOFT_MAILBOX_HOST.matcher(server.host()).matches();
    }

    /** Parses one email address, with or without a name. */
    static InternetAddress parseAddress(String text) {
        try {
            InternetAddress[] parsed = InternetAddress.parse(text, true);
            if (parsed.length == 1 && parsed[0].getAddress().contains("@")) {
                return new InternetAddress(
                        AsciiAddress.of(parsed[0].getAddress()).getAddress(),
                        parsed[0].getPersonal(),
                        StandardCharsets.UTF_8.name());
            }
        } catch (AddressException | java.io.UnsupportedEncodingException e) {
            // Fall through to the clearer exception below.
        }
        throw new IllegalArgumentException("'" + text + "' is no mail address, such as seats@example.org");
    }

    @Override
    public String toString() {
        return "MailSettings(" + server + ")";
    }
}
