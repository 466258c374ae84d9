package dlsms.core.model;

import static dlsms.core.model.value.MessageChannel.MAIL;
import static dlsms.core.model.value.MessageChannel.PHONE;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        assertThat(MessagePreferences.channelsFor(who(""), PersonalNotice.Kind.SEAT_FREE, MessageDefaults.BUILT_IN))
                .containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessagePreferences.channelsFor(
                        who("reminders:mail"), PersonalNotice.Kind.CANCELLED, MessageDefaults.BUILT_IN))
                .containsExactlyInAnyOrder(MAIL, PHONE);
        assertThat(MessagePreferences.channelsFor(
                        who(""), MessagePreferences.Group.REMINDERS, MessageDefaults.BUILT_IN))
                .containsExactly(PHONE);
        assertThat(MessagePreferences.channelsFor(
                        who(""), MessagePreferences.Group.RESERVATIONS, MessageDefaults.BUILT_IN))
                .isEmpty();
    }

    @Test
    void preferenceAppliesOnlyToItsNoticeGroup() {
        User user = who("offers:none changes:mail account:phone");
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.SEAT_FREE, MessageDefaults.BUILT_IN))
                .isEmpty();
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.MOVED, MessageDefaults.BUILT_IN))
                .containsExactly(MAIL);
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.BLOCKED, MessageDefaults.BUILT_IN))
                .containsExactly(PHONE);
    }

    @Test
    void ownChoiceWinsOverTheLibraryEvenIfItEqualsTheBuiltInChannels() {
        var defaults = new MessageDefaults("reminders:mail reservations:mail", 24);
        // Release 1.0.0 stored this for a user who turned confirmations on and off again.
        User user = who("reservations:none");

        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.OWN_RESERVED, defaults))
                .isEmpty();
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.EARLY_REMINDER, defaults))
                .containsExactly(MAIL);
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.SEAT_FREE, defaults))
                .containsExactlyInAnyOrder(MAIL, PHONE);
    }

    @Test
    void libraryCannotTurnOffWarningsAboutAnAccount() {
        var defaults = MessageDefaults.of(Map.of(MessagePreferences.Group.ACCOUNT, Set.of()), 0);

        assertThat(MessagePreferences.channelsFor(who(""), PersonalNotice.Kind.BLOCKED, defaults))
                .isEmpty();
        assertThat(MessagePreferences.channelsFor(who(""), PersonalNotice.Kind.PASSWORD_SET, defaults))
                .contains(MAIL);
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
