package dlsms.chaos;

import dlsms.wire.v1.Loan;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The records expected from the acknowledged writes of the {@link DeskClients}. No write has an unknown outcome, so
 * each node must hold exactly these records. Thread-safe.
 */
final class DeskLedger {
    private final Set<Item> expected = new LinkedHashSet<>();
    private final EnumMap<Step, Integer> counts = new EnumMap<>(Step.class);
    private final List<String> failures = new ArrayList<>();

    /** The kinds of steps that the report counts. */
    enum Step {
        RESERVED,
        JOINED_WAITLIST,
        LEFT_WAITLIST,
        CANCELLED,
        MOVED,
        MOVE_REFUSED,
        LENT,
        LOAN_REFUSED,
        KEY_GIVEN,
        EXTENDED,
        KEY_RETURNED
    }

    /** The fields of a record that the check compares. Times are seconds since 1970. */
    sealed interface Item {
        record Reserved(int id, String studentId, int seat, Span span) implements Item {}

        record Waiting(int id, String studentId, Span span, boolean hasOffer) implements Item {}

        record Lent(int id, String studentId, int place, String lastDay, Loan.KeyState key) implements Item {}
    }

    synchronized void count(Step step) {
        counts.merge(step, 1, Integer::sum);
    }

    synchronized void expect(Item item) {
        expected.add(item);
    }

    synchronized void fail(String why) {
        failures.add(why);
    }

    /**
     * Returns the violations.
     *
     * @param held the open reservations, waitlist entries and loans of the desk's branch, by node
     */
    synchronized List<String> check(SortedMap<String, List<Item>> held) {
        var broken = new ArrayList<>(failures);
        Stream.of(Step.values())
                .filter(step -> !counts.containsKey(step))
                .forEach(step -> broken.add("no step of the kind " + step + " was acknowledged"));
        held.forEach((node, items) -> {
            var unmatched = new HashSet<>(expected);
            for (Item item : items) {
                if (!unmatched.remove(item)) {
                    broken.add(node + " has " + item + ", which no acknowledged write explains");
                }
            }
            expected.stream().filter(unmatched::contains).forEach(item -> broken.add(node + " has lost " + item));
        });
        return broken;
    }

    /** Returns the step counts for the report. */
    synchronized String summaryLine() {
        return "waitlist, moves and loans, acknowledged: " + counts + ", records compared on each node: "
                + expected.size();
    }
}
