package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import dlsms.browser.PseudoLocale;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.feature.messages.SampleLoanMessages;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.push.PushNotification;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.language.LanguageFiles;
import dlsms.integration.language.Translations;
import jakarta.mail.BodyPart;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the headers and content of emails as they arrive in the recipient's mailbox. */
class MailWriterTest {

    private final GreenMail server = MailServers.of("smtp");
    private MailSender sender;

    @BeforeEach
    void start() {
        server.start();
        server.setUser("library", "secret");
        var address = MailSettings.Server.parse(
                "smtp://library@127.0.0.1:" + server.getSmtp().getPort() + "?tls=off");
        sender = new MailSender(new MailSettings(
                address,
                Optional.of("secret"),
                "seats@uni.example",
                Optional.of("Auskunft Süd <help@uni.example>"),
                Optional.empty(),
                100,
                Optional.empty(),
                new EhloName(Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty()));
    }

    @AfterEach
    void stop() {
        sender.close();
        server.stop();
    }

    private MimeMessage arrived(MessageContent letter) {
        assertThat(sender.send(letter, "ann@uni.example")).isEqualTo(new DeliveryResult.Sent());
        return server.getReceivedMessages()[server.getReceivedMessages().length - 1];
    }

    private static List<BodyPart> parts(MimeMessage mail) throws Exception {
        var parts = (MimeMultipart) mail.getContent();
        assertThat(parts.getContentType()).startsWith("multipart/alternative");
        return java.util.stream.IntStream.range(0, parts.getCount())
                .<BodyPart>mapToObj(i -> {
                    try {
                        return parts.getBodyPart(i);
                    } catch (jakarta.mail.MessagingException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .toList();
    }

    @Test
    void headersNameTheSenderAndMarkTheEmailAsAutomatic() throws Exception {
        MimeMessage mail = arrived(SampleMessages.of(PersonalNotice.Kind.SEAT_FREE, "zh"));

        assertThat(mail.getSubject()).isEqualTo("座位 A5 已空出，请在 14:10 前确认");
        assertThat(mail.getFrom()).containsExactly(new InternetAddress("seats@uni.example", "University Library"));
        assertThat(((InternetAddress) mail.getReplyTo()[0]).getPersonal()).isEqualTo("Auskunft Süd");
        assertThat(mail.getMessageID()).isEqualTo("<1-1-mail@uni.example>");
        assertThat(mail.getSentDate()).isNotNull();
        assertThat(mail.getHeader("Auto-Submitted", null)).isEqualTo("auto-generated");
        assertThat(mail.getHeader("X-Auto-Response-Suppress", null))
                .contains("OOF")
                .doesNotContain("All", "NDR");
        assertThat(mail.getHeader("List-Unsubscribe", null)).isEqualTo("<https://seats.uni.example/#me>");
    }

    @Test
    void closingWaitsForAnEmailThatIsBeingSent() {
        try (var codes = new AccountMailSender(sender, Translations::bundled)) {
            codes.send(SampleMessages.offer(3).recipient(), "ann@uni.example", "123456");
        }
        assertThat(server.getReceivedMessages()).hasSize(1);
    }

    @Test
    void resentEmailHasTheSameMessageId() throws Exception {
        String first = arrived(SampleMessages.offer(3)).getMessageID();

        assertThat(arrived(SampleMessages.offer(3)).getMessageID()).isEqualTo(first);
        assertThat(arrived(SampleMessages.offer(4)).getMessageID()).isNotEqualTo(first);
    }

    @Test
    void plainTextAndHtmlPartsHaveTheSameContent() throws Exception {
        List<BodyPart> parts = parts(arrived(SampleMessages.of(PersonalNotice.Kind.SEAT_FREE, "de")));

        assertThat(parts).hasSize(2);
        assertThat(parts.get(0).getContent().toString().replace("\r", "")).isEqualTo("""
                Platz A5 ist frei: bis 14:10 annehmen
                Nehmen Sie das Angebot bis 14:10 an, sonst verfällt es, und Ihr Eintrag auf der Warteliste endet.
                Platz A5 · Reading room · Etage 2 · Main library

                Annehmen:
                https://seats.uni.example/do#x=1&y=2

                --\s
                University Library
                E-Mail-Einstellungen ändern https://seats.uni.example/#me
                """);
        assertThat(parts.get(1).getContent().toString())
                .contains("<html lang=\"de\" dir=\"ltr\">")
                .contains("Platz A5 ist frei: bis 14:10 annehmen</h1>")
                .contains("href=\"https://seats.uni.example/do#x=1&amp;y=2\"")
                .doesNotContainPattern("\\{[a-z]+}");
    }

    @Test
    void userInputIsEscapedInHeadersAndHtml() throws Exception {
        var place = new MessageContent.SeatLocation(
                "A5\r\nBcc: all@uni.example", "<script>alert(1)</script>", "\"2\"", "K&R");
        PersonalNotice notice = SampleMessages.notice(PersonalNotice.Kind.CANCELLED, 1, "{subject} $1 </p><img src=x>");
        MimeMessage mail = arrived(SampleMessages.of(notice, "en", place));

        assertThat(mail.getSubject()).startsWith("Your reservation for seat A5 Bcc: all@uni.example is cancelled");
        assertThat(mail.getHeader("Bcc")).isNull();
        assertThat(mail.getAllRecipients()).hasSize(1);
        assertThat(parts(mail).get(1).getContent().toString())
                .contains("&lt;script&gt;alert(1)&lt;/script&gt; · &quot;2&quot; · K&amp;R")
                .contains("{subject} $1 &lt;/p&gt;&lt;img src=x&gt;")
                .doesNotContain("<script")
                .doesNotContain("<img");
    }

    @Test
    void cancellationEmailIncludesACalendarCancellation() throws Exception {
        BodyPart calendar = parts(arrived(SampleMessages.of(PersonalNotice.Kind.CANCELLED, "en")))
                .get(2);

        assertThat(calendar.getContentType()).contains("text/calendar").contains("method=CANCEL");
        try (InputStream file = calendar.getInputStream()) {
            assertThat(new String(file.readAllBytes(), StandardCharsets.UTF_8)).contains("METHOD:CANCEL");
        }
    }

    @Test
    void malformedAddressIsAPermanentFailure() {
        assertThat(sender.send(SampleMessages.offer(1), "ann@@uni..example"))
                .isInstanceOf(DeliveryResult.PermanentFailure.class);
        assertThat(sender.sendTest("nobody")).isInstanceOf(DeliveryResult.PermanentFailure.class);
    }

    @Test
    void confirmationCodeIsSentInTheRecipientsLanguage() throws Exception {
        new AccountMailSender(sender, Translations::bundled)
                .send(SampleMessages.reader("de"), "new@uni.example", "482913");

        assertThat(server.getReceivedMessages()[0].getSubject()).startsWith("482913 ist Ihr Bestätigungscode");
    }

    @Test
    void noEnglishRemainsInEmailsOfAnAddedLanguage() throws Exception {
        String tag = PseudoLocale.TAG;
        var own = Translations.withCustomTexts(
                Map.of(tag, LanguageFiles.parse(PseudoLocale.file().getBytes(StandardCharsets.UTF_8))));
        var library = new MessageContent.Library(
                "", "", SampleMessages.LIBRARY.zone(), SampleMessages.LIBRARY.calendarIds(), own);
        Stream<MessageContent> ofSeats = Stream.of(PersonalNotice.Kind.values())
                .filter(kind -> kind != PersonalNotice.Kind.LOAN && !kind.isOnlyForWebhooks())
                .map(kind -> SampleMessages.of(kind, tag));
        Stream<MessageContent> ofLoans =
                Stream.of(LoanUpdate.Step.values()).map(step -> SampleLoanMessages.of(step, tag));
        String data = "Reading room|Main library|Rooms|Basement|Lockers 2027|drand round|Lotto 6 aus|https\\S+|\\w{64}";

        assertThat(Stream.concat(ofSeats, ofLoans)).allSatisfy(usual -> {
            var text = MessageText.of(new MessageContent(
                    "1", usual.notice(), usual.recipient(), usual.location(), library, List.of(), usual.loan()));
            assertThat((text.subject() + text.advice() + text.details()).replaceAll(data, ""))
                    .contains("⟦")
                    .doesNotContainPattern("[a-z]{2}");
        });
    }

    @Test
    void ownRightToLeftLanguageAndParagraphReachEveryPart() throws Exception {
        var own = Translations.withCustomTexts(Map.of(
                "ar",
                Map.of(
                        "language:direction",
                        "rtl",
                        "language:formats",
                        "ar-EG",
                        "email:paragraph",
                        "<b>شكرا</b>\n$1")));
        MessageContent usual = SampleMessages.of(PersonalNotice.Kind.RESERVED, "ar");
        var library = new MessageContent.Library(
                "", "", usual.library().zone(), usual.library().calendarIds(), own);
        var letter = new MessageContent(
                "1", usual.notice(), usual.recipient(), usual.location(), library, List.of(), Optional.empty());
        MimeMessage mail = arrived(letter);
        assertThat(mail.getContentLanguage()).containsExactly("ar");
        assertThat(mail.getSubject()).startsWith("\u200f").contains("ديسمبر");
        List<BodyPart> parts = parts(mail);
        assertThat(parts.get(0).getContent().toString()).contains("\u200f<b>شكرا</b>");
        assertThat(parts.get(1).getContent().toString())
                .contains("lang=\"ar\" dir=\"rtl\"", "align=\"right\"", "&lt;b&gt;شكرا&lt;/b&gt;<br>$1");
        assertThat(new String(parts.get(2).getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("SUMMARY;LANGUAGE=ar:\u200f");
        assertThat(PushNotification.of(letter).toJson()).contains("\"lang\":\"ar\",\"dir\":\"rtl\"");
    }
}
