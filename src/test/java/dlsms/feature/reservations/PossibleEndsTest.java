package dlsms.feature.reservations;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class PossibleEndsTest {

    @Test
    void duringAnUpgradeSeveralSeatsGetTheEndsThatEachCanGet() {
        var campus = new Campus(Level.OLDEST);
        campus.library.allowManySeats();
        List<Reservation> group = List.of(
                accepted(campus.ann.reserves(DESK, campus.from("09:00", "10:00"))),
                accepted(campus.ann.reserves(OTHER_DESK, campus.from("09:00", "10:00"))));
        accepted(campus.ben.reserves(OTHER_DESK, campus.from("10:20", "12:00")));

        PossibleEnds.Ends ends = new PossibleEnds(trials(campus)).laterEnds(group);

        assertThat(ends.times()).containsExactly(campus.at("10:15"), campus.at("10:20"));
        group.forEach(each -> accepted(campus.ann.changesEnd(each, campus.at("10:20"))));
    }

    @Test
    void walkInOfAFixedLengthEndsBetweenTheSteps() {
        var campus = new Campus();
        campus.sets("{minutes_min: 60, minutes_max: 60, length_step_minutes: 60}");
        campus.waitsUntil("10:07");

        assertThat(new PossibleEnds(trials(campus)).walkInEnds(DESK).times()).containsExactly(campus.at("11:07"));
    }

    @Test
    void searchStopsAtTheNextReservation() {
        var campus = new Campus();
        accepted(campus.ben.reserves(DESK, campus.from("08:28", "12:00")));
        Trials all = trials(campus);
        var reads = new AtomicInteger();
        var counting = new Trials.Reader() {
            @Override
            public <R> R read(Function<LibraryState, R> query) {
                reads.incrementAndGet();
                return all.read(query);
            }
        };

        PossibleEnds.Ends ends =
                new PossibleEnds(new Trials(counting, all.rules(), all.actor(), all.now())).walkInEnds(DESK);

        assertThat(ends.times()).containsExactly(campus.at("08:15"), campus.at("08:28"));
        assertThat(reads).as("for the rules, the quarter hours and the minutes").hasValue(3);
    }

    private static Trials trials(Campus campus) {
        return new RandomCampus(campus, new Random(0)).trialsFor(campus.ann.id());
    }
}
