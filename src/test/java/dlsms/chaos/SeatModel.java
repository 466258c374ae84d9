package dlsms.chaos;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The sequential specification of one seat, following docs/reference/reservations.md. It checks each answer against
 * the current reservations. Steps are undone in reverse order.
 *
 * <p>The model has no clock. A reservation that starts before the horizon may become a NO_SHOW at any moment, and the
 * model assumes that only when an answer requires it. A later reservation can neither become a NO_SHOW nor be checked
 * in.
 */
final class SeatModel {
    private final long horizon;
    private final TreeMap<Long, Booking> activeByStart = new TreeMap<>();
    private final Map<Integer, Booking> byId = new HashMap<>();
    private long hash;

    /** @param horizon in epoch seconds; only reservations that start earlier can be checked in or become a NO_SHOW */
    SeatModel(long horizon) {
        this.horizon = horizon;
    }

    /** The changes that a call made, in order. */
    record Step(List<Change> changes) {}

    private record Change(Optional<Booking> before, Optional<Booking> after) {}

    /** Returns a hash of the state. Different states collide with a probability of 2^-64. */
    long hash() {
        return hash;
    }

    /**
     * Applies the call, or returns empty if its answer is impossible now. An unanswered call is applied as if it ran
     * now.
     */
    Optional<Step> apply(Call call) {
        var steps = new ArrayList<Change>();
        boolean right = switch (call.operation()) {
            case SeatOperation.Reserve(Span span) -> reserve(span, call.result(), steps);
            case SeatOperation.Cancel(int id) -> cancel(id, call.result(), steps);
            case SeatOperation.CheckIn(int id) -> checkIn(id, call.result(), steps);
            case SeatOperation.ChangeEnd(int id, long end) -> changeEnd(id, end, call.result(), steps);
            case SeatOperation.Get(int id) -> get(id, call.result(), steps);
            case SeatOperation.CheckAvailability(Span span) -> checkAvailability(span, call.result(), steps);
            case SeatOperation.ListActive() -> listing(call.result(), steps);
        };
        var step = new Step(List.copyOf(steps));
        if (!right) {
            undo(step);
            return Optional.empty();
        }
        return Optional.of(step);
    }

    void undo(Step step) {
        step.changes().reversed().forEach(change -> replace(change.after(), change.before()));
    }

    private boolean reserve(Span span, OperationResult answer, List<Change> steps) {
        if (answer instanceof OperationResult.Reserved(int id)) {
            return !byId.containsKey(id) && expireOverlapping(span, steps) && add(id, span, steps);
        }
        if (answer instanceof OperationResult.Taken(Span by)) {
            return expireBefore(by, span, steps);
        }
        return !answer.isKnown() && expireOverlapping(span, steps) && add(Booking.UNKNOWN_ID, span, steps);
    }

    private boolean add(int id, Span span, List<Change> steps) {
        recordChange(Optional.empty(), Optional.of(new Booking(id, span, Status.CONFIRMED)), steps);
        return true;
    }

    /** Turns all reservations that overlap the span into no-shows, and returns whether that is possible. */
    private boolean expireOverlapping(Span span, List<Change> steps) {
        return overlapping(span).stream().allMatch(booking -> expire(booking, steps));
    }

    private boolean expireBefore(Span by, Span span, List<Change> steps) {
        for (var booking : overlapping(span)) {
            if (booking.span().equals(by)) {
                return true;
            }
            if (!expire(booking, steps)) {
                return false;
            }
        }
        return false;
    }

    /** Returns the active reservations that overlap the span, sorted by start. */
    private List<Booking> overlapping(Span span) {
        var first = Optional.ofNullable(activeByStart.floorKey(span.start())).orElse(span.start());
        return activeByStart.subMap(first, true, span.end(), false).values().stream()
                .filter(booking -> booking.span().overlaps(span))
                .toList();
    }

    private boolean expire(Booking booking, List<Change> steps) {
        if (booking.status() != Status.CONFIRMED || booking.span().start() >= horizon) {
            return false;
        }
        recordChange(Optional.of(booking), Optional.of(booking.withStatus(Status.NO_SHOW)), steps);
        return true;
    }

    private boolean cancel(int id, OperationResult answer, List<Change> steps) {
        var found = Optional.ofNullable(byId.get(id));
        if (answer instanceof OperationResult.NotFound) {
            return found.isEmpty();
        }
        if (answer instanceof OperationResult.WrongStatus(Status status)) {
            return !status.occupiesSeat() && reachStatus(found, status, steps);
        }
        return (answer instanceof OperationResult.Done || !answer.isKnown())
                && found.filter(booking -> booking.status().occupiesSeat())
                        .map(booking -> setStatus(booking, Status.CANCELLED, steps))
                        .orElse(false);
    }

