package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.StateReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateDivergenceTest {

    private static final long GOOD = 1;
    private static final long BAD = 2;
    private static final long WORSE = 3;

    private static StateReport at(long index, long hash) {
        return new StateReport(1, 0, index, 0, new TreeMap<>(Map.of(index, hash)));
    }

    private static Optional<StateDivergence> of(long own, StateReport... others) {
        return StateDivergence.find(new TreeMap<>(Map.of(7L, own)), List.of(others), 5);
    }

    @Test
    void nodeThatDiffersFromTheMajorityIsOutvoted() {
        var good = at(7, GOOD);
        assertThat(of(BAD, good, good, good, good)).contains(new StateDivergence(7, true));
        assertThat(of(BAD, good, good, good)).contains(new StateDivergence(7, true));
    }

    @Test
    void nodeIsNotOutvotedByAMinority() {
        var good = at(7, GOOD);
        assertThat(of(GOOD, good, good, good, at(7, BAD))).contains(new StateDivergence(7, false));
        assertThat(of(GOOD, at(7, BAD), at(7, BAD))).contains(new StateDivergence(7, false));
        assertThat(of(GOOD, at(7, BAD), at(7, BAD), at(7, WORSE), at(7, WORSE)))
                .contains(new StateDivergence(7, false));
    }

    @Test
    void hashesAreComparedOnlyAtTheSameLogIndex() {
        assertThat(of(GOOD, at(8, BAD), at(8, BAD), at(8, BAD), at(6, BAD))).isEmpty();
        assertThat(of(GOOD, StateReport.NONE, StateReport.NONE, StateReport.NONE))
                .isEmpty();
        assertThat(of(GOOD, at(7, GOOD), at(7, GOOD))).isEmpty();
    }
}
