package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts who got no seat, as the manual defines it, from its own list of all entries and reservations of the term. */
public final class UnservedRequests {

    /** @param area the only open area with a wanted seat, or else the branch */
    public record Request(WaitlistEntry entry, Scope area, Slot period, List<Seat> wantedSeats) {}

    /** @param requestsByHour has keys such as {@code MONDAY 9} */
    public record Figures(int requests, int peak, int additionalSeats, SortedMap<String, Integer> requestsByHour) {}

    private final LibraryState state;
    private final ZoneId zone;
    private final Map<ReservationId, Reservation> reservations = new TreeMap<>();
    private final Map<WaitlistId, WaitlistEntry> entries = new TreeMap<>();
    private final List<Request> requests = new ArrayList<>();

    public UnservedRequests(LibraryState state, ZoneId zone) {
        this.state = state;
        this.zone = zone;
    }

    public List<Request> requests() {
        return requests;
    }

    public void observe(Step step) {
        step.changes(Reservation.class)
                .forEach(change -> reservations.compute(
                        change.record().id(), (_, _) -> change.after().orElse(null)));
        List<WaitlistEntry> ended = new ArrayList<>();
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            entries.compute(change.record().id(), (_, _) -> change.after().orElse(null));
            if (change.cause() == Cause.WAIT_EXPIRED && change.record().end().isPresent()) {
                ended.add(change.record());
            }
        }
        if (state.has(Behaviour.UNMET_REQUESTS)) {
            ended.stream()
                    .filter(entry -> !isLostInOutage(entry, step.time()))
                    .sorted(Comparator.comparing(
                                    (WaitlistEntry entry) -> entry.end().orElseThrow(), Comparator.reverseOrder())
                            .thenComparing(WaitlistEntry::id))
                    .forEach(entry -> count(entry, ended));
        }
    }

    private boolean isLostInOutage(WaitlistEntry entry, Instant now) {
        Instant start =
                entry.requestedPeriod().orElseThrow().from(entry.created()).start();
        return Duration.between(start, now).compareTo(state.completedRetention()) >= 0;
    }

    private void count(WaitlistEntry entry, List<WaitlistEntry> ended) {
        Slot period = entry.requestedPeriod().orElseThrow().from(entry.created());
        boolean hadSeat = reservations.values().stream()
                .filter(each -> each.slot().overlaps(period))
                .anyMatch(each -> each.user().equals(entry.user())
                        ? each.status() != Reservation.Status.CANCELLED
                        : each.status().occupiesSeat() && each.party().isConfirmedBy(entry.user()));
        boolean waitsOnOrHadOffer = Stream.concat(
                        entries.values().stream(),
                        ended.stream().filter(each -> each.notified().isPresent()))
                .filter(each -> each.user().equals(entry.user()))
                .anyMatch(
                        each -> each.requestedPeriod().filter(period::overlaps).isPresent());
        boolean isCounted = requests.stream()
                .anyMatch(each -> each.entry().user().equals(entry.user())
                        && each.period().overlaps(period));
        List<Seat> seats = wantedSeats(entry).stream()
                .filter(seat -> opensDuring(state.calendars().at(seat), period))
                .toList();
        if (!hadSeat && !waitsOnOrHadOffer && !isCounted && !seats.isEmpty()) {
            boolean hasOneArea = seats.stream().map(Scope::of).distinct().count() == 1;
            Scope area = hasOneArea ? Scope.of(seats.getFirst()) : new Scope(entry.branch(), "");
            requests.add(new Request(entry, area, period, seats));
        }
    }

    /** An entry for a whole library means its desks. If no seat fits any more, the entry counts for its place. */
    private List<Seat> wantedSeats(WaitlistEntry entry) {
        if (entry.seat().isPresent()) {
            return List.of(state.seat(entry.seat().get()).orElseThrow());
        }
        List<Seat> all = state.seats().stream().filter(entry::isForPlaceOf).toList();
        boolean meansDesks = entry.area().isEmpty() && entry.requirements().isEmpty();
        List<Seat> fitting = all.stream()
                .filter(seat -> !seat.details().retired() && entry.accepts(seat) && !(meansDesks && seat.isRoom()))
                .toList();
        return fitting.isEmpty() ? all : fitting;
    }

    private static boolean opensDuring(Calendar hours, Slot period) {
        return hours.isOpen(period.start(), period.start().plusNanos(1))
                || hours.nextOpening(period.start()).filter(period::contains).isPresent();
    }

    public Map<Scope, Figures> figuresByArea() {
        return requests.stream()
                .collect(Collectors.groupingBy(
                        Request::area,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), this::figuresOf)));
    }

    private Figures figuresOf(List<Request> ofArea) {
        List<Slot> periods = ofArea.stream()
                .map(request -> request.period().truncatedToMinutes())
                .map(period ->
                        period.union(new Slot(period.start(), period.start().plusSeconds(60))))
                .sorted(Slot.ORDER)
                .toList();
        int peak = periods.stream()
                .mapToInt(period -> countAt(periods, period.start()))
                .max()
                .orElseThrow();
        int seats = IntStream.rangeClosed(1, peak)
                .filter(count -> 10 * servedBy(count, periods) >= 9 * periods.size())
                .findFirst()
                .orElseThrow();
        SortedMap<String, Integer> byHour = new TreeMap<>();
        periods.stream()
                .flatMap(period -> Stream.iterate(
                        period.start().truncatedTo(ChronoUnit.HOURS),
                        period.end()::isAfter,
                        hour -> hour.plusSeconds(3_600)))
                .map(hour -> hour.atZone(zone))
                .forEach(hour -> byHour.merge(hour.getDayOfWeek() + " " + hour.getHour(), 1, Integer::sum));
        return new Figures(periods.size(), peak, seats, byHour);
    }

    /** Admits each request that finds a seat at its start. */
    private static int servedBy(int seats, List<Slot> periods) {
        List<Slot> admitted = new ArrayList<>();
        for (Slot period : periods) {
            if (countAt(admitted, period.start()) < seats) {
                admitted.add(period);
            }
        }
        return admitted.size();
    }

    private static int countAt(List<Slot> periods, Instant moment) {
        return (int) periods.stream().filter(period -> period.contains(moment)).count();
    }
}
