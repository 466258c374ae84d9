package dlsms.core.rules.administration;

import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccountExpiryTest {

    private static final UserId ANN = new UserId(1);
    private static final UserId BEN = new UserId(2);

    private Library library = Library.open();

    private void reviewAfter(int days) {
        library.later(Duration.ofDays(days));
        library.tick();
        library.does(new AccountCommand.ReviewAccounts(all()));
    }

    private List<UserId> all() {
        return library.state.users().stream().map(User::id).toList();
    }

    private List<UserId> ending() {
        return library.state.users().stream()
                .filter(user -> user.lifecycle().expiresAt().isPresent())
                .map(User::id)
                .toList();
    }

    private Outcome register(String studentId) {
        return library.does(new LibraryCommand.Register(studentId, "New", "hash", Role.STUDENT));
    }

    private Slot hourAfter(int days) {
        Instant start = library.now().plus(Duration.ofDays(days));
        return new Slot(start, start.plus(Duration.ofHours(1)));
    }

    @Test
    void accountsNeverExpireAndUseIsNotRecordedByDefault() {
        long before = library.state.hash();
        reviewAfter(4_000);
        library.does(new AccountCommand.NoteUse(all()));
        assertThat(library.state.hash()).isEqualTo(before);
    }

    @Test
    void unusedAccountIsWarnedAndThenErasedAMonthLater() {
        library.later(Duration.ofDays(4_000));
        library.does(new AccountCommand.SetUnusedMonths(12));
        reviewAfter(364);
        assertThat(ending()).isEmpty();
        reviewAfter(2);
        assertThat(ending()).containsExactly(ANN, BEN);
        library.does(new AccountCommand.NoteUse(List.of(BEN)));
        reviewAfter(29);
        assertThat(all()).containsExactly(ANN, BEN);
        int events = library.events.size();
        reviewAfter(1);
        assertThat(all()).containsExactly(BEN);
        assertThat(ending()).isEmpty();
        assertThat(library.events.subList(events, library.events.size()).toString())
                .contains("USER_ERASED")
                .doesNotContain("Ann", "S1");
        assertThat(((Outcome.Registered) register("S1")).user().id()).isEqualTo(new UserId(3));
        assertThat(library.restarted(Policy.DEFAULT).state.hash()).isEqualTo(library.state.hash());
    }

    @Test
    void accountUseIsRecordedAtMostOnceAMonth() {
        library.does(new AccountCommand.SetUnusedMonths(3));
        int events = library.events.size();
        for (int day = 0; day < 300; day++) {
            library.later(Duration.ofDays(1));
            library.does(new AccountCommand.NoteUse(List.of(ANN)));
        }
        assertThat(library.events).hasSize(events + 10);
    }

    @Test
    void disablingAccountExpiryWithdrawsWarnings() {
        library.does(new AccountCommand.SetUnusedMonths(3));
        reviewAfter(100);
        library.does(new AccountCommand.SetUnusedMonths(0));
        reviewAfter(100);
        assertThat(all()).containsExactly(ANN, BEN);
        assertThat(ending()).isEmpty();
    }

    @Test
    void expirySkipsStaffAndDevicesAndUsersWithReservations() {
        library.does(new LibraryCommand.Register("L1", "Lea", "hash", Role.STAFF));
        register("api:gate");
        register("SCREEN-0123456789");
        library.does(new LibraryCommand.ChangeUser(
                BEN, UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of("Main"))))));
        library.reserved(1, 1, hourAfter(300));
        library.does(new AccountCommand.SetUnusedMonths(3));
        reviewAfter(200);
        assertThat(ending()).isEmpty();
        library.does(new AccountCommand.EndAccounts(all(), 1));
        assertThat(ending()).containsExactly(ANN);
        reviewAfter(99);
        assertThat(all()).hasSize(5);
        reviewAfter(2);
        assertThat(all()).hasSize(4).doesNotContain(ANN);
    }

    @Test
    void reimportingAUserCancelsTheScheduledAccountExpiry() {
        library.does(new AccountCommand.EndAccounts(all(), 30));
        library.does(new LibraryCommand.ImportUsers(List.of(new LibraryCommand.UserRow("S2", UserChange.NONE, "")), 3));
        reviewAfter(30);
        assertThat(all()).containsExactly(BEN);
    }

    @Test
    void onlyStaffCanScheduleAccountExpiry() {
        assertThat(library.does(student(1), new AccountCommand.EndAccounts(List.of(BEN), 1)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void expiredAccountsFreeCapacityForNewStudents() {
        library = Library.open(Limits.users(100));
        IntStream.rangeClosed(3, 100).forEach(number -> register("S" + number));
        assertThat(register("N0")).isEqualTo(Refusal.limitReached("usersMax", 100));
        library.does(new AccountCommand.EndAccounts(all().subList(0, 30), 30));
        reviewAfter(30);
        assertThat(all()).hasSize(70);
        IntStream.rangeClosed(1, 30)
                .forEach(number -> assertThat(((Outcome.Registered) register("N" + number))
                                .user()
                                .number())
                        .isEqualTo(100 + number));
        assertThat(register("N0")).isEqualTo(Refusal.limitReached("usersMax", 100));
    }

    @Test
    void erasedAccountFreesItsCapacityButIsRemovedOnlyByAReview() {
        library = Library.open(Limits.users(2));
        library.does(new LibraryCommand.EraseUser(ANN));
        library.later(Duration.ofDays(9));
        assertThat(library.restarted(Limits.users(2)).state.user(ANN)).isPresent();
        assertThat(register("S3")).isInstanceOf(Outcome.Registered.class);
        reviewAfter(0);
        assertThat(all()).containsExactly(BEN, new UserId(3));
    }

    @Test
    void retiredSeatsDoNotCountTowardsTheLimit() {
        library = Library.open(Limits.seats(2));
        var add = new LibraryCommand.AddSeat("Main", "Silent", false, false, false);
        assertThat(library.does(add)).isEqualTo(Refusal.limitReached("seatsMax", 2));
        retire(true);
        assertThat(library.does(add)).isInstanceOf(Outcome.SeatAdded.class);
        assertThat(retire(false)).isEqualTo(Refusal.limitReached("seatsMax", 2));
    }

    private Outcome retire(boolean retired) {
        SeatChange change = SeatChange.builder().retired(retired).build();
        return library.does(new LibraryCommand.ChangeSeat(new SeatId(1), change, LibraryCommand.WhenReserved.REFUSE));
    }

    @Test
    void capacityWarningComesBeforeTheNextStudentIntake() {
        Policy policy = Limits.users(100);
        library = Library.open(policy);
        IntStream.rangeClosed(3, 45).forEach(number -> register("S" + number));
        assertThat(Capacity.of(library.state, policy, library.now()).usersExpected())
                .isZero();
        library.later(Duration.ofDays(200));
        IntStream.rangeClosed(46, 75).forEach(number -> register("S" + number));
        library.later(Duration.ofDays(300));
        assertThat(Capacity.of(library.state, policy, library.now()).areUsersNearlyFull())
                .isFalse();
        library.later(Duration.ofDays(10));
        assertThat(Capacity.of(library.state, policy, library.now()).areUsersNearlyFull())
                .isTrue();
    }
}
