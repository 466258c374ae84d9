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
    private final Map<Integer, StoredBooking> stored = new HashMap<>();
    private final Map<SeatStart, Integer> unexplained = new HashMap<>();
    private final Map<Integer, SeatOperation.Reserve> acknowledged = new HashMap<>();
    private final Set<Integer> cancelled = new HashSet<>();
    private final Set<Integer> perhapsCancelled = new HashSet<>();
    private final Set<Integer> checkedIn = new HashSet<>();
    private final Map<Integer, Set<Long>> ends = new HashMap<>();
    private final List<String> lost = new ArrayList<>();
    private final List<String> duplicated = new ArrayList<>();

    /** A reservation that a node holds, whatever its status. */
    record StoredBooking(int seat, Booking booking) {}

    /** Identifies a reservation by seat and start, because only its end can change. */
    private record SeatStart(int seat, long start) {
        static SeatStart of(StoredBooking held) {
            return new SeatStart(held.seat(), held.booking().span().start());
        }
    }

    /** @param atTheEnd the node's final reservations for all seats in {@code history} */
    FinalState(List<Call> history, List<StoredBooking> atTheEnd) {
        for (var each : atTheEnd) {
            if (stored.put(each.booking().id(), each) != null) {
                duplicated.add("two reservations have one number: " + each);
            }
            unexplained.merge(SeatStart.of(each), 1, Integer::sum);
        }
        history.forEach(this::recordCall);
        history.forEach(this::compare);
        unexplained.forEach((place, times) -> {
            if (times > 0) {
                duplicated.add(place + " is there " + times + " more times than it was asked for");
            }
        });
    }

    /** Returns the acknowledged writes that are missing or altered. */
    List<String> lost() {
        return lost;
    }

    /** Returns the reservations that were never requested, or whose id was given to two clients. */
    List<String> duplicated() {
        return duplicated;
    }

    private void recordCall(Call call) {
        boolean done = call.result() instanceof OperationResult.Done;
        if (call.operation() instanceof SeatOperation.Reserve(Span span)) {
            if (call.result() instanceof OperationResult.Reserved
                    || !call.result().isKnown()) {
                unexplained.computeIfPresent(new SeatStart(call.seat(), span.start()), (place, times) -> times - 1);
            }
        } else if (call.operation() instanceof SeatOperation.Cancel(int id)) {
            perhapsCancelled.add(id);
            if (done) {
                cancelled.add(id);
            }
        } else if (call.operation() instanceof SeatOperation.CheckIn(int id) && done) {
            checkedIn.add(id);
        } else if (call.operation() instanceof SeatOperation.ChangeEnd(int id, long end)
                && (done || !call.result().isKnown())) {
            ends.computeIfAbsent(id, any -> new HashSet<>()).add(end);
        }
    }

    private void compare(Call call) {
        if (call.operation() instanceof SeatOperation.Reserve(Span span)
                && call.result() instanceof OperationResult.Reserved(int id)) {
            if (acknowledged.put(id, new SeatOperation.Reserve(span)) != null) {
                duplicated.add("number " + id + " was given to two callers");
            }
            var found = Optional.ofNullable(stored.get(id));
            if (!found.map(each -> matches(each, call.seat(), span)).orElse(false)) {
                lost.add("number " + id + " is " + found + ", but was acknowledged for seat " + call.seat() + ", "
                        + span);
            }
        }
        stored(call)
                .filter(each -> !isStatusPossible(each.booking()))
                .ifPresent(each -> lost.add(each + " after " + call.format(0)));
    }

    private boolean matches(StoredBooking found, int seat, Span span) {
        long end = found.booking().span().end();
        return SeatStart.of(found).equals(new SeatStart(seat, span.start()))
                && (end == span.end()
                        || ends.getOrDefault(found.booking().id(), Set.of()).contains(end));
    }

    private Optional<StoredBooking> stored(Call call) {
        if (call.result() instanceof OperationResult.Reserved(int id)) {
            return Optional.ofNullable(stored.get(id));
        }
        return call.result() instanceof OperationResult.Done && call.operation() instanceof SeatOperation.Cancel(int id)
                ? Optional.ofNullable(stored.get(id))
                : Optional.empty();
    }

    private boolean isStatusPossible(Booking booking) {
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
