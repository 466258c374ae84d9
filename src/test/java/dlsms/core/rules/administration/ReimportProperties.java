package dlsms.core.rules.administration;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.rules.EpisodeGenerator;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import dlsms.core.rules.RandomImports;
import dlsms.core.rules.RuleInvariants;
import dlsms.core.rules.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Mixes imports that add future reservations and withdraw earlier ones with random other commands. */
public class ReimportProperties {

    public static final Set<Cause> CAUSES = Set.of(Cause.UPCOMING_IMPORTED, Cause.IMPORT_WITHDRAWN);

    @Provide
    Arbitrary<List<Step>> steps() {
        return Arbitraries.oneOf(Step.lists(150), EpisodeGenerator.lists(150));
    }

    @Property(tries = 200)
    void onlyImportedReservationsAreWithdrawnAndNoSeatIsHeldTwice(
            @ForAll("steps") List<Step> steps, @ForAll long seed) {
        Library library = run(steps, new Random(seed));

        List<Reservation> held = library.reservations().stream()
                .filter(each -> each.status().occupiesSeat())
                .toList();
        held.forEach(one -> assertThat(held)
                .filteredOn(
                        other -> other.seat().equals(one.seat()) && other.slot().overlaps(one.slot()))
                .hasSize(1));
        Set<Integer> imported = new HashSet<>();
        changes(library).forEach(changed -> {
            if (changed.cause() == Cause.UPCOMING_IMPORTED || changed.cause() == Cause.RESERVATION_IMPORTED) {
                imported.add(changed.record().number());
            } else if (changed.cause() == Cause.IMPORT_WITHDRAWN) {
                assertThat(imported.remove(changed.record().number())).isTrue();
            }
        });
        assertThat(library.restarted(Limits.forProperties()).state.hash()).isEqualTo(library.state.hash());
    }

    @Example
    void randomImportsCoverBothCauses() {
        assertThat(steps().sampleStream()
                        .limit(50)
                        .flatMap(steps -> changes(run(steps, new Random(1))))
                        .map(LibraryEvent.Changed::cause))
                .containsAll(CAUSES);
    }

    private static Stream<LibraryEvent.Changed> changes(Library library) {
        return library.events.stream().flatMap(event -> event.recordChange().stream());
    }

    private static Library run(List<Step> steps, Random random) {
        Library library = RuleInvariants.library();
        for (Step step : steps) {
            RuleInvariants.run(library, step);
            if (random.nextInt(3) == 0) {
                library.does(RandomImports.next(step, library.state, library.now(), random));
            }
        }
        return library;
    }
}
