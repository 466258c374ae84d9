package dlsms.feature.messages.mail;

import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.messages.text.SingleLine;
import dlsms.integration.sheet.calendar.CalendarFile;
import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Composes emails with a plain text part, an HTML part and, for reservations, a calendar entry.
 *
 * <p>A resent email keeps its Message-ID, so that mail programs drop the duplicate. Domains are sent in Punycode.
 */
final class MailWriter {

    private static final String UTF_8 = StandardCharsets.UTF_8.name();

    private final Session session;
    private final InternetAddress from;
    private final Optional<InternetAddress> replyTo;

    MailWriter(Session session, MailSettings settings) {
        this.session = session;
        this.from = MailSettings.parseAddress(settings.from());
        this.replyTo = settings.replyTo().map(MailSettings::parseAddress);
    }

    /** @throws MessagingException if the target is not a valid email address */
    MimeMessage write(MessageContent content, String target) throws MessagingException {
        MailText text = MailText.of(content);
        List<MessageContent.Link> footer = footer(content);
        MimeMessage mail = newMail(content.id(), target, text);
        mail.setFrom(sender(content.library().name()));
        if (hasSettingsLink(content)) {
            mail.setHeader("List-Unsubscribe", "<" + settingsUrl(content.library()) + ">");
        }
        var parts = new MimeMultipart("alternative");
        parts.addBodyPart(textPart(plainText(text, footer), "text/plain"));
        parts.addBodyPart(textPart(MailHtml.render(text, footer), "text/html"));
        mail.setContent(withCalendarUpdates(parts, content, target));
        mail.saveChanges();
        return mail;
    }

    /**
     * Composes a short plain text email without links or a calendar entry.
     *
     * @param id a unique id for the Message-ID header
     */
    MimeMessage writeShortMail(String id, String target, MessageText shortText) throws MessagingException {
        var text = new MailText(shortText.subject(), List.of(new MailText.Section(shortText, List.of())));
        MimeMessage mail = newMail(id, target, text);
        mail.setFrom(from);
        mail.setText(plainText(text, List.of()), UTF_8);
        mail.saveChanges();
        return mail;
    }

