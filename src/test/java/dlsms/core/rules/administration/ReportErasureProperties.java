package dlsms.core.rules.administration;

import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Students report random seats as broken, and are then erased in random order. */
public class ReportErasureProperties {

    /** The causes that these sequences produce and the general random commands don't. */
    public static final Set<Cause> CAUSES = EnumSet.of(Cause.REPORT_TEXT_ERASED);

    private static final List<SeatId> SEATS =
            List.of(Campus.DESK, Campus.OTHER_DESK, Campus.TABLE, Campus.DOCTORAL_DESK);

    @Property(tries = 100)
    void erasureRemovesExactlyTheDescriptionsOfItsUser(@ForAll long seed) {
        var random = new Random(seed);
        var campus = new Campus();
        var students = new ArrayList<>(List.of(campus.ann, campus.ben, campus.cem, campus.dana));
        var expected = new HashMap<SeatId, String>();
        for (int round = 0; round < 2; round++) {
            for (Student student : students) {
                SeatId seat = SEATS.get(random.nextInt(SEATS.size()));
                String text = expected.isEmpty() || random.nextBoolean() ? signature(student) : "";
                report(campus, student, seat, text);
                expected.merge(seat, text, (earlier, later) -> later.isEmpty() ? earlier : later);
            }
        }

        Collections.shuffle(students, random);
        for (Student student : students) {
            campus.library.does(new LibraryCommand.EraseUser(student.id()));
            expected.replaceAll((seat, text) -> text.equals(signature(student)) ? "" : text);
            assertThat(descriptions(campus)).isEqualTo(expected);
        }
        assertThat(campus.library.events.stream().flatMap(event -> event.recordChange().stream()))
                .map(changed -> changed.cause())
                .containsAll(CAUSES);
    }

    private static String signature(Student student) {
        return "Written by " + student.id();
    }

    private static void report(Campus campus, Student student, SeatId seat, String text) {
        Reservation own = accepted(student.reserves(seat, campus.from("08:00", "12:00")));
        accepted(student.checksOut(accepted(student.does(
                new LibraryCommand.ReportProblem(own.id(), SeatProblem.Kind.BROKEN, text, Optional.empty())))));
    }

    private static Map<SeatId, String> descriptions(Campus campus) {
        return campus.library.state.seatIndex().reportedSeats().stream()
                .collect(Collectors.toMap(
                        Seat::id,
                        seat -> seat.details()
                                .report()
                                .map(SeatReport::description)
                                .orElseThrow()));
    }
}
