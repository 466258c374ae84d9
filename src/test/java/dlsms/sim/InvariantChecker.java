package dlsms.sim;

import java.util.EnumMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The invariants that are enabled in a run, and how often each was checked. */
final class InvariantChecker {
    private final Set<Invariant> enabled;
    private final EnumMap<Invariant, Long> checks = new EnumMap<>(Invariant.class);

    InvariantChecker(Set<Invariant> watched) {
        this.enabled = watched;
    }

    /** @throws InvariantViolation if the invariant is enabled and does not hold */
    void check(Invariant invariant, boolean holds, Supplier<String> otherwise) {
        checks.merge(invariant, 1L, Long::sum);
        if (!holds && enabled.contains(invariant)) {
            throw new InvariantViolation(invariant, otherwise.get());
        }
    }

    SortedMap<Invariant, Long> checks() {
        return new TreeMap<>(checks);
    }
}
