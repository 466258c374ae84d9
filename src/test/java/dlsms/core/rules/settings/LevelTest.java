package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Library;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LevelTest {

    private final Library library = new Library(new LibraryState(Policy.DEFAULT), Policy.DEFAULT);

    private Outcome raise(Actor actor, Level level, long asOf) {
        return library.does(actor, new LibraryCommand.RaiseLevel(level, asOf));
    }

    @Test
    void clusterStartsAtLevelZeroAndRepeatedRaiseHasNoEffect() {
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
        long before = library.state.hash();
        raise(Actor.SYSTEM, Level.ONE, 0);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
        assertThat(library.state.hash()).isNotEqualTo(before);
        int events = library.events.size();
        raise(Actor.SYSTEM, Level.ONE, 0);
        raise(Actor.SYSTEM, Level.ZERO, 0);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
        assertThat(library.events).hasSize(events);
    }

    @Test
    void onlyStaffCanRaiseTheLevel() {
        assertThat(raise(Library.student(1), Level.ONE, 0)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
    }

    @Test
    void levelIsNotRaisedIfAnUpgradeHoldIsNewerThanTheLeadersCheck() {
        library.state.restore(new UpgradeHold(8, true));
        raise(Actor.SYSTEM, Level.ONE, 7);
        assertThat(library.state.level()).isEqualTo(Level.ZERO);
        raise(Actor.SYSTEM, Level.ONE, 8);
        assertThat(library.state.level()).isEqualTo(Level.ONE);
    }

    @Test
    void latestUpgradeHoldOrReleaseWins() {
        var held = UpgradeHold.of(5, new LibraryEvent.OperationExecuted(UpgradeHold.HOLD, "n1"))
                .orElseThrow();
        var released = UpgradeHold.of(9, new LibraryEvent.OperationExecuted(UpgradeHold.RELEASE, "n1"))
                .orElseThrow();
        assertThat(held).isEqualTo(new UpgradeHold(5, true));
        assertThat(held.newer(released)).isEqualTo(released);
        assertThat(released.newer(held)).isEqualTo(released);
        assertThat(UpgradeHold.of(10, new LibraryEvent.OperationExecuted("upgrade", "n1")))
                .isEmpty();
        for (UpgradeHold each : new UpgradeHold[] {UpgradeHold.NONE, held, released}) {
            assertThat(UpgradeHold.decode(each.encode())).isEqualTo(each);
        }
    }

    @Test
    void levelOfAFutureReleaseIsUnknown() {
        assertThat(Level.of(Level.NEWEST.number())).contains(Level.NEWEST);
        assertThat(Level.of(Level.NEWEST.number() + 1)).isEqualTo(Optional.empty());
        assertThat(Level.of(-1)).isEqualTo(Optional.empty());
    }
}
