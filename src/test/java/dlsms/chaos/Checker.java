package dlsms.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks a whole history: each seat's linearizability, the order of log indexes and each node's final state. */
final class Checker {
    private static final int LINES_MAX = 40;

    private Checker() {}

    /** @param violations descriptions of the violations; empty if there are none */
    record Verdict(int seats, int calls, List<String> violations) {
        boolean isValid() {
            return violations.isEmpty();
        }

        /** Returns the text that is printed at the end of a run. */
        String text() {
            return isValid()
                    ? "linearizable (%d seats, %d calls), nothing lost, nothing doubled".formatted(seats, calls)
                    : "VIOLATION\n" + String.join("\n", violations);
        }
    }

    /**
     * @param horizon see {@link SeatModel}
     * @param ends each node's reservations after the cluster has healed
     */
    static Verdict check(List<Call> history, long horizon, List<List<FinalState.StoredBooking>> ends) {
        var broken = new ArrayList<String>();
        var seats = history.stream().collect(Collectors.groupingBy(Call::seat, TreeMap::new, Collectors.toList()));
        seats.forEach((seat, calls) -> {
            switch (LinearizabilitySearch.of(calls, horizon)) {
                case LinearizabilitySearch.Result.Linearizable() -> {}
                case LinearizabilitySearch.Result.Inconclusive() ->
                    broken.add("seat " + seat + ": too many orders to try, nothing is known");
                case LinearizabilitySearch.Result.Violation(List<Call> stuck) ->
                    broken.add("seat " + seat + " is not linearizable:\n" + lines(HistoryShrinker.of(calls, horizon))
                            + "\nin the longest order found, one of these had to come next:\n" + lines(stuck));
            }
        });
        broken.addAll(shortened("the log's order is not that of the calls", IndexOrder.violations(history)));
        for (var end : ends) {
            var state = new FinalState(history, end);
            broken.addAll(shortened("acknowledged, but lost", state.lost()));
            broken.addAll(shortened("doubled", state.duplicated()));
        }
        return new Verdict(seats.size(), history.size(), List.copyOf(broken));
    }

    private static List<String> shortened(String title, List<String> lines) {
        return lines.isEmpty()
                ? List.of()
                : List.of(title + " (" + lines.size() + "):\n"
                        + lines.stream().limit(LINES_MAX).collect(Collectors.joining("\n")));
    }

    private static String lines(List<Call> calls) {
        long zero = calls.stream().mapToLong(Call::start).min().orElse(0);
        var sorted = calls.stream()
                .sorted(Comparator.comparingLong(Call::start))
                .map(call -> call.format(zero))
                .toList();
        int left = Math.max(0, sorted.size() - LINES_MAX);
        return (left == 0 ? "" : "… " + left + " earlier calls\n")
                + String.join("\n", sorted.subList(left, sorted.size()));
    }
}
