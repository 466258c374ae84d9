package dlsms.core.model;

import static dlsms.core.model.value.MessageChannel.MAIL;
import static dlsms.core.model.value.MessageChannel.PHONE;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessagePreferencesTest {

    private static User who(String choices) {
        var ann = new User(new UserId(1), "s1", "Ann", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW);
        return UserChange.NONE.with(ProfileField.MESSAGES, Optional.of(choices)).applyTo(ann);
    }

    @Test
    void defaultChannelsApplyIfNoPreferenceIsSet() {
        assertThat(MessagePreferences.channelsFor(who(""), PersonalNotice.Kind.SEAT_FREE))
                .containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessagePreferences.channelsFor(who("reminders:mail"), PersonalNotice.Kind.CANCELLED))
                .containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessagePreferences.channelsFor(who(""), MessagePreferences.Group.REMINDERS))
                .containsExactly(PHONE);
        assertThat(MessagePreferences.channelsFor(who(""), MessagePreferences.Group.RESERVATIONS))
                .isEmpty();
    }

    @Test
    void preferenceAppliesOnlyToItsNoticeGroup() {
        User user = who("offers:none changes:mail account:phone");
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.SEAT_FREE))
                .isEmpty();
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.MOVED))
                .containsExactly(MAIL);
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.BLOCKED))
                .containsExactly(PHONE);
    }

    @Test
    void longestPossiblePreferenceListIsValid() {
        String all = Stream.of("offers", "reminders", "changes", "reservations", "account")
                .map(group -> group + ":mail+phone")
                .reduce((one, other) -> one + " " + other)
                .orElseThrow();
        assertThat(ProfileField.MESSAGES.validate(all)).isEmpty();
        assertThat(ProfileField.MESSAGES.validate("")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "offers",
                "offers:",
                "offers:sms",
                "offers:phone+mail",
                "offers:mail,phone",
                "offers:mail  account:none",
                "seats:mail",
                "offers:mail offers:none"
            })
    void malformedPreferencesAreRefused(String text) {
        assertThat(ProfileField.MESSAGES.validate(text)).isPresent();
    }
}
