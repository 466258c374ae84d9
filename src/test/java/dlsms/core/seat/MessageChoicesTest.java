package dlsms.core.seat;

import static dlsms.core.seat.value.MessageChannel.MAIL;
import static dlsms.core.seat.value.MessageChannel.PHONE;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageChoicesTest {

    private static User who(String choices) {
        var ann = new User(new UserId(1), "s1", "Ann", "", Role.STUDENT, Instant.EPOCH, AccountStanding.NEW);
        return UserChange.NONE.with(ProfileField.MESSAGES, Optional.of(choices)).of(ann);
    }

    @Test
    void defaultChannelsApplyIfNoPreferenceIsSet() {
        assertThat(MessageChoices.of(who(""), PersonalNotice.Kind.SEAT_FREE)).containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessageChoices.of(who("reminders:mail"), PersonalNotice.Kind.CANCELLED))
                .containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessageChoices.of(who(""), MessageChoices.Group.REMINDERS)).containsExactly(PHONE);
        assertThat(MessageChoices.of(who(""), MessageChoices.Group.RESERVATIONS))
                .isEmpty();
    }

    @Test
    void preferenceAppliesOnlyToItsNoticeGroup() {
        User user = who("offers:none changes:mail account:phone");
        assertThat(MessageChoices.of(user, PersonalNotice.Kind.SEAT_FREE)).isEmpty();
        assertThat(MessageChoices.of(user, PersonalNotice.Kind.MOVED)).containsExactly(MAIL);
        assertThat(MessageChoices.of(user, PersonalNotice.Kind.BLOCKED)).containsExactly(PHONE);
    }

    @Test
    void longestPossiblePreferenceListIsValid() {
        String all = Stream.of("offers", "reminders", "changes", "reservations", "account")
                .map(group -> group + ":mail+phone")
                .reduce((one, other) -> one + " " + other)
                .orElseThrow();
        assertThat(ProfileField.MESSAGES.problem(all)).isEmpty();
        assertThat(ProfileField.MESSAGES.problem("")).isEmpty();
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
        assertThat(ProfileField.MESSAGES.problem(text)).isPresent();
    }
}
