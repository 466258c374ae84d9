package dlsms.feature.messages;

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

/** Composes emails with a plain text part, an HTML part and, for reservations, a calendar entry. */
final class MailWriter {

    private static final String UTF_8 = StandardCharsets.UTF_8.name();

    private final Session session;
    private final InternetAddress from;
    private final Optional<InternetAddress> replyTo;

    MailWriter(Session session, MailSettings settings) {
        this.session = session;
        this.from = MailSettings.address(settings.from());
        this.replyTo = settings.replyTo().map(MailSettings::address);
    }

    /** @throws MessagingException if the target is not a valid email address */
    MimeMessage write(Letter letter, String target) throws MessagingException {
        MessageText text = MessageText.of(letter);
        List<Letter.Link> footer = footer(letter);
        MimeMessage mail = envelope(letter.id(), target, text);
        mail.setFrom(sender(letter.library().name()));
        if (offersChoices(letter)) {
            mail.setHeader("List-Unsubscribe", "<" + choices(letter.library()) + ">");
        }
        var parts = new MimeMultipart("alternative");
        parts.addBodyPart(part(plain(text, letter.links(), footer), "text/plain"));
        parts.addBodyPart(part(MailPage.of(text, letter.links(), footer), "text/html"));
        Optional<ReservationEvent> event = ReservationEvent.of(letter);
        if (event.isPresent()) {
            parts.addBodyPart(calendar(event.get(), target));
        }
        mail.setContent(parts);
        mail.saveChanges();
        return mail;
    }

    /**
     * Composes a short plain text email without links or a calendar entry.
     *
     * @param id a unique id for the Message-ID header
     */
    MimeMessage say(String id, String target, MessageText text) throws MessagingException {
        MimeMessage mail = envelope(id, target, text);
        mail.setFrom(from);
        mail.setText(plain(text, List.of(), List.of()), UTF_8);
        mail.saveChanges();
        return mail;
    }

    private MimeMessage envelope(String id, String target, MessageText text) throws MessagingException {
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
        mail.setSubject(text.language().directed(text.subject()), UTF_8);
        mail.setHeader("Content-Language", text.language().tag());
        mail.setSentDate(new Date());
        // Suppress out-of-office replies (RFC 3834). Exchange honours only the second header, in which "All" would
        // suppress bounces too.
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
            return new InternetAddress(from.getAddress(), PlainLine.of(library), UTF_8);
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("UTF-8 is in every JDK", e);
        }
    }

    private static List<Letter.Link> footer(Letter letter) {
        Letter.Library library = letter.library();
        Stream<Letter.Link> name = Stream.of(PlainLine.of(library.name()))
                .filter(each -> !each.isEmpty())
                .map(each -> new Letter.Link(each, URI.create("")));
        Stream<Letter.Link> choices = offersChoices(letter)
                ? Stream.of(new Letter.Link(
                        MessageText.words(letter).say("choose", Map.of()).orElseThrow(), choices(library)))
                : Stream.empty();
        return Stream.concat(name, choices).toList();
    }

    /** Returns whether the email links to the message settings. Emails about loans cannot be turned off. */
    private static boolean offersChoices(Letter letter) {
        return !letter.library().address().isEmpty() && letter.loan().isEmpty();
    }

    /** Returns the URL of the page with the user's message settings. */
    private static URI choices(Letter.Library library) {
        return URI.create(library.address().replaceFirst("/+$", "") + "/#me");
    }

    private static String plain(MessageText text, List<Letter.Link> links, List<Letter.Link> footer) {
        String body = Stream.concat(Stream.of(text.subject(), text.advice()), text.details().stream())
                .map(text.language()::directed)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("\n"));
        String linkLines = links.stream()
                .map(each -> "\n" + each.label() + ":\n" + each.address() + "\n")
                .collect(Collectors.joining());
        // A line "-- " starts a signature, which email clients show in grey.
        String end = footer.stream()
                .map(each -> (each.label() + " " + each.address()).strip())
                .collect(Collectors.joining("\n"));
        String own = text.paragraph().stream().map(text.language()::directed).collect(Collectors.joining("\n"));
        return body + "\n" + linkLines + (own.isEmpty() ? "" : "\n" + own + "\n")
                + (end.isEmpty() ? "" : "\n-- \n" + end + "\n");
    }

    private static MimeBodyPart part(String text, String type) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(text, UTF_8, type.substring("text/".length()));
        return part;
    }

    private MimeBodyPart calendar(ReservationEvent event, String target) throws MessagingException {
        String type = "text/calendar; charset=UTF-8; method=" + event.method();
        var part = new MimeBodyPart();
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(event.file(from.getAddress(), target), type)));
        part.setHeader("Content-Type", type);
        return part;
    }
}
