package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.feature.seats.Seats;
import dlsms.integration.auth.FastPasswords;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapTest {

    private static Optional<User> user(TestNode one, String studentId) {
        return one.gateway.read(CALL, state -> state.userByStudentId(studentId));
    }

    private static final Bootstrap.InitialData NONE = new Bootstrap.InitialData(false, Optional.empty());
    private static final Call CALL = Call.bySystem("", Duration.ofSeconds(5));

    @TempDir
    private Path folder;

    @Test
    void firstCommandOfANewClusterSetsTheNewestLevel() {
        try (var one = TestNode.withInitialData(folder, NONE)) {
            assertThat(new RocksLogStore(one.database()).read(new LogReadRequest(1, Integer.MAX_VALUE)))
                    .filteredOn(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                    .extracting(entry -> CommandCodec.decode(entry.command()).command())
                    .first()
                    .isEqualTo(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
            assertThat(one.gateway.machine().level()).isEqualTo(Level.NEWEST);
        }
    }

    @Test
    void sampleDataHasTheSpecifiedSeats() {
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            List<Seat> seats = seats(one);

            assertThat(seats).hasSize(50);
            assertArea(seats, 1, 15, "Main Library / Silent Study Zone", 11, 4);
            assertArea(seats, 16, 25, "Main Library / Group Study Zone", 8, 4);
            assertArea(seats, 26, 30, "Science Library / Research Zone", 5, 4);
            assertArea(seats, 31, 35, "Science Library / Reading Room", 3, 1);
            assertArea(seats, 36, 37, "Science Library / Quiet Zone", 2, 0);
            assertArea(seats, 38, 43, "Engineering Library / Computer Lab", 6, 6);
            assertArea(seats, 44, 47, "Engineering Library / Study Desks", 3, 0);
            assertArea(seats, 48, 50, "Engineering Library / Collaborative Space", 3, 2);
        }
    }

    @Test
    void sampleUsersAreNumberedFromOne() {
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            Optional<User> last = user(one, "S2021010");

            assertThat(last).map(User::id).contains(new UserId(10));
            assertThat(last).map(User::name).contains("Jack Wilson");
            assertThat(last).map(User::isStaff).contains(false);
        }
    }

    @Test
    void restartAddsNoFurtherSampleData() {
        long index;
        String cluster;
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            index = one.gateway.appliedIndex();
            cluster = clusterId(one);
        }
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            assertThat(seats(one)).hasSize(50);
            assertThat(clusterId(one)).isEqualTo(cluster);
            // The only new entry is the new leader's first entry.
            assertThat(one.gateway.appliedIndex()).isEqualTo(index + 1);
        }
    }

    /** The sample students have a publicly known password. */
    @Test
    void libraryWithItsOwnSeatsOrUsersGetsNoSampleData(@TempDir Path other) {
        try (var one = TestNode.withInitialData(folder, NONE)) {
            one.useCases.seats().add(CALL, new LibraryCommand.AddSeat("Own", "Hall", true, true, false));
        }
        try (var one = TestNode.withInitialData(other, NONE)) {
            propose(one, new LibraryCommand.Register("s77", "Ada", "$2b$12$hash", Role.STUDENT));
        }
        for (Path each : List.of(folder, other)) {
            try (var one = TestNode.bootstrappedWithSampleData(each)) {
                assertThat(seats(one)).hasSizeLessThan(2);
                assertThat(user(one, "S2021001")).isEmpty();
            }
        }
    }

    @Test
    void erasedSampleUsersAreNotRecreated() {
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            erase(one, 3);
            erase(one, 10);
        }
        try (var one = TestNode.bootstrappedWithSampleData(folder)) {
            assertThat(user(one, "S2021003")).isEmpty();
            assertThat(user(one, "S2021010")).isEmpty();
            int accounts = one.gateway.read(CALL, state -> state.users().size());
            assertThat(accounts).isEqualTo(10);
        }
    }

    /** The leader may crash after any command, and staff may make changes before the next leader continues. */
    @Test
    void newLeaderCompletesPartlyLoadedSampleData(@TempDir Path other) {
        List<SampleData.MissingRecord> all;
        try (var one = TestNode.withInitialData(folder, NONE)) {
            all = one.gateway.read(CALL, state -> SampleData.findMissing(state, FastPasswords.SAMPLE_HASH));
            all.subList(0, 7).forEach(each -> propose(one, each.command()));
        }
        try (var one = TestNode.withInitialData(other, NONE)) {
            all.subList(0, 54).forEach(each -> propose(one, each.command()));
            propose(one, new LibraryCommand.Register("boss", "First", "$2b$12$hash", Role.STAFF));
            erase(one, 2);
        }
        for (Path each : List.of(folder, other)) {
            try (var one = TestNode.bootstrappedWithSampleData(each)) {
                assertThat(seats(one)).hasSize(50);
                assertThat(user(one, "S2021010")).isPresent();
                assertThat(user(one, "S2021002").isPresent()).isEqualTo(each.equals(folder));
            }
        }
    }

    /** Reusing the request id would return the erased account forever. */
    @Test
    void firstStaffAccountIsRecreatedAfterBeingErased() {
        var wanted = new Bootstrap.InitialData(
                false, Optional.of(new Bootstrap.FirstStaff("desk", "Front Desk", "$2b$12$hash")));
        try (var one = TestNode.withInitialData(folder, wanted)) {
            erase(one, 1);
        }
        try (var one = TestNode.withInitialData(folder, wanted)) {
            assertThat(user(one, "desk")).map(User::id).contains(new UserId(2));
        }
    }

    private static void erase(TestNode one, int user) {
        propose(one, new LibraryCommand.EraseUser(new UserId(user)));
    }

    private static void propose(TestNode one, LibraryCommand command) {
        one.gateway.propose(CALL, command);
    }

    @Test
    void firstStaffAccountIsCreatedOnlyOnce() {
        var staff = new Bootstrap.FirstStaff("desk", "Front Desk", "$2b$12$hash");
        var wanted = new Bootstrap.InitialData(false, Optional.of(staff));
        try (var one = TestNode.withInitialData(folder, wanted)) {
            assertThat(user(one, "desk"))
                    .hasValueSatisfying(user -> assertThat(user.isStaff()).isTrue());
        }
        try (var one = TestNode.withInitialData(folder, wanted)) {
            assertThat(user(one, "desk")).map(User::id).contains(new UserId(1));
        }
    }

    private static void assertArea(List<Seat> seats, int from, int to, String place, int... powerAndMonitor) {
        List<Seat> area = seats.subList(from - 1, to);
        assertThat(area).allMatch(seat -> (seat.branch() + " / " + seat.area()).equals(place));
        assertThat(area).filteredOn(Seat::power).hasSize(powerAndMonitor[0]);
        assertThat(area).filteredOn(Seat::monitor).hasSize(powerAndMonitor[1]);
    }

    private static List<Seat> seats(TestNode one) {
        var all = new Seats.Filter("", "", Optional.empty(), Optional.empty(), false, List.of(), false);
        return Blocking.await(one.useCases.seats().find(CALL, all, "", "")).stream()
                .map(Seats.SeatView::seat)
                .toList();
    }

    private static String clusterId(TestNode one) {
        return one.upkeep.cluster().status(CALL, false).clusterId();
    }
}