    private MimeMessage newMail(String id, String target, MailText text) throws MessagingException {
        String host = from.getAddress().substring(from.getAddress().lastIndexOf('@'));
        var mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + id.replaceAll("[^A-Za-z0-9.-]", "-") + host + ">");
            }
        };
        mail.setRecipient(Message.RecipientType.TO, AsciiAddress.of(target));
        if (replyTo.isPresent()) {
            mail.setReplyTo(new InternetAddress[] {replyTo.get()});
        }
        mail.setSubject(text.language().withDirectionMark(text.subject()), UTF_8);
        mail.setHeader("Content-Language", text.language().tag());
        mail.setSentDate(new Date());
        // Suppress out-of-office replies (RFC 3834). Exchange ignores Auto-Submitted and needs its own header. That
        // header lists the kinds of reply individually, because the value "All" would suppress bounces too.
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setHeader("X-Auto-Response-Suppress", "DR, RN, NRN, OOF, AutoReply");
        return mail;
    }

    /** Returns the sender's address, with the library's name as the display name if the settings have none. */
    private InternetAddress sender(String library) {
        if (from.getPersonal() != null || library.isBlank()) {
            return from;
        }
        try {
            return new InternetAddress(from.getAddress(), SingleLine.of(library), UTF_8);
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("UTF-8 is in every JDK", e);
        }
    }

    private static List<MessageContent.Link> footer(MessageContent content) {
        MessageContent.Library library = content.library();
        Stream<MessageContent.Link> name = Stream.of(SingleLine.of(library.name()))
                .filter(each -> !each.isEmpty())
                .map(each -> new MessageContent.Link(each, URI.create("")));
        Stream<MessageContent.Link> settingsLink = hasSettingsLink(content)
                ? Stream.of(new MessageContent.Link(
                        MessageText.formatterFor(content)
                                .format("choose", Map.of())
                                .orElseThrow(),
                        settingsUrl(library)))
                : Stream.empty();
        return Stream.concat(name, settingsLink).toList();
    }

    /**
     * Returns whether the email gets a link to the message settings. Emails about loans get none, because users can't
     * turn them off.
     */
    private static boolean hasSettingsLink(MessageContent content) {
        return !content.library().siteUrl().isEmpty() && content.loan().isEmpty();
    }

    /** Returns the URL of the page with the user's message settings. */
    private static URI settingsUrl(MessageContent.Library library) {
        return URI.create(library.siteUrl().replaceFirst("/+$", "") + "/#me");
    }

    private static String plainText(MailText text, List<MessageContent.Link> footer) {
        String sections = text.sections().stream().map(MailWriter::plainText).collect(Collectors.joining("\n\n"));
        // A line "-- " starts a signature, which email clients show in grey.
        String signature = footer.stream()
                .map(each -> (each.label() + " " + each.url()).strip())
                .collect(Collectors.joining("\n"));
        String customParagraph = text.customParagraph().stream()
                .map(text.language()::withDirectionMark)
                .collect(Collectors.joining("\n"));
        return sections
                + (customParagraph.isEmpty() ? "" : "\n" + customParagraph + "\n")
                + (signature.isEmpty() ? "" : "\n-- \n" + signature + "\n");
    }

    private static String plainText(MailText.Section section) {
        MessageText text = section.text();
        String body = Stream.concat(Stream.of(text.subject(), text.advice(), text.nextStep()), text.details().stream())
                .map(text.language()::withDirectionMark)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("\n"));
        String linkLines = section.links().stream()
                .map(each -> "\n" + each.label() + ":\n" + each.url() + "\n")
                .collect(Collectors.joining());
        return body + "\n" + linkLines;
    }

    private static MimeBodyPart textPart(String text, String type) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(text, UTF_8, type.substring("text/".length()));
        return part;
    }

    /**
     * Adds one update as an invitation or cancellation, which mail programs apply by themselves. Several are attached:
     * the current entries in one file, and each cancellation in its own, because it can name only one (RFC 5546,
     * 3.2.5).
     */
    private MimeMultipart withCalendarUpdates(MimeMultipart alternatives, MessageContent content, String target)
            throws MessagingException {
        List<CalendarUpdate> updates = CalendarUpdate.allOf(content);
        if (updates.size() <= 1) {
            for (CalendarUpdate update : updates) {
                alternatives.addBodyPart(calendarPart(update, target));
            }
            return alternatives;
        }
        var body = new MimeBodyPart();
        body.setContent(alternatives);
        var mixed = new MimeMultipart("mixed", body);
        List<CalendarFile.Event> events = updates.stream()
                .filter(update -> !update.isCancellation())
                .map(CalendarUpdate::event)
                .toList();
        if (!events.isEmpty()) {
            MimeBodyPart file = calendarPart(
                    "PUBLISH", CalendarFile.publication(events, content.notice().time(), from.getAddress()));
            file.setFileName("reservations.ics");
            mixed.addBodyPart(file);
        }
        List<CalendarUpdate> cancellations =
                updates.stream().filter(CalendarUpdate::isCancellation).toList();
        for (int i = 0; i < cancellations.size(); i++) {
            MimeBodyPart file = calendarPart(cancellations.get(i), target);
            file.setFileName("cancellation-" + (i + 1) + ".ics");
            mixed.addBodyPart(file);
        }
        return mixed;
    }

    private MimeBodyPart calendarPart(CalendarUpdate update, String target) throws MessagingException {
        return calendarPart(update.method(), update.toCalendarFile(from.getAddress(), target));
    }

    private static MimeBodyPart calendarPart(String method, byte[] file) throws MessagingException {
        String type = "text/calendar; charset=UTF-8; method=" + method;
        var part = new MimeBodyPart();
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(file, type)));
        part.setHeader("Content-Type", type);
        return part;
    }
}
