package dlsms.feature.messages.mail;

import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.DeliveryResult.PermanentFailure;
import dlsms.feature.messages.delivery.DeliveryResult.TemporaryFailure;
import dlsms.feature.messages.text.SingleLine;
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
record MailFault(DeliveryResult result, FaultScope scope) {

    enum FaultScope {
        /** Only this email is affected. */
        MAIL,
        /**
         * The server refuses the configured sender. This normally affects all emails. But if the server has accepted
         * other emails from the same sender, only this email counts as affected.
         */
        SETTINGS,
        /**
         * The cause may be this email or the server. The server is assumed to be the cause if other emails fail too.
         */
        UNCLEAR,
        SERVER
    }

    /** Servers with greylisting accept an email that is retried after one to five minutes. */
    private static final Duration GREYLIST_RETRY_DELAY = Duration.ofMinutes(1);

    private static final Duration SHORT_RETRY_DELAY = Duration.ofSeconds(30);

    /** The delay after a refused password. It is long because servers lock accounts after many failures. */
    static final Duration PASSWORD_RETRY_DELAY = Duration.ofMinutes(10);

    private static final Duration QUOTA_RETRY_DELAY = Duration.ofMinutes(10);

    private static final String RECIPIENT_PHRASE = "this address";
    private static final String NO_COMMON_MECHANISM = "No authentication mechanisms supported";
    private static final String EXCHANGE_SIGN_IN_FAILED = "535 5.7.3 ";
    private static final int TEMPORARY_CODE_CLASS = 4;
    private static final int PERMANENT_CODE_CLASS = 5;
    private static final int SERVICE_UNAVAILABLE = 421;
    private static final int AUTHENTICATION_REQUIRED = 530;

    /**
     * Matches responses that appear to reject a recipient or an email, but whose real cause is the sender address or
     * this host.
     */
    private static final Pattern SENDER_REFUSED =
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

    /**
     * Matches email addresses. Addresses are removed from a server's response before the response is classified,
     * because an address could contain one of the keywords by chance.
     */
    static final Pattern ADDRESS = Pattern.compile("[^\\s<>]+@[^\\s<>]+");

    static MailFault of(MessagingException failure, MailSettings settings) {
        if (failure instanceof AccessTokens.NoTokenException noToken) {
            return ofServer(noToken.getMessage(), noToken.isRefusal ? PASSWORD_RETRY_DELAY : SHORT_RETRY_DELAY);
        }
        List<Throwable> causes = causes(failure);
        Optional<String> quotaResponse = causes.stream()
                .map(MailFault::responseText)
                .filter(OVER_QUOTA.asPredicate())
                .findFirst();
        if (quotaResponse.isPresent()) {
            return ofServer(
                    settings.server() + " accepts no more mail from this sender today: " + quotaResponse.get(),
                    QUOTA_RETRY_DELAY);
        }
        if (failure instanceof MailConnections.BrokenConnectionException) {
            return ofBrokenConnection(rootCauseText(causes), settings);
        }
        return causes.stream()
                .flatMap(each -> ofMicrosoftRefusal(each, settings).stream())
                .findFirst()
                .or(() -> findCause(causes, SMTPAddressFailedException.class)
                        .map(each -> ofResponse(each.getReturnCode(), responseText(each), RECIPIENT_PHRASE, settings)))
                .or(() -> findCause(causes, SMTPSenderFailedException.class)
                        .map(each -> ofRefusedSender(responseText(each), settings)))
                .or(() -> findCause(causes, SMTPSendFailedException.class)
                        .map(each -> ofResponse(each.getReturnCode(), responseText(each), "this mail", settings)))
                .or(() -> findCause(causes, AuthenticationFailedException.class)
                        .map(each -> ofFailedSignIn(responseText(each), settings)))
                .orElseGet(() -> ofServer(describeConnectionFailure(causes, settings), SHORT_RETRY_DELAY));
    }