    private boolean checkIn(int id, OperationResult answer, List<Change> steps) {
        var found = Optional.ofNullable(byId.get(id));
        if (answer instanceof OperationResult.NotFound) {
            return found.isEmpty();
        }
        if (answer instanceof OperationResult.WrongStatus(Status status)) {
            return status != Status.CONFIRMED && reachStatus(found, status, steps);
        }
        var confirmed = found.filter(booking -> booking.status() == Status.CONFIRMED);
        if (answer instanceof OperationResult.TooEarly) {
            return confirmed.isPresent();
        }
        return (answer instanceof OperationResult.Done || !answer.isKnown())
                && confirmed
                        .filter(booking -> booking.span().start() < horizon)
                        .map(booking -> setStatus(booking, Status.CHECKED_IN, steps))
                        .orElse(false);
    }

    private boolean changeEnd(int id, long end, OperationResult answer, List<Change> steps) {
        var found = Optional.ofNullable(byId.get(id));
        if (answer instanceof OperationResult.NotFound) {
            return found.isEmpty();
        }
        if (answer instanceof OperationResult.WrongStatus(Status status)) {
            return !status.occupiesSeat() && reachStatus(found, status, steps);
        }
        return found.filter(booking -> booking.status().occupiesSeat())
                .map(booking -> changeEnd(booking, end, answer, steps))
                .orElse(false);
    }

    private boolean changeEnd(Booking booking, long end, OperationResult answer, List<Change> steps) {
        long before = booking.span().end();
        if (answer instanceof OperationResult.Taken(Span by)) {
            return end > before && expireBefore(by, new Span(before, end), steps);
        }
        if (answer.isKnown() && !(answer instanceof OperationResult.Done)
                || end > before && !expireOverlapping(new Span(before, end), steps)) {
            return false;
        }
        recordChange(Optional.of(booking), Optional.of(booking.withEnd(end)), steps);
        return true;
    }

    private boolean setStatus(Booking booking, Status status, List<Change> steps) {
        recordChange(Optional.of(booking), Optional.of(booking.withStatus(status)), steps);
        return true;
    }

    /** Returns whether the reservation has the status, or can reach it by expiring. */
    private boolean reachStatus(Optional<Booking> found, Status status, List<Change> steps) {
        return found.map(booking -> booking.status() == status || status == Status.NO_SHOW && expire(booking, steps))
                .orElse(false);
    }

    private boolean get(int id, OperationResult answer, List<Change> steps) {
        var found = Optional.ofNullable(byId.get(id));
        if (answer instanceof OperationResult.Found(Booking seen)) {
            return seen.id() == id
                    && found.map(Booking::span).equals(Optional.of(seen.span()))
                    && reachStatus(found, seen.status(), steps);
        }
        return answer instanceof OperationResult.NotFound && found.isEmpty();
    }

    private boolean checkAvailability(Span span, OperationResult answer, List<Change> steps) {
        return answer instanceof OperationResult.Available(boolean free)
                && (free ? expireOverlapping(span, steps) : !overlapping(span).isEmpty());
    }

    private boolean listing(OperationResult answer, List<Change> steps) {
        return answer instanceof OperationResult.ActiveBookings(List<Booking> seen) && matchesListing(seen, steps);
    }

    /** Checks a listing. Unlisted reservations must become no-shows, and those without a known id get the listed id. */
    private boolean matchesListing(List<Booking> seen, List<Change> steps) {
        var missing = new TreeMap<>(activeByStart);
        for (var booking : seen) {
            var ours = Optional.ofNullable(missing.remove(booking.span().start()));
            if (!ours.map(each -> matches(each, booking, steps)).orElse(false)) {
                return false;
            }
        }
        return missing.values().stream().allMatch(booking -> expire(booking, steps));
    }

    private boolean matches(Booking ours, Booking seen, List<Change> steps) {
        if (ours.equals(seen)) {
            return true;
        }
        boolean named = ours.id() == Booking.UNKNOWN_ID && !byId.containsKey(seen.id());
        if (named && ours.withId(seen.id()).equals(seen)) {
            recordChange(Optional.of(ours), Optional.of(seen), steps);
            return true;
        }
        return false;
    }

    private void recordChange(Optional<Booking> before, Optional<Booking> after, List<Change> steps) {
        steps.add(new Change(before, after));
        replace(before, after);
    }

    private void replace(Optional<Booking> before, Optional<Booking> after) {
        before.ifPresent(booking -> {
            activeByStart.remove(booking.span().start(), booking);
            byId.remove(booking.id());
            hash -= hashOf(booking);
        });
        after.ifPresent(booking -> {
            if (booking.status().occupiesSeat()) {
                activeByStart.put(booking.span().start(), booking);
            }
            if (booking.id() != Booking.UNKNOWN_ID) {
                byId.put(booking.id(), booking);
            }
            hash += hashOf(booking);
        });
    }

    // Hashes one reservation. The state hash is the sum, which ignores order and counts duplicates twice.
    private static long hashOf(Booking booking) {
        long text = booking.span().start() * 31 + booking.span().end();
        return mix(mix(text) + mix(((long) booking.id() << 3) + booking.status().ordinal()));
    }

    private static long mix(long bits) {
        long first = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
        long second = (first ^ first >>> 27) * 0x94d049bb133111ebL;
        return second ^ second >>> 31;
    }
}
