package dlsms.feature.messages.mail;

import dlsms.feature.messages.text.SingleLine;
import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;

/**
 * A delivery status notification (RFC 3464) about an email that the library sent.
 *
 * @param token the not yet verified token from {@link BounceTokens}
 * @param failures the status code and the server's text for each failed recipient; empty if the email is only delayed
 */
record DeliveryReport(String token, List<String> failures) {

    /** The number of bytes read from each email. The rest is ignored. */
    static final int MAIL_BYTES_MAX = 256 << 10;

    /** The maximum number of possible MIME boundary lines in a report. Emails with more are ignored. */
    static final int BOUNDARY_LINES_MAX = 1_000;

    /** The number of characters used from the human-readable explanation. */
    private static final int EXPLANATION_CHARS_MAX = 10_000;

    /**
     * The maximum length of a content type. Emails that exceed it are ignored, because parsing a long MIME boundary
     * takes quadratic time.
     */
    static final int CONTENT_TYPE_CHARS_MAX = 2_000;

    /** The maximum number of status blocks in a report, which has one per recipient and one for the server. */
    static final int STATUS_BLOCKS_MAX = 100;

    /** The maximum MIME nesting depth. Gateways that add a warning to external emails wrap the report in a part. */
    private static final int DEPTH_MAX = 4;

    /**
     * The start of the human-readable text with which Google reports an unknown address. This text must be checked
     * because the machine-readable part of Google's report only quotes the reply of the recipient's server.
     */
    private static final String GOOGLE_UNKNOWN_ADDRESS = "** Address not found **";

    private static final Session SESSION = Session.getInstance(new Properties());

    /** Parses a delivery report. Returns empty for other emails, such as replies, auto-replies and malformed emails. */
    static Optional<DeliveryReport> parse(byte[] mail) {
        try {
            int length = Math.min(mail.length, MAIL_BYTES_MAX);
            checkLimit(countBoundaryLines(mail, length), BOUNDARY_LINES_MAX);
            var start = new ByteArrayInputStream(mail, 0, length);
            List<Part> parts = flattenParts(new MimeMessage(SESSION, start), 0);
            String status = firstPartText(parts, "message/delivery-status", "message/global-delivery-status");
            String originalMail = firstPartText(
                    parts, "message/rfc822", "text/rfc822-headers", "message/global", "message/global-headers");
            String token = headerValue(originalMail.stripLeading(), BounceTokens.HEADER);
            return status.isEmpty() || token.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new DeliveryReport(token, parseFailures(status, firstPartText(parts, "text/plain"))));
        } catch (MessagingException | IOException e) {
            return Optional.empty();
        }
    }

    boolean isAddressUnknown() {
        return !failures.isEmpty() && failures.stream().allMatch(UnknownAddress::isIndicatedBy);
    }

    /**
     * Counts the lines that start with two hyphens, as an upper bound on the number of MIME parts. The parser cannot
     * count parts without building them all.
     */
    private static long countBoundaryLines(byte[] mail, int length) {
        return IntStream.range(0, length - 2)
                .filter(at -> (mail[at] == '\n' || mail[at] == '\r') && mail[at + 1] == '-' && mail[at + 2] == '-')
                .count();
    }

    private static List<Part> flattenParts(Part parent, int depth) throws MessagingException {
        checkLimit(parent.getContentType().length(), CONTENT_TYPE_CHARS_MAX);
        if (depth == DEPTH_MAX || !parent.isMimeType("multipart/*")) {
            return List.of(parent);
        }
        if (new ContentType(parent.getContentType()).getParameter("boundary") == null) {
            return List.of(parent); // the parser would take a line of any length as the boundary
        }
        var inner = new MimeMultipart(parent.getDataHandler().getDataSource());
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < inner.getCount(); i++) {
            parts.addAll(flattenParts(inner.getBodyPart(i), depth + 1));
        }
        return parts;
    }

    private static void checkLimit(long amount, int max) throws MessagingException {
        if (amount > max) {
            throw new MessagingException(amount + " exceeds the limit of " + max);
        }
    }

    /** Returns the content of the first part that has one of the MIME types, or an empty string. */
    private static String firstPartText(List<Part> parts, String... types) throws MessagingException, IOException {
        for (Part part : parts) {
            for (String type : types) {
                if (part.isMimeType(type)) {
                    return new String(part.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                }
            }
        }
        return "";
    }

    /**
     * Lists the failures in the report's status part. If that part lacks details, the human-readable explanation is
     * used. This is needed for the Exim mail server, which describes locally detected errors only in the explanation.
     */
    private static List<String> parseFailures(String status, String explanation) throws MessagingException {
        String fallback = explanation.substring(0, Math.min(explanation.length(), EXPLANATION_CHARS_MAX));
        String googleSuffix =
                fallback.stripLeading().startsWith(GOOGLE_UNKNOWN_ADDRESS) ? " " + GOOGLE_UNKNOWN_ADDRESS : "";
        List<String> failures = new ArrayList<>();
        String[] blocks = status.split("\r?\n\\s*\n");
        checkLimit(blocks.length, STATUS_BLOCKS_MAX);
        for (String recipient : blocks) {
            if (headerValue(recipient, "Action").toLowerCase(Locale.ROOT).startsWith("failed")) {
                String diagnostic = headerValue(recipient, "Diagnostic-Code");
                failures.add(SingleLine.of(headerValue(recipient, "Status") + " "
                        + (diagnostic.isEmpty() ? fallback : diagnostic + googleSuffix)));
            }
        }
        return failures;
    }

    private static String headerValue(String fields, String name) throws MessagingException {
        var headers = new InternetHeaders(new ByteArrayInputStream(fields.getBytes(StandardCharsets.UTF_8)));
        return Objects.requireNonNullElse(headers.getHeader(name, null), "").strip();
    }
}
