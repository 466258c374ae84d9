package dlsms.feature.cluster;

import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sample data for trying out the system: ten users and fifty seats. */
final class SampleData {

    // The bcrypt hash of "password123".
    static final String PASSWORD_HASH = "$2b$12$Kxv4aDbP0mAEQqMM3VQxJem80gIxp1Xg9kN99lU2Gk73qdbR16TSi";

    private static final int FIRST_STUDENT_NUMBER = 2_021_001;
    static final String FIRST_STUDENT_ID = "S" + FIRST_STUDENT_NUMBER;

    private static final List<String> NAMES = List.of(
            "Alice Johnson",
            "Bob Smith",
            "Charlie Brown",
            "Diana Prince",
            "Eve Adams",
            "Frank Miller",
            "Grace Hopper",
            "Henry Ford",
            "Ivy Chen",
            "Jack Wilson");

    private static final List<Area> AREAS = List.of(
            new Area("Main Library", "Silent Study Zone", 15, 11, 4),
            new Area("Main Library", "Group Study Zone", 10, 8, 4),
            new Area("Science Library", "Research Zone", 5, 5, 4),
            new Area("Science Library", "Reading Room", 5, 3, 1),
            new Area("Science Library", "Quiet Zone", 2, 2, 0),
            new Area("Engineering Library", "Computer Lab", 6, 6, 6),
            new Area("Engineering Library", "Study Desks", 4, 3, 0),
            new Area("Engineering Library", "Collaborative Space", 3, 3, 2));

    private SampleData() {}

    private record Area(String branch, String area, int seats, int withPower, int withMonitor) {

        /** Returns the commands that add the area's seats. The first seats get the power sockets and monitors. */
        Stream<LibraryCommand.AddSeat> commands() {
            return Stream.iterate(0, number -> number < seats, number -> number + 1)
                    .map(number ->
                            new LibraryCommand.AddSeat(branch, area, number < withPower, number < withMonitor, false));
        }
    }

    static Set<String> branches() {
        return AREAS.stream().map(Area::branch).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * A command that has yet to be applied.
     *
     * @param name a stable name that identifies the command across retries
     */
    record MissingRecord(String name, LibraryCommand command) {}

    /**
     * Lists the sample records to add, in order. If the cluster has never had a seat or an account, all records are
     * listed. If an earlier leader added only some of the records, the rest are listed. Records that people later
     * delete or change are not added again.
     */
    static List<MissingRecord> findMissing(LibraryState state, String passwordHash) {
        int accountCount = state.lastIds().user(); // includes erased accounts
        if (accountCount >= NAMES.size() || !isEmptyOrPartlyLoaded(state, passwordHash)) {
            return List.of();
        }
        var missing = new ArrayList<MissingRecord>();
        List<LibraryCommand.AddSeat> seats = addSeatCommands();
        for (int number = state.seats().size(); number < seats.size(); number++) {
            missing.add(new MissingRecord("sample-seat-" + (number + 1), seats.get(number)));
        }
        // Count only students, because the first staff account may have been added in the meantime.
        int studentCount =
                (int) state.users().stream().filter(user -> !user.isStaff()).count();
        for (int number = studentCount; number < NAMES.size(); number++) {
            String studentId = "S" + (FIRST_STUDENT_NUMBER + number);
            missing.add(new MissingRecord(
                    "sample-user-" + studentId,
                    new LibraryCommand.Register(studentId, NAMES.get(number), passwordHash, Role.STUDENT)));
        }
        return missing;
    }

    private static boolean isEmptyOrPartlyLoaded(LibraryState state, String passwordHash) {
        if (state.seats().isEmpty()) {
            return state.lastIds().user() == 0;
        }
        return hasOnlySampleSeats(state)
                && state.users().stream()
                        .allMatch(user -> user.isStaff()
                                || user.isErased()
                                || user.passwordHash().equals(passwordHash));
    }

    private static List<LibraryCommand.AddSeat> addSeatCommands() {
        return AREAS.stream().flatMap(Area::commands).toList();
    }

    /**
     * Returns whether the existing seats equal the sample seats, compared in order. If one list is longer, its extra
     * seats are ignored.
     */
    static boolean hasOnlySampleSeats(LibraryState state) {
        List<Seat> existing = List.copyOf(state.seats());
        List<LibraryCommand.AddSeat> sample = addSeatCommands();
        for (int number = 0; number < Math.min(existing.size(), sample.size()); number++) {
            Seat seat = existing.get(number);
            var command = new LibraryCommand.AddSeat(
                    seat.branch(), seat.area(), seat.power(), seat.monitor(), seat.maintenance());
            if (!command.equals(sample.get(number))) {
                return false;
            }
        }
        return true;
    }
}
