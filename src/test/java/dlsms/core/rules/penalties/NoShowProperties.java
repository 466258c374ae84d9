package dlsms.core.rules.penalties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.rules.EpisodeGenerator;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.RuleInvariants;
import dlsms.core.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks, from the events alone, that nobody gets a no-show who could not check in or whom a gate saw inside. */
class NoShowProperties {

    private static final int STEPS_MAX = 300;
    private static final int SAMPLES_MAX = 1_000;

    /** The shortest time between two steps. */
    private static final Duration WINDOW_MIN = Duration.ofMinutes(5);

    @Provide
    Arbitrary<List<Step>> steps() {
        return EpisodeGenerator.lists(STEPS_MAX);
    }

    @Property(tries = 200)
    void everyNoShowCouldHaveCheckedIn(@ForAll("steps") List<Step> steps) {
        check(steps, rules -> rules::decide);
    }

    /** Injected fault: outages are forgotten, so no deadline is postponed. */
    @Example
    void propertyDetectsANoShowDuringAnOutage() {
        Function<LibraryRules, Library.Rules> defect = rules -> (state, actor, now, command) -> {
            state.recordOutageEnd(Instant.EPOCH);
            return rules.decide(state, actor, now, command);
        };

        assertThatThrownBy(() -> steps().sampleStream().limit(SAMPLES_MAX).forEach(steps -> check(steps, defect)))
                .isInstanceOf(AssertionError.class);
    }

    private static void check(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        Library library = RuleInvariants.library(defect);
        var possibleSince = new HashMap<ReservationId, Instant>();
        library.setListener(event -> event.recordChange().ifPresent(changed -> {
            if (changed.before().orElse(null) instanceof Reservation before) {
                if (before.isPending()) {
                    possibleSince.put(before.id(), library.now());
                }
                if (changed.cause() == Cause.NO_SHOW) {
                    assertCouldCheckIn(library, before, possibleSince.getOrDefault(before.id(), Instant.EPOCH));
                }
            }
        }));
        for (Step step : steps) {
            if (step.kind() == Step.Kind.OUTAGE) {
                Instant end = library.now().plus(step.delay());
                library.reservations().stream()
                        .filter(each -> each.slot().start().isBefore(end))
                        .forEach(each -> possibleSince.put(each.id(), end));
            }
            if (step.kind() != Step.Kind.SET_TIME_BACK) {
                RuleInvariants.run(library, step);
            }
        }
    }

    private static void assertCouldCheckIn(Library library, Reservation missed, Instant possibleSince) {
        assertThat(possibleSince.plus(WINDOW_MIN)).as("%s", missed).isBeforeOrEqualTo(library.now());
        String branch = library.state.seat(missed.seat()).orElseThrow().branch();
        assertThat(library.state.user(missed.user()).orElseThrow().details().history().passage().stream())
                .as("%s", missed)
                .noneMatch(passage -> passage.showsPresence(branch, missed.usableFrom())
                        && passage.time().isBefore(missed.slot().end()));
    }
}
