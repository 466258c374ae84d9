package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.ChangeReservations.Change;
import dlsms.core.model.value.Behaviour;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Mixes random lists of changes into the random commands, with their rules, rooms, waitlists and outages. */
class ChangeListProperties {

    private static final int STEPS_MAX = 200;
    private static final int CHANGES_MAX = 6;

    @Provide
    Arbitrary<List<Step>> steps() {
        return Arbitraries.oneOf(Step.lists(STEPS_MAX).map(Step::atNewestLevel), EpisodeGenerator.lists(STEPS_MAX));
    }

    /** The twin gets no previews, and only the changes that they allow. */
    @Property(tries = 100)
    void previewLeavesNoTraceAndIsWhatHappens(@ForAll("steps") List<Step> steps, @ForAll long seed) {
        var dice = new Random(seed);
        Library library = RuleInvariants.library();
        Library twin = RuleInvariants.library();
        for (Step step : steps) {
            assertThat(RuleInvariants.run(library, step)).isEqualTo(RuleInvariants.run(twin, step));
            if (library.state.has(Behaviour.CHANGE_LISTS) && dice.nextInt(4) == 0) {
                change(library, twin, step.toActor(), dice);
            }
        }
        assertThat(library.events).isEqualTo(twin.events);
        assertThat(library.state.hash()).isEqualTo(twin.state.hash());
    }

    private static void change(Library library, Library twin, Actor actor, Random dice) {
        List<Reservation> candidates = library.reservations().stream()
                .filter(each -> each.status().isOpen() || dice.nextInt(4) == 0)
                .toList();
        List<Change> changes = Changes.random(candidates, library.state.seats().size() + 1, CHANGES_MAX, dice);
        library.tick();
        twin.tick();
        ChangeListPreview preview = library.previews(actor, changes);
        assertThat(library.state.hash()).isEqualTo(twin.state.hash());
        if (dice.nextBoolean()) {
            return;
        }
        List<Change> allowed =
                preview.allowed().stream().map(ChangeListPreview.Item::change).toList();
        var expected = new Outcome.ReservedSeveral(
                preview.allowed().stream().map(ChangeListPreview.Allowed::after).toList());

        assertThat(library.does(actor, new ChangeReservations(changes, preview.token())))
                .isEqualTo(twin.does(actor, new ChangeReservations(allowed, preview.token())))
                .isEqualTo(expected);
    }
}
