package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the visibility of each detail, because anybody can read the public ones without signing in. */
class LibraryDetailTest {

    @Test
    void onlyBrandingLinksAndDefaultLanguageArePublic() {
        assertThat(LibraryDetail.publicValues())
                .containsExactly(
                        LibraryDetail.COLOUR,
                        LibraryDetail.LOGO,
                        LibraryDetail.IMPRINT_URL,
                        LibraryDetail.PRIVACY_URL,
                        LibraryDetail.ACCESSIBILITY_URL,
                        LibraryDetail.DEFAULT_LANGUAGE);
    }

    @Test
    void detailsThatOtherFeaturesStoreAreInternal() {
        var publicDetails = EnumSet.copyOf(List.of(LibraryDetail.publicValues()));

        assertThat(EnumSet.complementOf(publicDetails))
                .containsExactlyInAnyOrder(
                        LibraryDetail.UNUSED_MONTHS,
                        LibraryDetail.USE_NOTED_SINCE,
                        LibraryDetail.TERMS_VERSION,
                        LibraryDetail.TERMS_TEXT,
                        LibraryDetail.TERMS_URL,
                        LibraryDetail.AUDITED,
                        LibraryDetail.TERMS_TRANSLATIONS,
                        LibraryDetail.PUBLIC_ROOM_TIMES,
                        LibraryDetail.MESSAGE_CHANNELS,
                        LibraryDetail.EARLY_REMINDER_HOURS,
                        LibraryDetail.SEAT_FEATURES,
                        LibraryDetail.NOTICE_TEXT,
                        LibraryDetail.NOTICE_END_TIME);
    }
}
