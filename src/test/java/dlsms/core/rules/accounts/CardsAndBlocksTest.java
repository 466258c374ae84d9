package dlsms.core.rules.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a card identifies one account, and what a block of staff means. */
class CardsAndBlocksTest {

    private static final UserId ANN = new UserId(1);
    private static final UserId BEN = new UserId(2);

    private final Library library = Library.open();

    private static UserChange card(String number) {
        return UserChange.NONE.with(ProfileField.CARD, Optional.of(number));
    }

    private Outcome change(UserId user, UserChange change) {
        return library.does(new LibraryCommand.ChangeUser(user, change));
    }

    /** Stores an account that no command can produce, but that existing libraries may have. */
    private void storeUnchecked(UserId id, UserChange change) {
        library.state.apply(LibraryEvent.Changed.updated(Cause.USER_CHANGED, user(id), change.applyTo(user(id))));
    }

    private User user(UserId id) {
        return library.state.user(id).orElseThrow();
    }

    private Optional<UserId> holder(String card) {
        return library.state.userByField(ProfileField.CARD, card).map(User::id);
    }

    @Test
    void cardOfAnotherAccountIsRefusedButStoredDuplicatesRemain() {
        storeUnchecked(ANN, card("4711"));
        storeUnchecked(BEN, card("4711"));

        assertThat(change(BEN, card("4711"))).isInstanceOf(Outcome.Changed.class);
        change(BEN, card("4712"));
        assertThat(change(BEN, card("4711"))).isEqualTo(Refusal.CARD_TAKEN.rejected());
        assertThat(holder("4711")).contains(ANN);
    }

    @Test
    void cardsThatDifferOnlyInSeparatorsAreTheSame() {
        change(ANN, card("73-00 518"));

        assertThat(change(BEN, card("7300518"))).isEqualTo(Refusal.CARD_TAKEN.rejected());
        assertThat(change(ANN, card("7300518"))).isInstanceOf(Outcome.Changed.class);
        library.does(
                new LibraryCommand.ImportUsers(List.of(new LibraryCommand.UserRow("S2", card("73:00:518"), "")), 1));
        assertThat(user(ANN).details().card()).isEmpty();
    }

    @Test
    void blockFromBeforeTheUpgradeCountsAsOneByStaff() {
        Library old = Library.openAt(Level.OLDEST);
        old.does(importOfAnn(true));
        old.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        old.does(importOfAnn(true));
        old.does(importOfAnn(false));

        assertThat(old.state.user(ANN).orElseThrow().details().isBlocked()).isTrue();
    }

    private static LibraryCommand importOfAnn(boolean isBlocked) {
        var row = new LibraryCommand.UserRow("S1", UserChange.NONE.withBlocked(Optional.of(isBlocked)), "");
        return new LibraryCommand.ImportUsers(List.of(row), 1);
    }

    @Test
    void importTakesACardFromItsPreviousHolder() {
        change(ANN, card("1"));
        change(BEN, card("2"));
        library.does(new LibraryCommand.ImportUsers(
                List.of(
                        new LibraryCommand.UserRow(user(ANN).studentId(), card("2"), ""),
                        new LibraryCommand.UserRow(user(BEN).studentId(), card("1"), "")),
                1));
        assertThat(Stream.of("1", "2").map(this::holder)).containsExactly(Optional.of(BEN), Optional.of(ANN));

        library.does(new LibraryCommand.ImportUsers(List.of(new LibraryCommand.UserRow("new", card("1"), "")), 1));
        assertThat(user(BEN).details().card()).isEmpty();
        assertThat(holder("1")).isPresent();
    }

    @Test
    void cardIsFoundHoweverAReaderWritesItAndAnExactMatchWins() {
        change(ANN, card("04A21B"));
        assertThat(Stream.of("04:a2:1b", "04 A2 1B", "4a21b", "00-04-A2-1B").map(this::holder))
                .containsOnly(Optional.of(ANN));

        storeUnchecked(BEN, card("4A21B"));
        assertThat(Stream.of("04A21B", "4A21B", "04:A2:1B").map(this::holder))
                .containsExactly(Optional.of(ANN), Optional.of(BEN), Optional.empty());
    }

    @Test
    void storedBlockThatLeftTheRightsKeepsThem() {
        UserChange block = UserChange.NONE.withBlocked(Optional.of(true));
        storeUnchecked(ANN, block.role(Optional.of(Role.STAFF)));
        change(ANN, block.with(ProfileField.CARD, Optional.of("1")));
        change(BEN, block.role(Optional.of(Role.STAFF)));

        assertThat(user(ANN).rights().has(Permission.FULL)).isTrue();
        assertThat(user(BEN).rights()).isEqualTo(Rights.NONE);
    }
}
