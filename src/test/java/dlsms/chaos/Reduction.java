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
final class Reduction {
    private static final int ATTEMPTS_MAX = 400;

    private final long horizon;
    private int attempts;

    private Reduction(long horizon) {
        this.horizon = horizon;
    }

    /** @param wrong a history that {@link Search} has rejected */
    static List<Call> of(List<Call> wrong, long horizon) {
        var reduction = new Reduction(horizon);
        var prefix = reduction.shortestPrefix(wrong);
        return reduction.withoutNeedless(reduction.oneCluster(prefix));
    }

    private boolean isWrong(List<Call> history) {
        attempts += 1;
        return Search.of(history, horizon) instanceof Search.Result.Wrong;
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
            if (isWrong(until(history, ends.get(middle)))) {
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
                .filter(call -> call.told().isKnown() || call.ask().writes())
                .toList();
    }

    /** Keeps one group of transitively overlapping spans. Such groups are independent of each other. */
    private List<Call> oneCluster(List<Call> history) {
        var spans = new HashMap<Integer, Span>();
        history.forEach(call -> learn(call, spans));
        var clusters = new ArrayList<Span>();
        Stream.concat(spansOf(history).stream(), spans.values().stream())
                .sorted()
                .forEach(span -> {
                    boolean joins = !clusters.isEmpty() && clusters.getLast().meets(span);
                    if (joins) {
                        var last = clusters.removeLast();
                        clusters.add(new Span(last.start(), Math.max(last.end(), span.end())));
                    } else {
                        clusters.add(span);
                    }
                });
        return clusters.stream()
                .map(cluster -> within(history, cluster, spans))
                .filter(this::isWrong)
                .min(Comparator.comparingInt(List::size))
                .orElse(history);
    }

    private static void learn(Call call, Map<Integer, Span> spans) {
        if (call.ask() instanceof Ask.Reserve(Span span) && call.told() instanceof Told.Reserved(int id)) {
            spans.merge(id, span, Reduction::both);
        } else if (call.ask() instanceof Ask.ChangeEnd(int id, long end)) {
            spans.computeIfPresent(id, (same, span) -> new Span(span.start(), Math.max(span.end(), end)));
        } else if (call.told() instanceof Told.Held(List<Booking> seen)) {
            seen.forEach(each -> spans.merge(each.id(), each.span(), Reduction::both));
        } else if (call.told() instanceof Told.Seen(Booking seen)) {
            spans.merge(seen.id(), seen.span(), Reduction::both);
        }
    }

    /** Returns the span that covers both spans of a reservation whose end was changed. */
    private static Span both(Span one, Span other) {
        return new Span(Math.min(one.start(), other.start()), Math.max(one.end(), other.end()));
    }

    private static List<Span> spansOf(List<Call> history) {
        var found = new ArrayList<Span>();
        history.forEach(call -> {
            if (call.ask() instanceof Ask.Reserve(Span span)) {
                found.add(span);
            }
            if (call.told() instanceof Told.Held(List<Booking> seen)) {
                seen.forEach(each -> found.add(each.span()));
            }
        });
        return found;
    }

    private static List<Call> within(List<Call> history, Span cluster, Map<Integer, Span> spans) {
        return history.stream()
                .filter(call -> span(call.ask(), spans).map(cluster::meets).orElse(true))
                .map(call -> call.told() instanceof Told.Held(List<Booking> seen)
                        ? new Call(
                                call.client(),
                                call.seat(),
                                call.start(),
                                call.end(),
                                call.ask(),
                                new Told.Held(seen.stream()
                                        .filter(each -> each.span().meets(cluster))
                                        .toList()),
                                call.index())
                        : call)
                .toList();
    }

    private static Optional<Span> span(Ask ask, Map<Integer, Span> spans) {
        return switch (ask) {
            case Ask.Reserve(Span span) -> Optional.of(span);
            case Ask.Free(Span span) -> Optional.of(span);
            case Ask.Cancel(int id) -> Optional.ofNullable(spans.get(id));
            case Ask.CheckIn(int id) -> Optional.ofNullable(spans.get(id));
            case Ask.ChangeEnd(int id, long end) -> Optional.ofNullable(spans.get(id));
            case Ask.Look(int id) -> Optional.ofNullable(spans.get(id));
            case Ask.Listing() -> Optional.empty();
        };
    }

    /** Removes ever smaller runs of calls that had no effect on the state, as long as the violation remains. */
    private List<Call> withoutNeedless(List<Call> history) {
        var left = new ArrayList<>(history);
        for (int run = Math.max(1, history.size() / 2); run >= 1; run /= 2) {
            for (int from = left.size() - run; from >= 0 && attempts < ATTEMPTS_MAX; from -= run) {
                var fewer = new ArrayList<>(left.subList(0, from));
                left.subList(from, from + run).stream()
                        .filter(Reduction::changes)
                        .forEach(fewer::add);
                fewer.addAll(left.subList(from + run, left.size()));
                if (fewer.size() < left.size() && isWrong(fewer)) {
                    left.clear();
                    left.addAll(fewer);
                    from = Math.min(from, left.size());
                }
            }
        }
        // Drop the unanswered calls last, because they might have explained other answers.
        return left.stream().filter(call -> call.told().isKnown()).toList();
    }

    private static boolean changes(Call call) {
        return !call.told().isKnown() || call.told() instanceof Told.Reserved || call.told() instanceof Told.Done;
    }
}
