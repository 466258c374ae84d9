package dlsms.feature.messages;

import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.Session;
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

/**
 * A delivery status notification (RFC 3464) about an email that the library sent.
 *
 * @param token the not yet verified token from {@link BounceTokens}
 * @param failures the status code and the server's text for each failed recipient; empty if the email is only delayed
 */
record DeliveryReport(String token, List<String> failures) {

    /** The maximum MIME nesting depth. Gateways that add a warning to external emails wrap the report in a part. */
    private static final int DEPTH_MAX = 4;

    private static final Session SESSION = Session.getInstance(new Properties());

    /** Parses a delivery report. Returns empty for other emails, such as replies, auto-replies and malformed emails. */
    static Optional<DeliveryReport> read(byte[] mail) {
        try {
            List<Part> parts = parts(new MimeMessage(SESSION, new ByteArrayInputStream(mail)), 0);
            String status = text(parts, "message/delivery-status", "message/global-delivery-status");
            String returned =
                    text(parts, "message/rfc822", "text/rfc822-headers", "message/global", "message/global-headers");
            String token = field(returned.stripLeading(), BounceTokens.HEADER);
            return status.isEmpty() || token.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new DeliveryReport(token, failures(status, text(parts, "text/plain"))));
        } catch (MessagingException | IOException e) {
            return Optional.empty();
        }
    }

    boolean isAddressUnknown() {
        return !failures.isEmpty() && failures.stream().allMatch(UnknownAddress::isMeantBy);
    }

    private static List<Part> parts(Part whole, int depth) throws MessagingException {
        if (depth == DEPTH_MAX || !whole.isMimeType("multipart/*")) {
            return List.of(whole);
        }
        var inner = new MimeMultipart(whole.getDataHandler().getDataSource());
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < inner.getCount(); i++) {
            parts.addAll(parts(inner.getBodyPart(i), depth + 1));
        }
        return parts;
    }

    /** Returns the content of the first part that has one of the MIME types, or an empty string. */
    private static String text(List<Part> parts, String... types) throws MessagingException, IOException {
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
     * Lists the failures. Falls back on the human-readable explanation, where Exim puts the errors it detects itself.
     */
    private static List<String> failures(String status, String explanation) throws MessagingException {
        List<String> failures = new ArrayList<>();
        for (String recipient : status.split("\r?\n\\s*\n")) {
            if (field(recipient, "Action").toLowerCase(Locale.ROOT).startsWith("failed")) {
                String words = field(recipient, "Diagnostic-Code");
                failures.add(PlainLine.of(field(recipient, "Status") + " " + (words.isEmpty() ? explanation : words)));
            }
        }
        return failures;
    }

    private static String field(String fields, String name) throws MessagingException {
        var headers = new InternetHeaders(new ByteArrayInputStream(fields.getBytes(StandardCharsets.UTF_8)));
        return Objects.requireNonNullElse(headers.getHeader(name, null), "").strip();
    }
}
