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
 * A delivery status notification (RFC 3464) about one of the library's mails.
 *
 * @param token see {@link BounceTokens}; it is not checked yet
 * @param failures status and words of the server for each failed recipient; empty if the mail is only delayed
 */
record DeliveryReport(String token, List<String> failures) {

    /** Gateways that add a warning to mails from outside wrap the report into another part. */
    private static final int DEPTH_MAX = 4;

    private static final Session SESSION = Session.getInstance(new Properties());

    /** Returns nothing for other mails, such as people's answers, out-of-office replies and damaged ones. */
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

    /** Returns the first part that has one of the types, or an empty text. */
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

    /** Exim names a reason that it has found itself only in the explanation for people. */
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
