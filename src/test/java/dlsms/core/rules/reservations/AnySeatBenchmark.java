package dlsms.core.rules.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the rules' time to give out the first and the last of 20,000 seats. Run {@code bin/test AnySeatBenchmark}.
 */
class AnySeatBenchmark {

    private static final int SEATS = 20_000;
    private static final int SAMPLE = 200;

    @ParameterizedTest
    @CsvSource({"1, false", "10, false", "100, false", "100, true"})
    void measure(int areas, boolean hasLastSeat) {
        var library = new Library(Policy.DEFAULT);
        for (int at = 0; at < SEATS; at++) {
            library.does(new LibraryCommand.Register("S" + at, "Student", "", Role.STUDENT));
            library.does(new LibraryCommand.AddSeat("Main", "Room " + at * areas / SEATS, false, false, false));
        }
        var dice = new Random(1);
        var nanos = new long[SEATS];
        for (int day = 1; day <= 4; day++) { // the earlier days warm up the compiler
            Slot morning = Library.hours(24 * day, 24 * day + 4);
            for (int at = 0; at < SEATS; at++) {
                Seat last = library.state.seatIndex().seat(dice.nextInt(1, SEATS + 1));
                var area = new SeatPreference(
                        Optional.empty(),
                        Scope.of(last),
                        List.of(),
                        hasLastSeat ? Optional.of(last.id()) : Optional.empty());
                var slot = new Slot(morning.start().plusSeconds(60L * dice.nextInt(120)), morning.end());
                long begin = System.nanoTime();
                Outcome outcome = new Student(library, new UserId(at + 1)).reservesAny(slot, area, Campus.anyIn(""));
                nanos[at] = System.nanoTime() - begin;
                assertThat(outcome).isInstanceOf(Outcome.ReservedSeveral.class);
            }
        }
        double first = medianMicros(nanos, 0);
        double last = medianMicros(nanos, SEATS - SAMPLE);
        System.out.printf(
                Locale.ROOT,
                "%d areas, last seat %s: first %.1f us, last %.1f us, ratio %.2f%n",
                areas,
                hasLastSeat,
                first,
                last,
                last / first);
    }

    private static double medianMicros(long[] nanos, int from) {
        return Arrays.stream(nanos, from, from + SAMPLE).sorted().toArray()[SAMPLE / 2] / 1e3;
    }
}