    /** Returns whether the server has answered the sender, the recipient or the content with a temporary code. */
    static boolean isDeferral(MessagingException failure) {
        return causes(failure).stream().anyMatch(cause -> switch (cause) {
            case SMTPAddressFailedException recipient -> recipient.getReturnCode() / 100 == TEMPORARY_CODE_CLASS;
            case SMTPSendFailedException mail -> mail.getReturnCode() / 100 == TEMPORARY_CODE_CLASS;
            default -> false;
        });
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause)
                .limit(20)
                .toList();
    }

    private static Optional<MailFault> ofMicrosoftRefusal(Throwable cause, MailSettings settings) {
        String response = responseText(cause);
        String user = settings.server().user().orElse(settings.from());
        String refusal = settings.server() + " accepts no mail from " + user + ": " + response + ". ";
        return MicrosoftRefusal.adviceFor(response).map(advice -> {
            if (cause instanceof AuthenticationFailedException) {
                return ofServer(refusal + advice, PASSWORD_RETRY_DELAY);
            }
            return new MailFault(new TemporaryFailure(refusal + advice, SHORT_RETRY_DELAY), FaultScope.SETTINGS);
        });
    }

    /**
     * Classifies a response. An email is dropped only if the response clearly blames its recipient or its content,
     * because servers also use permanent codes for temporary faults.
     *
     * @param subject names what the server responded to: "this address" or "this mail"
     */
    private static MailFault ofResponse(int code, String response, String subject, MailSettings settings) {
        if (code == SERVICE_UNAVAILABLE) {
            return new MailFault(
                    new TemporaryFailure(
                            settings.server() + " accepts no mail at the moment: " + response, SHORT_RETRY_DELAY),
                    FaultScope.UNCLEAR);
        }
        if (code / 100 != TEMPORARY_CODE_CLASS && code / 100 != PERMANENT_CODE_CLASS) {
            return ofBrokenConnection(response, settings);
        }
        String problem = "The mail server " + (code / 100 == TEMPORARY_CODE_CLASS ? "postpones " : "refuses ") + subject
                + ": " + response;
        if (code / 100 == PERMANENT_CODE_CLASS
                && subject.equals(RECIPIENT_PHRASE)
                && UnknownAddress.isIndicatedBy(response)) {
            return ofSingleMail(new PermanentFailure(problem, true));
        }
        if (code == AUTHENTICATION_REQUIRED
                || SENDER_REFUSED
                        .matcher(ADDRESS.matcher(response).replaceAll(""))
                        .find()) {
            return ofRefusedSender(response, settings);
        }
        boolean isPermanent = (subject.equals(RECIPIENT_PHRASE) ? BAD_RECIPIENT : BAD_MAIL)
                .matcher(response)
                .find();
        return ofSingleMail(
                isPermanent ? new PermanentFailure(problem) : new TemporaryFailure(problem, GREYLIST_RETRY_DELAY));
    }

    /**
     * Treats a broken connection as a temporary failure of this email only. If the server is down, the next attempt to
     * connect detects the outage.
     */
    private static MailFault ofBrokenConnection(String cause, MailSettings settings) {
        return ofSingleMail(new TemporaryFailure(
                settings.server() + " closed the connection or gave no valid answer: " + cause, SHORT_RETRY_DELAY));
    }

    private static MailFault ofSingleMail(DeliveryResult result) {
        return new MailFault(result, FaultScope.MAIL);
    }

    private static MailFault ofRefusedSender(String response, MailSettings settings) {
        if (BAD_GREETING.matcher(response).find()) {
            String problem = settings.server() + " refuses this node's name: " + response + ". Set it with --mail-ehlo";
            return new MailFault(new TemporaryFailure(problem, SHORT_RETRY_DELAY), FaultScope.SETTINGS);
        }
        String problem = settings.server() + " refuses the sender " + settings.from() + ": " + response + ". ";
        String advice = settings.server()
                .user()
                .map(user -> "Name one with --mail-from that " + user + " may use")
                .orElse("Name a user in --mail-server and a password with --mail-password-file, or let the server"
                        + " accept this machine's address");
        return new MailFault(new TemporaryFailure(problem + advice, SHORT_RETRY_DELAY), FaultScope.SETTINGS);
    }

    private static MailFault ofFailedSignIn(String response, MailSettings settings) {
        if (response.startsWith(Integer.toString(TEMPORARY_CODE_CLASS))) {
            return ofServer(settings.server() + " can't check passwords at the moment: " + response, SHORT_RETRY_DELAY);
        }
        String user = settings.server().user().orElse("");
        return ofServer(
                settings.server()
                        + describeRefusedSignIn(
                                response, user, settings.oauthClient().isPresent()),
                PASSWORD_RETRY_DELAY);
    }

    private static String describeRefusedSignIn(String response, String user, boolean usesOAuth) {
        if (response.startsWith(NO_COMMON_MECHANISM)) {
            return usesOAuth
                    ? " doesn't offer OAuth (XOAUTH2). Check --mail-server, or use --mail-password-file instead"
                    : " offers no sign-in by password that the node supports. For Microsoft 365, use --mail-oauth";
        }
        if (usesOAuth) {
            return " refuses the OAuth token for " + user + ": " + response + ". The application needs the permission"
                    + " SMTP.SendAsApp with admin consent, a service principal in Exchange, and access to this mailbox";
        }
        return " refuses the name or password of " + user + ": " + response
                + ". Check --mail-server and --mail-password-file"
                + (response.startsWith(EXCHANGE_SIGN_IN_FAILED)
                        ? ". Microsoft 365 also answers this if the mailbox may not use a password: use --mail-oauth"
                        : "");
    }

    private static String describeConnectionFailure(List<Throwable> causes, MailSettings settings) {
        String server = settings.server().toString();
        String text = causes.stream().map(Throwable::toString).reduce("", (all, each) -> all + each + "\n");
        if (text.contains("STARTTLS is required")) {
            return server
                    + " offers no STARTTLS. Use a port that does, usually 587, or smtps:// if the port expects TLS"
                    + " from the start. For a server on the same machine, ?tls=off allows plain text";
        }
        if (findCause(causes, CertificateExpiredException.class).isPresent()) {
            return "The certificate of " + server + " has expired";
        }
        if (text.contains("PKIX") || text.contains("unable to find valid certification path")) {
            return "The certificate of " + server + " is of an authority that isn't known here. Name the authority's"
                    + " certificate with --mail-ca";
        }
        if (findCause(causes, CertificateException.class).isPresent() || text.contains("Can't verify identity")) {
            return "The certificate of " + server + " is for another name. Write the name in the certificate into"
                    + " --mail-server";
        }
        if (findCause(causes, SSLException.class).isPresent()) {
            return "No encrypted connection with " + server + ": " + rootCauseText(causes)
                    + ". smtps:// is for ports that expect"
                    + " TLS from the start, usually 465, and smtp:// for the others";
        }
        return describeNetworkFailure(causes, server);
    }

    private static String describeNetworkFailure(List<Throwable> causes, String server) {
        if (findCause(causes, UnknownHostException.class).isPresent()) {
            return "There is no host with the name in " + server;
        }
        if (findCause(causes, ConnectException.class).isPresent()) {
            return "Nothing listens at " + server;
        }
        if (findCause(causes, SocketTimeoutException.class).isPresent()) {
            return describeTimeout(server);
        }
        return "No connection with " + server + ": " + rootCauseText(causes);
    }

    static String describeTimeout(String server) {
        return server + " doesn't answer. Is there a firewall in between, or does the port expect TLS from the start"
                + " (smtps://)?";
    }

    private static <T> Optional<T> findCause(List<Throwable> causes, Class<T> type) {
        return causes.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns the server's response as one line, without a final full stop. */
    static String responseText(Throwable answer) {
        return SingleLine.of(String.valueOf(answer.getMessage())).replaceFirst("\\.$", "");
    }

    private static String rootCauseText(List<Throwable> causes) {
        Throwable cause = causes.getLast();
        return SingleLine.of(String.valueOf(cause.getMessage() == null ? cause : cause.getMessage()));
    }

    private static MailFault ofServer(String problem, Duration retryDelay) {
        return new MailFault(new TemporaryFailure(problem, retryDelay), FaultScope.SERVER);
    }
}
