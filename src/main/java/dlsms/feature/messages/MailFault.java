package dlsms.feature.messages;

import dlsms.feature.messages.Delivery.Later;
import dlsms.feature.messages.Delivery.Never;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;

/**
 * Classifies a failed attempt to send an email, and describes how an operator can fix it.
 *
 * @param scope the extent of the fault, which determines whether other emails would fail too
 */
record MailFault(Delivery delivery, Scope scope) {

    enum Scope {
        /** Only this email is affected. */
        MAIL,
        /**
         * The server refuses the sender's settings. If it accepted other emails with them, only this email is affected.
         */
        SETTINGS,
        /** Either this email or the server is at fault. Only other emails can show which. */
        UNCLEAR,
        SERVER
    }

    /** Servers with greylisting accept an email that is retried after one to five minutes. */
    private static final Duration GREYLIST_PAUSE = Duration.ofMinutes(1);

    private static final Duration SHORT_PAUSE = Duration.ofSeconds(30);

    /** The delay after a refused password. It is long because servers lock accounts after many failures. */
    static final Duration PASSWORD_PAUSE = Duration.ofMinutes(10);

    private static final Duration QUOTA_PAUSE = Duration.ofMinutes(10);

    private static final String RECIPIENT = "this address";
    private static final int TEMPORARY = 4;
    private static final int PERMANENT = 5;
    private static final int CLOSES = 421;
    private static final int NEEDS_SIGN_IN = 530;

    /** Matches rejections of a recipient or an email that are really caused by the sender or this host. */
    private static final Pattern NOT_ALLOWED =
            Pattern.compile("(?i)relay(ing)?( access)? (denied|not|prohibited)|to relay|authenticat|not logged in"
                    + "|\\bsender\\b|send ?as|client host|\\bhelo\\b|5\\.7\\.1 .*address rejected: access denied");

    private static final Pattern BAD_GREETING = Pattern.compile("(?i)\\b(helo|ehlo)\\b");

    /** Matches the responses of Google and Microsoft when the sender has used up its daily quota. */
    private static final Pattern OVER_QUOTA =
            Pattern.compile("^5\\d\\d[ -]5\\.(4\\.5|1\\.90) |SubmissionQuotaExceeded");

    /** Matches the status codes (RFC 3463) of a recipient whose address is invalid or whose mailbox is full. */
    private static final Pattern BAD_RECIPIENT = Pattern.compile("^5\\d\\d[ -]5\\.(1\\.[1-6]|2\\.[23]) ");

    /** Matches the status codes of an email that is too large or malformed. */
    private static final Pattern BAD_MAIL = Pattern.compile("^5\\d\\d[ -]5\\.(2\\.3|3\\.4|6\\.\\d+) ");

    /** Matches email addresses. They are removed from a response before matching, as they may contain any word. */
    static final Pattern ADDRESS = Pattern.compile("[^\\s<>]+@[^\\s<>]+");

