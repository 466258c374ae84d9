package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.feature.messages.delivery.MessageProducerFixture;
import dlsms.feature.messages.text.MessageText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountEndMailTest extends MessageProducerFixture {

    @Test
    void accountEndEmailIgnoresOptOutsAndIsSkippedIfTheAccountIsKept() {
        UserChange silent = UserChange.NONE.with(ProfileField.MESSAGES, Optional.of("account:none"));
        does(Actor.SYSTEM, new LibraryCommand.ChangeUser(ANN, silent));
        switchOn();
        does(Actor.SYSTEM, new AccountCommand.EndAccounts(List.of(ANN, BEN), 30));
        does(Actor.SYSTEM, new AccountCommand.NoteUse(List.of(BEN)));

        awaitLetters(PersonalNotice.Kind.ACCOUNT_ENDS);

        assertThat(mail.letters).singleElement().satisfies(letter -> {
            assertThat(letter.recipient().id()).isEqualTo(ANN);
            assertThat(letter.notice().until()).contains(letter.notice().time().plus(Duration.ofDays(30)));
            assertThat(MessageText.of(letter).subject()).matches("Your library seat account expires on \\w+ \\d+ \\w+");
        });
    }
}
