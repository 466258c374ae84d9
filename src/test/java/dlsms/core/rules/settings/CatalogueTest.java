package dlsms.core.rules.settings;

import static dlsms.core.rules.Library.STAFF;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetention;
import dlsms.core.model.Outcome;
import dlsms.core.model.Ownership;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CatalogueTest {

    private static final Actor STRANGER = new Actor(new UserId(0), Role.STUDENT, "stranger");

    private Library library = new Library(Policy.DEFAULT);

    @Test
    void clusterIsInitializedOnlyOnce() {
        var first = new Cluster("one", new byte[] {1});
        var second = new Cluster("two", new byte[] {2});

        assertThat(library.does(Actor.SYSTEM, new LibraryCommand.InitializeCluster(first)))
                .isEqualTo(new Outcome.Done());
        assertThat(library.does(Actor.SYSTEM, new LibraryCommand.InitializeCluster(second)))
                .isEqualTo(new Outcome.Done());
        assertThat(library.state.cluster()).contains(first);
        assertThat(library.events).containsOnlyOnce(new LibraryEvent.ClusterInitialized(first));
    }

    @Test
    void newClusterKeepsNamesFor400Days() {
        library.does(Actor.SYSTEM, new LibraryCommand.InitializeCluster(new Cluster("one", new byte[] {1})));

        assertThat(library.state.retention().names().days()).isEqualTo(400);
    }

    @Test
    void upgradedClusterKeepsNamesAndIsUndecidedUntilAPeriodIsSet() {
        library = Library.openAt(Level.OLDEST);
        library.does(Actor.SYSTEM, new LibraryCommand.InitializeCluster(new Cluster("one", new byte[] {1})));
        library.does(Actor.SYSTEM, new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        assertThat(library.state.retention().names().isUndecided()).isTrue();

        library.does(new NameRetentionCommand.KeepNames(0));

        assertThat(library.state.retention().names()).isEqualTo(new NameRetention(0, Instant.EPOCH, true));
    }

    @Test
    void anyoneCanRegisterAndUserIdsStartAtOne() {
        Outcome outcome = library.does(STRANGER, new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT));

        var ann = new User(new UserId(1), "S1", "Ann", "hash", Role.STUDENT, library.now(), AccountDetails.NEW)
                .with(Ownership.CLAIMED);
        assertThat(outcome).isEqualTo(new Outcome.Registered(ann));
        assertThat(library.state.user(new UserId(1))).contains(ann);
        assertThat(library.state.userByStudentId("S1")).contains(ann);
        assertThat(library.state.users()).containsExactly(ann);
    }

    @Test
    void duplicateStudentIdIsRefused() {
        library.does(new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT));

        assertThat(library.does(new LibraryCommand.Register("S1", "Ben", "other", Role.STUDENT)))
                .isEqualTo(Refusal.STUDENT_ID_TAKEN.rejected());
        assertThat(library.state.users()).hasSize(1);
    }

    @Test
    void studentIdsAreComparedAfterNormalization() {
        library.does(new LibraryCommand.Register("S1a", "Ann", "hash", Role.STUDENT));

        assertThat(library.does(new LibraryCommand.Register("\uff331A ", "Ben", "other", Role.STUDENT)))
                .isEqualTo(Refusal.STUDENT_ID_TAKEN.rejected());
        assertThat(library.state.userByStudentId(" s1a").map(User::name)).contains("Ann");
    }

    @Test
    void ambiguousStudentIdRequiresAnExactMatch() {
        library = new Library(Policy.DEFAULT);
        storeUnchecked(library, "S1a", "Ann");
        storeUnchecked(library, "s1a", "Ben");

        assertThat(library.state.userByStudentId("S1a").map(User::name)).contains("Ann");
        assertThat(library.state.userByStudentId("s1a").map(User::name)).contains("Ben");
        assertThat(library.state.userByStudentId("S1A")).isEmpty();
    }

    @Test
    void branchAndAreaNamesReuseTheExistingSpelling() {
        library.does(new LibraryCommand.AddSeat(" North Wing ", "Silent", true, false, false));
        library.does(new LibraryCommand.AddSeat("north  wing", "SILENT", true, false, false));

        assertThat(library.state.seats())
                .extracting(seat -> seat.branch() + "/" + seat.area())
                .containsExactly("North Wing/Silent", "North Wing/Silent");
    }

    @Test
    void onlyStaffCanCreateStaffAccounts() {
        var command = new LibraryCommand.Register("S1", "Ann", "hash", Role.STAFF);

        assertThat(library.does(STRANGER, command)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(STAFF, command)).isInstanceOf(Outcome.Registered.class);
        assertThat(library.state.userByStudentId("S1").orElseThrow().isStaff()).isTrue();
    }

    @Test
    void onlyStaffCanAddSeatsAndSeatIdsStartAtOne() {
        var command = new LibraryCommand.AddSeat("Main", "Silent", true, false, false);
        var seat = new Seat(new SeatId(1), "Main", "Silent", true, false, false, "", SeatDetails.DEFAULT);

        assertThat(library.does(student(1), command)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(STAFF, command)).isEqualTo(new Outcome.SeatAdded(seat));
        assertThat(library.state.seats()).containsExactly(seat);
    }

    @Test
    void usersAndSeatsAreLimited() {
        var fewUsers = Library.open(Limits.users(2));
        var fewSeats = Library.open(Limits.seats(2));

        assertThat(fewUsers.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT)))
                .isEqualTo(Refusal.limitReached("usersMax", 2));
        assertThat(fewSeats.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)))
                .isEqualTo(Refusal.limitReached("seatsMax", 2));
    }

    @Test
    void operationEmitsAnEventWithoutChangingState() {
        long before = library.state.hash();

        assertThat(library.does(new LibraryCommand.Operation("hello", "desk")))
                .isEqualTo(new Outcome.Executed("hello"));
        assertThat(library.does(new LibraryCommand.Operation("", ""))).isEqualTo(new Outcome.Executed("noop"));
        assertThat(library.does(student(1), new LibraryCommand.Operation("hello", "")))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.events)
                .containsExactly(
                        new LibraryEvent.OperationExecuted("hello", "desk"),
                        new LibraryEvent.OperationExecuted("noop", ""));
        assertThat(library.state.hash()).isEqualTo(before);
    }

    /** A restarted node must pick the same account. */
    @Test
    void lookupOfADuplicateStudentIdReturnsTheOlderAccount() {
        Library two = Library.open();
        storeUnchecked(two, "S1", "Cem");
        two.does(new LibraryCommand.SetPassword(new UserId(1), "other hash"));

        assertThat(two.state.userByStudentId("S1").map(User::name)).contains("Ann");
        assertThat(two.restarted(Policy.DEFAULT).state.userByStudentId("S1").map(User::name))
                .contains("Ann");
    }

    /** Adds an account even if its student ID is taken. Existing libraries may have such accounts. */
    private static void storeUnchecked(Library library, String studentId, String name) {
        var id = new UserId(library.state.lastIds().user() + 1);
        var user = new User(id, studentId, name, "hash", Role.STUDENT, library.now(), AccountDetails.NEW);
        library.state.apply(LibraryEvent.Changed.added(Cause.USER_REGISTERED, user));
    }
}
