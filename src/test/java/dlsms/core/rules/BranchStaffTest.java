package dlsms.core.rules;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** User 2 is staff of the branch Main, which has seats 1 and 2. Seat 3 is in another branch. */
class BranchStaffTest {

    private static final UserId ANN = new UserId(1);
    private static final UserId BEN = new UserId(2);

    private final Library library = Library.open();

    @BeforeEach
    void open() {
        library.does(new LibraryCommand.AddSeat("Science", "Silent", true, false, false));
        assertThat(worksAt(List.of("main "))).isInstanceOf(Outcome.Changed.class);
    }

    private Outcome worksAt(List<String> branches) {
        return library.does(new LibraryCommand.ChangeUser(
                BEN, UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(branches)))));
    }

    private Outcome ben(LibraryCommand command) {
        return library.does(student(2), command);
    }

    private static LibraryCommand.Reserve forAnn(int seat) {
        return new LibraryCommand.Reserve(ANN, new SeatId(seat), hours(1, 2));
    }

    @Test
    void branchStaffActForUsersOnlyInTheirOwnBranch() {
        var made = (Outcome.Reserved) ben(forAnn(1));
        assertThat(ben(forAnn(3))).isEqualTo(Refusal.NOT_ALLOWED.rejected());

        Reservation elsewhere = library.reserved(1, 3, hours(3, 4));
        assertThat(ben(new LibraryCommand.Cancel(elsewhere.id()))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.Move(made.reservation().id(), new SeatId(3))))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.Cancel(made.reservation().id()))).isInstanceOf(Outcome.Cancelled.class);
    }

    @Test
    void branchStaffConfigureOnlyTheirOwnBranch() {
        var values = new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 60));
        assertThat(ben(new LibraryCommand.SetBookingRules(new Scope("Main", ""), values)))
                .isInstanceOf(Outcome.Changed.class);
        assertThat(ben(new LibraryCommand.SetBookingRules(new Scope("Science", ""), values)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.SetBookingRules(Scope.ALL, values)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)))
                .isInstanceOf(Outcome.SeatAdded.class);
        assertThat(ben(new LibraryCommand.AddSeat("New", "Silent", true, false, false)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void staffCannotBeAssignedToABlankBranchName() {
        var stored = Library.open();
        stored.state.restore(new Seat(new SeatId(3), "", "Silent", true, false, false, "", SeatDetails.DEFAULT));
        for (String typed : List.of("", " ")) {
            assertThat(stored.does(new LibraryCommand.ChangeUser(
                            BEN, UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of(typed)))))))
                    .isEqualTo(Refusal.BRANCH_UNKNOWN.rejected());
        }
    }

    @Test
    void branchStaffCannotManageAccountsOrTheCluster() {
        assertThat(ben(new LibraryCommand.ChangeUser(
                        BEN, UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of("Science")))))))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.SetPassword(ANN, "hash"))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.EraseUser(ANN))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(ben(new LibraryCommand.Tick())).isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void staffRemovedFromABranchLoseTheirRights() {
        assertThat(worksAt(List.of("Nowhere"))).isEqualTo(Refusal.BRANCH_UNKNOWN.rejected());
        worksAt(List.of());
        assertThat(ben(forAnn(1))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }
}
