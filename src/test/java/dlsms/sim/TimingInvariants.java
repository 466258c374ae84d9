package dlsms.sim;

import static dlsms.sim.Invariant.REFUSED_IN_TIME;
import static dlsms.sim.Invariant.RELEASED_IN_TIME;
import static dlsms.sim.Invariant.STAMP_IS_AGREED;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks log timestamps and time-based rules against the true time, which no node knows. */
final class TimingInvariants {
    /** The check-in grace period, repeated here so that the policy under test is not used to verify itself. */
    static final Duration GRACE = Duration.ofMinutes(15);

    /** The tolerated timestamp error, which covers small clock differences and slow clock readings. */
    private static final Duration CLOCK_ERROR_MAX = Duration.ofSeconds(5);

    private final InvariantChecker checker;
    private final Timeline timeline;
    private final SortedMap<LogPosition, Instant> appended = new TreeMap<>();
    private final SortedMap<ReservationId, Instant> expiryTimes = new TreeMap<>();
    private final Set<String> tickRequestIds = new HashSet<>();
    private long newestIndex;

    /** The interval from a request to its answer, in true time. */
    record Span(Instant from, Instant to) {
        boolean mayBeBefore(Instant moment) {
            return from.minus(CLOCK_ERROR_MAX).isBefore(moment);
        }

        boolean mayBeAfter(Instant moment) {
            return to.plus(CLOCK_ERROR_MAX).isAfter(moment);
        }
    }

    TimingInvariants(InvariantChecker watch, Timeline timeline) {
        this.checker = watch;
        this.timeline = timeline;
    }

    Instant now() {
        return instant(SimulatedClock.trueWallMicros(timeline));
    }

    private static Instant instant(long micros) {
        return Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1_000);
    }

    /** Checks the timestamp of an entry that a leader has appended in this turn. */
    void appended(NodeId leader, LogEntry entry) {
        if (entry.kind() != LogEntry.Kind.COMMAND || appended.containsKey(entry.position())) {
            return;
        }
        Duration off = Duration.between(now(), instant(entry.stampMicros()));
        checker.check(
                STAMP_IS_AGREED,
                off.abs().compareTo(CLOCK_ERROR_MAX) <= 0,
                () -> leader + " stamps " + entry.position() + " with a time that is off by " + off);
        appended.put(entry.position(), now());
    }

    /** Records that a reservation must expire, because its user takes no further action. */
    void expectExpiry(Reservation reservation) {
        boolean isCheckedIn = reservation.status() == Reservation.Status.CHECKED_IN;
        expiryTimes.put(reservation.id(), isCheckedIn ? reservation.slot().end() : checkInDeadline(reservation));
    }

    /** The grace period counts from reserving if that is later than the start. */
    private static Instant checkInDeadline(Reservation reservation) {
        return Collections.max(List.of(reservation.slot().start(), reservation.created()))
                .plus(GRACE);
    }

    /** Checks the state after entries were applied. Ignores entries that another node has already applied. */
    void afterApply(List<LogEntry> entries, LibraryState state) {
        if (entries.getLast().index() <= newestIndex) {
            return;
        }
        newestIndex = entries.getLast().index();
        // Check every entry, because a later entry may be a retry of an earlier one.
        Optional<Instant> tick = entries.stream()
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND && isNewTick(entry))
                .flatMap(entry -> Optional.ofNullable(appended.get(entry.position())).stream())
                .max(Instant::compareTo);
        Optional<Instant> last = entries.reversed().stream()
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                .findFirst()
                .map(entry -> appended.get(entry.position()));
        if (last.isEmpty()) {
            return;
        }
        expiryTimes.forEach((id, end) -> checker.check(
                RELEASED_IN_TIME,
                isHeld(state, id) || !last.get().isBefore(end.minus(CLOCK_ERROR_MAX)),
                () -> id + " is released at " + last.get() + " and not at " + end));
        tick.ifPresent(moment -> expiryTimes.forEach((id, end) -> checker.check(
                RELEASED_IN_TIME,
                !isHeld(state, id) || !moment.isAfter(end.plus(CLOCK_ERROR_MAX)),
                () -> id + " is still held at " + moment + ", after " + end)));
    }

    /** Returns whether the entry is a tick with a new request id. A retried tick has no effect. */
    private boolean isNewTick(LogEntry entry) {
        Request request = CommandCodec.decode(entry.command());
        return request.command() instanceof LibraryCommand.Tick
                && (request.requestId().isEmpty() || tickRequestIds.add(request.requestId()));
    }

    private static boolean isHeld(LibraryState state, ReservationId id) {
        return state.reservation(id)
                .filter(each ->
                        each.status() == Reservation.Status.CONFIRMED || each.status() == Reservation.Status.CHECKED_IN)
                .isPresent();
    }

    /** Checks the timing of the answer to a reservation of an uncontended slot. */
    void checkReserveAnswer(Slot slot, Span when, Outcome outcome) {
        boolean right = isRefused(outcome, Refusal.ALREADY_OVER)
                ? when.mayBeAfter(slot.end())
                : !(outcome instanceof Outcome.Reserved) || when.mayBeBefore(slot.end());
        checker.check(REFUSED_IN_TIME, right, () -> "reserving " + slot + " in " + when + " is answered " + outcome);
    }

    /** Checks the timing of the answer to a user's check-in. */
    void checkCheckInAnswer(Reservation reservation, Span when, Outcome outcome) {
        Slot slot = reservation.slot();
        Instant latest = checkInDeadline(reservation);
        boolean right = switch (outcome) {
            case Outcome.Rejected rejected ->
                switch (rejected.refusal()) {
                    case TOO_EARLY_TO_CHECK_IN -> when.mayBeBefore(slot.start());
                    case TOO_LATE_TO_CHECK_IN, CANNOT_CHECK_IN ->
                        when.mayBeAfter(latest) || when.mayBeAfter(slot.end());
                    default -> true;
                };
            case Outcome.CheckedIn in -> when.mayBeAfter(slot.start()) && when.mayBeBefore(latest);
            default -> true;
        };
        checker.check(REFUSED_IN_TIME, right, () -> "checking in for " + slot + " in " + when + ": " + outcome);
    }

    private static boolean isRefused(Outcome outcome, Refusal why) {
        return outcome instanceof Outcome.Rejected rejected && rejected.refusal() == why;
    }
}