    static MailFault of(MessagingException failure, MailSettings settings) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, each -> each != null, Throwable::getCause)
                .limit(20)
                .toList();
        Optional<String> overQuota = causes.stream()
                .map(MailFault::words)
                .filter(OVER_QUOTA.asPredicate())
                .findFirst();
        if (overQuota.isPresent()) {
            return ofServer(
                    settings.server() + " accepts no more mail from this sender today: " + overQuota.get(),
                    QUOTA_PAUSE);
        }
        if (failure instanceof MailConnections.BrokenConnection) {
            return ofBrokenConnection(last(causes), settings);
        }
        return first(causes, SMTPAddressFailedException.class)
                .map(each -> ofAnswer(each.getReturnCode(), words(each), RECIPIENT, settings))
                .or(() -> first(causes, SMTPSenderFailedException.class).map(each -> ofSender(words(each), settings)))
                .or(() -> first(causes, SMTPSendFailedException.class)
                        .map(each -> ofAnswer(each.getReturnCode(), words(each), "this mail", settings)))
                .or(() ->
                        first(causes, AuthenticationFailedException.class).map(each -> ofSignIn(words(each), settings)))
                .orElseGet(() -> ofServer(connection(causes, settings), SHORT_PAUSE));
    }

    /**
     * Classifies a response. An email is dropped only if the response clearly blames its recipient or its content,
     * because servers also use permanent codes for faults that pass.
     *
     * @param what names what the server responded to: "this address" or "this mail"
     */
    private static MailFault ofAnswer(int code, String words, String what, MailSettings settings) {
        if (code == CLOSES) {
            return new MailFault(
                    new Later(settings.server() + " accepts no mail at the moment: " + words, SHORT_PAUSE),
                    Scope.UNCLEAR);
        }
        if (code / 100 != TEMPORARY && code / 100 != PERMANENT) {
            return ofBrokenConnection(words, settings);
        }
        String problem =
                "The mail server " + (code / 100 == TEMPORARY ? "postpones " : "refuses ") + what + ": " + words;
        if (code / 100 == PERMANENT && what.equals(RECIPIENT) && UnknownAddress.isMeantBy(words)) {
            return ofMail(new Never(problem, true));
        }
        if (code == NEEDS_SIGN_IN
                || NOT_ALLOWED.matcher(ADDRESS.matcher(words).replaceAll("")).find()) {
            return ofSender(words, settings);
        }
        boolean isFinal = (what.equals(RECIPIENT) ? BAD_RECIPIENT : BAD_MAIL)
                .matcher(words)
                .find();
        return ofMail(isFinal ? new Never(problem) : new Later(problem, GREYLIST_PAUSE));
    }

    /** Affects only this email. If the server is down, the next attempt to connect begins an outage. */
    private static MailFault ofBrokenConnection(String cause, MailSettings settings) {
        return ofMail(
                new Later(settings.server() + " closed the connection or gave no valid answer: " + cause, SHORT_PAUSE));
    }

    private static MailFault ofMail(Delivery delivery) {
        return new MailFault(delivery, Scope.MAIL);
    }

    private static MailFault ofSender(String words, MailSettings settings) {
        if (BAD_GREETING.matcher(words).find()) {
            String problem = settings.server() + " refuses this node's name: " + words + ". Set it with --mail-ehlo";
            return new MailFault(new Later(problem, SHORT_PAUSE), Scope.SETTINGS);
        }
        String problem = settings.server() + " refuses the sender " + settings.from() + ": " + words + ". ";
        String advice = settings.server()
                .user()
                .map(user -> "Name one with --mail-from that " + user + " may use")
                .orElse("Name a user in --mail-server and a password with --mail-password-file, or let the server"
                        + " accept this machine's address");
        return new MailFault(new Later(problem + advice, SHORT_PAUSE), Scope.SETTINGS);
    }

    private static MailFault ofSignIn(String words, MailSettings settings) {
        if (words.startsWith(Integer.toString(TEMPORARY))) {
            return ofServer(settings.server() + " can't check passwords at the moment: " + words, SHORT_PAUSE);
        }
        String user = settings.server().user().orElse("");
        return ofServer(
                settings.server() + " refuses the name or password of " + user + ": " + words
                        + ". Check --mail-server and --mail-password-file",
                PASSWORD_PAUSE);
    }

    private static String connection(List<Throwable> causes, MailSettings settings) {
        String server = settings.server().toString();
        String text = causes.stream().map(Throwable::toString).reduce("", (all, each) -> all + each + "\n");
        if (text.contains("STARTTLS is required")) {
            return server
                    + " offers no STARTTLS. Use a port that does, usually 587, or smtps:// if the port expects TLS"
                    + " from the start. For a server on the same machine, ?tls=off allows plain text";
        }
        if (first(causes, CertificateExpiredException.class).isPresent()) {
            return "The certificate of " + server + " has expired";
        }
        if (text.contains("PKIX") || text.contains("unable to find valid certification path")) {
            return "The certificate of " + server + " is of an authority that isn't known here. Name the authority's"
                    + " certificate with --mail-ca";
        }
        if (first(causes, CertificateException.class).isPresent() || text.contains("Can't verify identity")) {
            return "The certificate of " + server + " is for another name. Write the name in the certificate into"
                    + " --mail-server";
        }
        if (first(causes, SSLException.class).isPresent()) {
            return "No encrypted connection with " + server + ": " + last(causes)
                    + ". smtps:// is for ports that expect"
                    + " TLS from the start, usually 465, and smtp:// for the others";
        }
        return network(causes, server);
    }

    private static String network(List<Throwable> causes, String server) {
        if (first(causes, UnknownHostException.class).isPresent()) {
            return "There is no host with the name in " + server;
        }
        if (first(causes, ConnectException.class).isPresent()) {
            return "Nothing listens at " + server;
        }
        if (first(causes, SocketTimeoutException.class).isPresent()) {
            return silent(server);
        }
        return "No connection with " + server + ": " + last(causes);
    }

    static String silent(String server) {
        return server + " doesn't answer. Is there a firewall in between, or does the port expect TLS from the start"
                + " (smtps://)?";
    }

    private static <T> Optional<T> first(List<Throwable> causes, Class<T> type) {
        return causes.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns the server's response as one line, without a final full stop. */
    static String words(Throwable answer) {
        return PlainLine.of(String.valueOf(answer.getMessage())).replaceFirst("\\.$", "");
    }

    private static String last(List<Throwable> causes) {
        Throwable cause = causes.getLast();
        return PlainLine.of(String.valueOf(cause.getMessage() == null ? cause : cause.getMessage()));
    }

    private static MailFault ofServer(String problem, Duration pause) {
        return new MailFault(new Later(problem, pause), Scope.SERVER);
    }
}
