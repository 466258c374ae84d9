package dlsms.core.rules.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountLinkTest {

    private static final ExternalIdentity ANN = new ExternalIdentity("https://login.uni.example", "ann");

    private final Library library = new Library(Policy.DEFAULT);

    private Outcome comes(ExternalIdentity who, String studentId, Optional<Role> role, String proof) {
        var told = UserChange.ofBasicFields(Optional.empty(), role, Optional.empty());
        return library.does(new LibraryCommand.LinkPerson(who, studentId, "Ann", told, proof));
    }

    private User linked(ExternalIdentity who, String studentId) {
        assertThat(comes(who, studentId, Optional.empty(), "")).isInstanceOf(Outcome.Changed.class);
        return library.state.userByIdentity(who).orElseThrow();
    }

    private User imported(String studentId) {
        library.does(new LibraryCommand.ImportUsers(
                List.of(new LibraryCommand.UserRow(studentId, UserChange.NONE, "code")), 3));
        return library.state.userByStudentId(studentId).orElseThrow();
    }

    @Test
    void linkedUserKeepsTheAccountWhenTheStudentIdChanges() {
        User account = imported("s1");
        assertThat(linked(ANN, "S1").id()).isEqualTo(account.id());
        int events = library.events.size();
        assertThat(linked(ANN, "s1").studentId()).isEqualTo("s1");
        assertThat(library.events).hasSize(events);

        assertThat(linked(ANN, "s9"))
                .matches(user -> user.id().equals(account.id())
                        && user.studentId().equals("s9")
                        && user.name().equals("s1"));
        assertThat(library.state.userByStudentId("s1")).isEmpty();
    }

    @Test
    void linkingDoesNotTakeAnotherAccountsStudentId() {
        User account = linked(ANN, "s1");
        User other = imported("s2");
        assertThat(linked(ANN, "s2")).isEqualTo(account);
        assertThat(library.state.userByStudentId("s2")).contains(other);
    }

    @Test
    void erasedUserGetsANewAccountOnReturning() {
        User account = linked(ANN, "s1");
        library.does(new LibraryCommand.EraseUser(account.id()));
        assertThat(library.state.userByIdentity(ANN)).isEmpty();
        assertThat(library.state.user(account.id()).orElseThrow().details().identities())
                .isEmpty();
        assertThat(library.events.getLast().toString()).doesNotContain(ANN.subject());
        assertThat(linked(ANN, "s1").id()).isNotEqualTo(account.id());
    }

    /** Otherwise, an impostor who registered with the student's ID could still sign in with the password. */
    @Test
    void linkingWithAOneTimeCodeRemovesThePassword() {
        library.does(new LibraryCommand.Register("s1", "Thief", "hash", Role.STUDENT));
        var id = new UserId(1);
        library.does(new LibraryCommand.SetCode(id, "code", 3));
        assertThat(comes(ANN, "s1", Optional.empty(), "code")).isInstanceOf(Outcome.Changed.class);

        User user = library.state.userByIdentity(ANN).orElseThrow();
        assertThat(user.passwordHash()).isEmpty();
        assertThat(user.details().signedOutTime()).contains(library.now());
        assertThat(user.details().signInCode()).isEmpty();
    }

    @Test
    void linkingWithThePasswordKeepsThePassword() {
        library.does(new LibraryCommand.Register("s1", "Ann", "hash", Role.STAFF));
        assertThat(comes(ANN, "s1", Optional.empty(), "other")).isEqualTo(Refusal.LINK_NEEDS_PASSWORD.rejected());
        comes(ANN, "s1", Optional.of(Role.STUDENT), "hash");
        assertThat(library.state.userByIdentity(ANN).orElseThrow())
                .matches(user -> user.passwordHash().equals("hash") && user.role() == Role.STAFF);
    }

    /** A university that changes its sign-in service does not have to link all accounts again. */
    @Test
    void accountCanBeLinkedToSeveralSignInServices() {
        User account = linked(ANN, "s1");
        for (int number = 1; number <= 5; number++) {
            assertThat(linked(new ExternalIdentity("service " + number, "ann"), "s1")
                            .id())
                    .isEqualTo(account.id());
        }
        assertThat(library.state.user(account.id()).orElseThrow().details().identities())
                .extracting(ExternalIdentity::issuer)
                .containsExactly("service 2", "service 3", "service 4", "service 5");
        assertThat(library.state.userByIdentity(ANN)).isEmpty();
    }
}
