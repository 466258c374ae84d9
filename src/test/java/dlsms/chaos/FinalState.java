package dlsms.chaos;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a node's final state with the clients' answers: no acknowledged write is missing or altered, and none is
 * applied more often than it was requested. It does not check ordering.
 */
final class FinalState {
    private final Map<Integer, Held> held = new HashMap<>();
    private final Map<SeatStart, Integer> unexplained = new HashMap<>();
    private final Map<Integer, Ask.Reserve> made = new HashMap<>();
    private final Set<Integer> cancelled = new HashSet<>();
    private final Set<Integer> perhapsCancelled = new HashSet<>();
    private final Set<Integer> checkedIn = new HashSet<>();
    private final Map<Integer, Set<Long>> ends = new HashMap<>();
    private final List<String> lost = new ArrayList<>();
    private final List<String> doubled = new ArrayList<>();

    /** A reservation that a node holds, whatever its status. */
    record Held(int seat, Booking booking) {}

    /** Identifies a reservation by seat and start, because only its end can change. */
    private record SeatStart(int seat, long start) {
        static SeatStart of(Held held) {
            return new SeatStart(held.seat(), held.booking().span().start());
        }
    }

    /** @param atTheEnd the node's final reservations for all seats in {@code history} */
    FinalState(List<Call> history, List<Held> atTheEnd) {
        for (var each : atTheEnd) {
            if (held.put(each.booking().id(), each) != null) {
                doubled.add("two reservations have one number: " + each);
            }
            unexplained.merge(SeatStart.of(each), 1, Integer::sum);
        }
        history.forEach(this::note);
        history.forEach(this::compare);
        unexplained.forEach((place, times) -> {
            if (times > 0) {
                doubled.add(place + " is there " + times + " more times than it was asked for");
            }
        });
    }

    /** Returns the acknowledged writes that are missing or altered. */
    List<String> lost() {
        return lost;
    }

    /** Returns the reservations that were never requested, or whose id was given to two clients. */
    List<String> doubled() {
        return doubled;
    }

    private void note(Call call) {
        boolean done = call.told() instanceof Told.Done;
        if (call.ask() instanceof Ask.Reserve(Span span)) {
            if (call.told() instanceof Told.Reserved || !call.told().isKnown()) {
                unexplained.computeIfPresent(new SeatStart(call.seat(), span.start()), (place, times) -> times - 1);
            }
        } else if (call.ask() instanceof Ask.Cancel(int id)) {
            perhapsCancelled.add(id);
            if (done) {
                cancelled.add(id);
            }
        } else if (call.ask() instanceof Ask.CheckIn(int id) && done) {
            checkedIn.add(id);
        } else if (call.ask() instanceof Ask.ChangeEnd(int id, long end)
                && (done || !call.told().isKnown())) {
            ends.computeIfAbsent(id, any -> new HashSet<>()).add(end);
        }
    }

    private void compare(Call call) {
        if (call.ask() instanceof Ask.Reserve(Span span) && call.told() instanceof Told.Reserved(int id)) {
            if (made.put(id, new Ask.Reserve(span)) != null) {
                doubled.add("number " + id + " was given to two callers");
            }
            var found = Optional.ofNullable(held.get(id));
            if (!found.map(each -> isOf(each, call.seat(), span)).orElse(false)) {
                lost.add("number " + id + " is " + found + ", but was acknowledged for seat " + call.seat() + ", "
                        + span);
            }
        }
        held(call).filter(each -> !mayBe(each.booking())).ifPresent(each -> lost.add(each + " after " + call.line(0)));
    }

    private boolean isOf(Held found, int seat, Span span) {
        long end = found.booking().span().end();
        return SeatStart.of(found).equals(new SeatStart(seat, span.start()))
                && (end == span.end()
                        || ends.getOrDefault(found.booking().id(), Set.of()).contains(end));
    }

    private Optional<Held> held(Call call) {
        if (call.told() instanceof Told.Reserved(int id)) {
            return Optional.ofNullable(held.get(id));
        }
        return call.told() instanceof Told.Done && call.ask() instanceof Ask.Cancel(int id)
                ? Optional.ofNullable(held.get(id))
                : Optional.empty();
    }

    private boolean mayBe(Booking booking) {
        if (cancelled.contains(booking.id())) {
            return booking.status() == Status.CANCELLED;
        }
        if (perhapsCancelled.contains(booking.id())) {
            return true;
        }
        return booking.status() == Status.CHECKED_IN
                || booking.status() != Status.CANCELLED && !checkedIn.contains(booking.id());
    }
}
