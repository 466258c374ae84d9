package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.feature.messages.SampleLoanMessages;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders emails in a browser, and saves screenshots in target/pictures/mail. */
@NeedsBrowser
@Tier.Release
class MailScreenshotsTest {

    private static final String REASON =
            "Die Heizung ist ausgefallen: https://bibliothek.uni.example/aktuelles/heizungsausfall_im_lesesaal";

    private static final Map<String, MessageContent> BY_NAME = Map.of(
            "en", letter("en", SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 1, "")),
            "de", letter("de", SampleMessages.notice(PersonalNotice.Kind.CANCELLED, 2, REASON)),
            "zh", letter("zh", SampleMessages.notice(PersonalNotice.Kind.CHECK_IN_SOON, 3, "")),
            "listed", SampleLoanMessages.of(LoanUpdate.Step.APPLICATION_LISTED, "de"));

    @Test
    void emailsFitAllScreenWidthsAndAreReadableInDarkMode(@TempDir Path folder) throws Exception {
        try (var browser = new Browser(360, 480)) {
            for (String colours : List.of("light", "dark")) {
                for (String mail : BY_NAME.keySet()) {
                    browser.open(Files.writeString(folder.resolve(mail + ".html"), html(BY_NAME.get(mail)))
                            .toUri());
                    for (int width : List.of(200, 360, 900)) {
                        String name = mail + "-" + colours + "-" + width;
                        browser.resize(width, 480);
                        browser.picture(Path.of("target/pictures/mail", name + ".png"));
                        assertThat(browser.isWiderThanWindow()).as(name).isFalse();
                    }
                    assertThat(browser.barriers()).noneMatch(barrier -> barrier.contains("contrast"));
                }
                browser.goDark();
            }
        }
    }

    private static MessageContent letter(String language, PersonalNotice notice) {
        User reader = SampleMessages.reader(language);
        var links = new MessageLinks(
                URI.create(SampleMessages.LIBRARY.siteUrl()),
                new ActionLinks(() -> new byte[32]),
                Translations::bundled);
        return new MessageContent(
                "1",
                notice,
                reader,
                Optional.of(SampleMessages.PLACE),
                SampleMessages.LIBRARY,
                links.create(reader, notice, Scope.ALL, ActionLinks.linksFor(notice)),
                Optional.empty());
    }

    private static String html(MessageContent letter) throws Exception {
        var settings = MailServers.settings(MailSettings.Server.parse("smtp://localhost"), 1);
        MimeMessage mail =
                new MailWriter(Session.getInstance(new Properties()), settings).write(letter, "ann@uni.example");
        return ((Multipart) mail.getContent()).getBodyPart(1).getContent().toString();
    }
}
