package dlsms.feature.messages.text;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Scope;
import dlsms.feature.messages.SampleMessages;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessageLinksTest {

    private static final String PLACE = "?branch=Law+%26+Arts&area=Hall+%231";

    private static String pageOf(Kind kind) {
        var links = new MessageLinks(
                URI.create("https://seats.uni.example"), new ActionLinks(() -> new byte[32]), Translations::bundled);
        var place = new Scope("Law & Arts", "Hall #1");
        URI url = links.create(SampleMessages.reader("en"), SampleMessages.notice(kind, 12, ""), place, List.of())
                .getFirst()
                .url();
        return url.getRawPath() + "#" + url.getRawFragment();
    }

    @Test
    void everyPageLinkNamesItsPlaceUnlessItIsAboutTheAccountOrOneRequest() {
        for (Kind kind : Kind.values()) {
            String page = pageOf(kind);
            if (!Set.of("/#me", "/staff#approvals/12").contains(page)) {
                assertThat(page).as(kind.name()).contains(PLACE);
            }
        }
    }

    @Test
    void pageLinkNamesTheStayOrItsPeriod() {
        assertThat(pageOf(Kind.MOVED)).isEqualTo("/#mine/12" + PLACE);
        assertThat(pageOf(Kind.CANCELLED))
                .isEqualTo("/#seats" + PLACE + "&from="
                        + SampleMessages.TIME.start().getEpochSecond() + "&until="
                        + SampleMessages.TIME.end().getEpochSecond());
        assertThat(pageOf(Kind.SEAT_FREE)).isEqualTo("/#mine" + PLACE);
        assertThat(pageOf(Kind.LENT_SEAT_CLOSED)).isEqualTo("/#loans" + PLACE);
    }
}
