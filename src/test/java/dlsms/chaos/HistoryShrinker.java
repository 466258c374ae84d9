package dlsms.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shrinks a non-linearizable history of one seat to a readable size. It cuts the history at the first violation, then
 * drops unrelated time ranges and unneeded answers. The result is still not linearizable.
 */
final class HistoryShrinker {
    private static final int ATTEMPTS_MAX = 400;

    private final long horizon;
    private int attempts;

    private HistoryShrinker(long horizon) {
        this.horizon = horizon;
    }

    /** @param wrong a history that {@link LinearizabilitySearch} has rejected */
    static List<Call> of(List<Call> wrong, long horizon) {
        var reduction = new HistoryShrinker(horizon);
        var prefix = reduction.shortestPrefix(wrong);
        return reduction.withoutIrrelevantCalls(reduction.smallestOverlapGroup(prefix));
    }

    private boolean isViolation(List<Call> history) {
        attempts += 1;
        return LinearizabilitySearch.of(history, horizon) instanceof LinearizabilitySearch.Result.Violation;
    }

    private List<Call> shortestPrefix(List<Call> history) {
        var ends = history.stream()
                .map(Call::end)
                .filter(end -> end != Call.NEVER)
                .sorted()
                .toList();
        int from = 0;
        int to = ends.size() - 1;
        while (from < to) {
            int middle = (from + to) / 2;
            if (isViolation(until(history, ends.get(middle)))) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return until(history, ends.get(from));
    }

    private static List<Call> until(List<Call> history, long moment) {
        return history.stream()
                .filter(call -> call.start() <= moment)
                .map(call -> call.end() > moment ? call.unanswered() : call)
                .filter(call -> call.result().isKnown() || call.operation().isWrite())
                .toList();
    }

    /** Keeps one group of transitively overlapping spans. Such groups are independent of each other. */
    private List<Call> smallestOverlapGroup(List<Call> history) {
        var spans = new HashMap<Integer, Span>();
        history.forEach(call -> collectSpans(call, spans));
        var clusters = new ArrayList<Span>();
        Stream.concat(spansOf(history).stream(), spans.values().stream())
                .sorted()
                .forEach(span -> {
                    boolean joins = !clusters.isEmpty() && clusters.getLast().overlaps(span);
                    if (joins) {
                        var last = clusters.removeLast();
                        clusters.add(new Span(last.start(), Math.max(last.end(), span.end())));
                    } else {
                        clusters.add(span);
                    }
                });
        return clusters.stream()
                .map(cluster -> within(history, cluster, spans))
                .filter(this::isViolation)
                .min(Comparator.comparingInt(List::size))
                .orElse(history);
    }

    private static void collectSpans(Call call, Map<Integer, Span> spans) {
        if (call.operation() instanceof SeatOperation.Reserve(Span span)
                && call.result() instanceof OperationResult.Reserved(int id)) {
            spans.merge(id, span, HistoryShrinker::union);
        } else if (call.operation() instanceof SeatOperation.ChangeEnd(int id, long end)) {
            spans.computeIfPresent(id, (same, span) -> new Span(span.start(), Math.max(span.end(), end)));
        } else if (call.result() instanceof OperationResult.ActiveBookings(List<Booking> seen)) {
            seen.forEach(each -> spans.merge(each.id(), each.span(), HistoryShrinker::union));
        } else if (call.result() instanceof OperationResult.Found(Booking seen)) {
            spans.merge(seen.id(), seen.span(), HistoryShrinker::union);
        }
    }

    /** Returns the span that covers both spans of a reservation whose end was changed. */
    private static Span union(Span one, Span other) {
        return new Span(Math.min(one.start(), other.start()), Math.max(one.end(), other.end()));
    }

    private static List<Span> spansOf(List<Call> history) {
        var found = new ArrayList<Span>();
        history.forEach(call -> {
            if (call.operation() instanceof SeatOperation.Reserve(Span span)) {
                found.add(span);
            }
            if (call.result() instanceof OperationResult.ActiveBookings(List<Booking> seen)) {
                seen.forEach(each -> found.add(each.span()));
            }
        });
        return found;
    }

    private static List<Call> within(List<Call> history, Span cluster, Map<Integer, Span> spans) {
        return history.stream()
                .filter(call ->
                        span(call.operation(), spans).map(cluster::overlaps).orElse(true))
                .map(call -> call.result() instanceof OperationResult.ActiveBookings(List<Booking> seen)
                        ? new Call(
                                call.client(),
                                call.seat(),
                                call.start(),
                                call.end(),
                                call.operation(),
                                new OperationResult.ActiveBookings(seen.stream()
                                        .filter(each -> each.span().overlaps(cluster))
                                        .toList()),
                                call.index())
                        : call)
                .toList();
    }

    private static Optional<Span> span(SeatOperation ask, Map<Integer, Span> spans) {
        return switch (ask) {
            case SeatOperation.Reserve(Span span) -> Optional.of(span);
            case SeatOperation.CheckAvailability(Span span) -> Optional.of(span);
            case SeatOperation.Cancel(int id) -> Optional.ofNullable(spans.get(id));
            case SeatOperation.CheckIn(int id) -> Optional.ofNullable(spans.get(id));
            case SeatOperation.ChangeEnd(int id, long end) -> Optional.ofNullable(spans.get(id));
            case SeatOperation.Get(int id) -> Optional.ofNullable(spans.get(id));
            case SeatOperation.ListActive() -> Optional.empty();
        };
    }

    /** Removes ever smaller runs of calls that had no effect on the state, as long as the violation remains. */
    private List<Call> withoutIrrelevantCalls(List<Call> history) {
        var left = new ArrayList<>(history);
        for (int run = Math.max(1, history.size() / 2); run >= 1; run /= 2) {
            for (int from = left.size() - run; from >= 0 && attempts < ATTEMPTS_MAX; from -= run) {
                var fewer = new ArrayList<>(left.subList(0, from));
                left.subList(from, from + run).stream()
                        .filter(HistoryShrinker::mayChangeState)
                        .forEach(fewer::add);
                fewer.addAll(left.subList(from + run, left.size()));
                if (fewer.size() < left.size() && isViolation(fewer)) {
                    left.clear();
                    left.addAll(fewer);
                    from = Math.min(from, left.size());
                }
            }
        }
        // Drop the unanswered calls last, because they might have explained other answers.
        return left.stream().filter(call -> call.result().isKnown()).toList();
    }

    private static boolean mayChangeState(Call call) {
        return !call.result().isKnown()
                || call.result() instanceof OperationResult.Reserved
                || call.result() instanceof OperationResult.Done;
    }
}
