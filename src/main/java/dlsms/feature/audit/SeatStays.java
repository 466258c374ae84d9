package dlsms.feature.audit;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.reservations.Reservations;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.SearchWords;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports who sat at a seat. The reservations show who came and when; the audit log, if it still has the entries, adds
 * the breaks and how each stay ended. Thread-safe.
 */
public final class SeatStays {

    private static final int EVENTS_MAX = 10_000;

    /** The events that end a stay, by their names in the audit log. */
    private static final Map<String, Ending> ENDINGS_BY_EVENT = Map.of(
            Cause.ENDED.auditName(), Ending.LEFT_EARLY,
            Cause.CANCELLED.auditName(), Ending.LEFT_EARLY,
            Cause.MOVED.auditName(), Ending.MOVED,
            Cause.STAYED_AWAY.auditName(), Ending.STAYED_AWAY);

    private final SeatVisitors visitors;
    private final AuditLog log;

    public SeatStays(SeatVisitors visitors, AuditLog log) {
        this.visitors = visitors;
        this.log = log;
    }

    /** How a stay ended. The constants' names are part of the API. */
    public enum Ending {
        STILL_THERE,
        TIME_OVER,
        LEFT_EARLY,
        MOVED,
        STAYED_AWAY,
        UNKNOWN
    }

    /** @param time the period of the stay; if its actual end is unknown, the latest possible end is used */
    public record Stay(
            Reservations.Detail reservation,
            Slot time,
            Ending ending,
            Optional<Seat> previousSeat,
            Optional<Seat> nextSeat,
            List<Slot> breaks) {}

    /**
     * @param stays the stays in order of arrival
     * @param isIncomplete whether a limit was reached, so that stays may be missing
     */
    public record Stays(List<Stay> stays, boolean isIncomplete) {}

    public Stays list(Call call, SeatId seat, Slot period) {
        SeatVisitors.Visitors found = visitors.find(call, seat, period);
        AuditLog.SearchResult history = loadAuditEntries(call, seat, found.reservations());
        return new Stays(
                Blocking.compute(() -> buildStays(found.reservations(), history, period)), found.isIncomplete());
    }

    /**
     * Returns the seat's audit entries. If PostgreSQL fails, the result is empty; reservations still show who was
     * there.
     */
    private AuditLog.SearchResult loadAuditEntries(Call call, SeatId seat, List<Reservations.Detail> reservations) {
        if (reservations.isEmpty()) {
            return AuditLog.SearchResult.EMPTY;
        }
        Instant last = Collections.max(reservations.stream()
                .map(each -> each.reservation().slot().end())
                .toList());
        var query = new AuditQuery(
                arrivalTime(reservations.getFirst()),
                last.plus(Duration.ofHours(1)),
                Optional.empty(),
                Optional.of(seat.value()),
                SearchWords.NONE,
                SearchWords.NONE,
                Optional.empty(),
                EVENTS_MAX);
        try {
            return log.search(call.withOwnBasis(), query);
        } catch (FailureException _) {
            return AuditLog.SearchResult.EMPTY;
        }
    }

    private static Instant arrivalTime(Reservations.Detail detail) {
        return detail.reservation().checkedIn().orElseThrow();
    }

    private static List<Stay> buildStays(
            List<Reservations.Detail> reservations, AuditLog.SearchResult history, Slot period) {
        Map<Integer, List<AuditEntry>> entriesByRecord = history.entries().reversed().stream()
                .collect(Collectors.groupingBy(entry -> entry.recordId().orElse(0)));
        var stays = new ArrayList<Stay>();
        for (int index = 0; index < reservations.size(); index++) {
            Reservations.Detail detail = reservations.get(index);
            Instant nextArrival =
                    index + 1 < reservations.size() ? arrivalTime(reservations.get(index + 1)) : Instant.MAX;
            stays.add(buildStay(
                    detail,
                    entriesByRecord.getOrDefault(detail.reservation().number(), List.of()),
                    history,
                    nextArrival));
        }
        return stays.stream()
                .filter(stay -> stay.time().end().isAfter(period.start()))
                .toList();
    }

    /**
     * @param events the audit entries with the reservation's number, oldest first
     * @param nextArrival when the next person arrived
     */
    private static Stay buildStay(
            Reservations.Detail detail, List<AuditEntry> events, AuditLog.SearchResult history, Instant nextArrival) {
        Reservation reservation = detail.reservation();
        Optional<AuditEntry> last = events.stream()
                .filter(entry -> entry.before().isPresent() && ENDINGS_BY_EVENT.containsKey(entry.event()))
                .findFirst();
        Ending ending = last.map(entry -> ENDINGS_BY_EVENT.get(entry.event()))
                .orElseGet(() -> inferEnding(reservation.status()));
        Instant latestEnd = last.map(AuditEntry::time).orElse(ending == Ending.UNKNOWN ? nextArrival : Instant.MAX);
        Instant end = Collections.min(List.of(latestEnd, reservation.slot().end()));
        return new Stay(
                detail,
                new Slot(arrivalTime(detail), end),
                ending,
                events.stream()
                        .filter(entry -> entry.before().isEmpty())
                        .flatMap(entry -> entry.previousSeat().stream())
                        .findFirst()
                        .map(history.seats()::get),
                ending == Ending.MOVED ? last.flatMap(AuditEntry::seat).map(history.seats()::get) : Optional.empty(),
                findBreaks(events, end));
    }

    /**
     * Derives how a stay ended from the reservation's status. Returns UNKNOWN for a cancelled reservation, which keeps
     * its original end time and therefore doesn't show when the user left.
     */
    private static Ending inferEnding(Reservation.Status status) {
        return switch (status) {
            case CONFIRMED, CHECKED_IN -> Ending.STILL_THERE;
            case COMPLETED -> Ending.TIME_OVER;
            case CANCELLED, NO_SHOW -> Ending.UNKNOWN;
        };
    }

    private static List<Slot> findBreaks(List<AuditEntry> events, Instant end) {
        var breaks = new ArrayList<Slot>();
        Optional<Instant> breakStart = Optional.empty();
        for (AuditEntry entry : events) {
            if (entry.event().equals(Cause.WENT_AWAY.auditName())) {
                breakStart = Optional.of(entry.time());
            } else if (entry.event().equals(Cause.CAME_BACK.auditName())) {
                breakStart.ifPresent(start -> breaks.add(new Slot(start, entry.time())));
                breakStart = Optional.empty();
            }
        }
        breakStart.ifPresent(start -> breaks.add(new Slot(start, end)));
        return breaks;
    }
}
