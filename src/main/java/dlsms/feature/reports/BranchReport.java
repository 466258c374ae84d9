package dlsms.feature.reports;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.DayTotals;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.service.SearchText;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The seat usage of a branch, by area, weekday and local hour. Add the reservations and totals, and then call {@link
 * #finish}. Not thread-safe.
 */
public final class BranchReport {

    private static final int HOURS_PER_DAY = 24;

    private final Slot period;

    /** The elapsed part of the report's period. Its length is negative if the period is in the future. */
    private final Slot elapsedPeriod;

    private final BranchHistory history;
    private final Map<SeatId, Seat> seats = new HashMap<>();
    private final IntFunction<Optional<User>> users;
    private final Map<String, Area> areas = new HashMap<>();
    private final SortedMap<LocalDate, SeatMinutes> minutesByDay = new TreeMap<>();
    private final Attendance attendance = new Attendance();
    private final DemandFigures demand = new DemandFigures();
    private final ConcurrentSeatCounter seatsInUse;
    private final BitSet countedReservationIds = new BitSet();
    private final Set<SeatId> seatsReservedBeforeUpgrade = new HashSet<>();
    private final SortedMap<LocalDate, Map<Figure, Long>> countsByDay = new TreeMap<>();
    private final Instant now;
    private int anonymousCount;
    private int openSeatCount;

    /** The figures of one area. Minutes are summed over all its seats. */
    public static final class Area {

        private final String name;
        private final Map<Hour, SeatMinutes> minutesByHour = new TreeMap<>();
        private final LocalDays days;
        private final AreaAvailability availability;
        private final Map<LocalDate, SpareMinutes> spareMinutesByDay = new HashMap<>();
        private final Map<Figure, Long> sums = new EnumMap<>(Figure.class);
        private final Map<Integer, Long> provenCheckIns = new HashMap<>();
        private final SortedMap<Integer, Long> waitHistogram = new TreeMap<>();
        private final ConcurrentSeatCounter reservedSeats;

        private Area(String name, LocalDays days, AreaAvailability availability, Slot elapsedPeriod) {
            this.name = name;
            this.days = days;
            this.availability = availability;
            this.reservedSeats = new ConcurrentSeatCounter(elapsedPeriod);
        }

        public String name() {
            return name;
        }

        /** See {@link AreaAvailability#seatCount}. */
        public int seats() {
            return availability.seatCount();
        }

        /** Returns the number of seats that are lent during some part of the period. */
        public int lentSeats() {
            return availability.lentSeatCount();
        }

        /** Returns the number of reservations that start in the period, regardless of their outcome. */
        public int reservations() {
            return (int) sum(Figure.RESERVATIONS);
        }

        public int used() {
            return (int) sum(Figure.USED);
        }

        /** Returns the number of check-ins with the given proof of presence. */
        public int provenCheckIns(Proof proof) {
            return provenCheckIns.getOrDefault(proof.ordinal(), 0L).intValue();
        }

        public int noShows() {
            return (int) sum(Figure.NO_SHOWS);
        }

        /** Returns how long seats were held for no-shows. */
        public Duration noShowTime() {
            return Duration.ofSeconds(sum(Figure.NO_SHOW_SECONDS));
        }

        /** Returns the total reserved time of all no-shows. */
        public Duration noShowBookedTime() {
            return Duration.ofSeconds(sum(Figure.NO_SHOW_BOOKED_SECONDS));
        }

        /** Returns how many seats were reserved simultaneously, up to the present. */
        public ConcurrentSeatCounter reservedSeats() {
            return reservedSeats;
        }

        public int cancelled() {
            return (int) sum(Figure.CANCELLED);
        }

        /** Returns the number of people on the waitlist who were notified of a free seat. */
        public int notifiedCount() {
            return waitHistogram.values().stream().mapToInt(Long::intValue).sum();
        }

        /** Returns the median time on the waitlist, or empty if nobody was notified of a free seat. */
        public Optional<Duration> medianWait() {
            return medianWait(List.of(this));
        }

        /** Returns the median of several areas together. */
        static Optional<Duration> medianWait(List<Area> areas) {
            List<Integer> minutes = areas.stream()
                    .flatMap(area -> area.waitHistogram.entrySet().stream())
                    .flatMap(wait -> Collections.nCopies(wait.getValue().intValue(), wait.getKey()).stream())
                    .sorted()
                    .toList();
            return minutes.stream().skip(minutes.size() / 2).findFirst().map(Duration::ofMinutes);
        }

        /** Returns the seat minutes, ordered by weekday and then by hour. */
        public Map<Hour, SeatMinutes> hours() {
            return minutesByHour;
        }

        /** Returns the seat minutes of the whole period. */
        public SeatMinutes total() {
            var total = new SeatMinutes();
            minutesByHour.values().forEach(total::add);
            return total;
        }

        private long sum(Figure figure) {
            return sums.getOrDefault(figure, 0L);
        }

        private SpareMinutes spareMinutes(LocalDate day) {
            return spareMinutesByDay.computeIfAbsent(day, any -> new SpareMinutes());
        }

        private SeatMinutes hourMinutes(LocalDateTime local) {
            return minutesByHour.computeIfAbsent(
                    new Hour(local.getDayOfWeek(), local.getHour()), any -> new SeatMinutes());
        }
    }

    /** For each hour of one day, the available seat minutes that were not reserved, and not used. */
    private static final class SpareMinutes {
        private final int[] unreserved = new int[HOURS_PER_DAY];
        private final int[] unused = new int[HOURS_PER_DAY];
    }

    /** @param hour the local hour, from 0 to 23 */
    public record Hour(DayOfWeek day, int hour) implements Comparable<Hour> {

        @Override
        public int compareTo(Hour other) {
            return day == other.day ? Integer.compare(hour, other.hour) : day.compareTo(other.day);
        }
    }

    BranchReport(
            Slot period,
            Instant now,
            Collection<Seat> branchSeats,
            IntFunction<Optional<User>> users,
            BranchHistory history) {
        this.period = period;
        this.now = now;
        this.history = history;
        this.elapsedPeriod = period.intersection(new Slot(period.start(), now));
        this.seatsInUse = new ConcurrentSeatCounter(elapsedPeriod);
        branchSeats.forEach(seat -> seats.put(seat.id(), seat));
        this.users = users;
    }

    private Area area(String name) {
        return areas.computeIfAbsent(name, any -> {
            Slot countedPeriod = elapsedPeriod.length().isPositive() ? elapsedPeriod : period;
            var availability = new AreaAvailability(countedPeriod, history.recordedSince());
            return new Area(name, history.days(name), availability, elapsedPeriod);
        });
    }

    /**
     * Adds a reservation, unless it has already been counted. This method may be called twice for a reservation that
     * ends while the report is being built.
     */
    void add(Reservation reservation) {
        Seat seat = seats.get(reservation.seat());
        if (seat == null || !reservation.slot().overlaps(period) || countedReservationIds.get(reservation.number())) {
            return;
        }
        countedReservationIds.set(reservation.number());
        Instant countedAt = history.countedAt(reservation);
        String group = users.apply(reservation.user().value())
                .map(user -> user.groupAt(countedAt))
                .orElse("");
        if (period.contains(countedAt)) {
            attendance.add(reservation, group);
        }
        String name = history.areaAt(seat, countedAt);
        DayTotals.Tally areaTally = tallyFor(name);
        DayTotals.Tally tally = (day, figure, key, amount) -> {
            areaTally.add(day, figure, key, amount);
            if (figure == Figure.USED_MINUTES && includes(name, day)) {
                attendance.addUsedMinutes(reservation.user(), group, amount);
            }
        };
        new ReservationFigures(history.days(name), now, tally).add(reservation, countedAt);
    }

    /** Adds the totals of a day. */
    void add(DayTotals totals) {
        String name = totals.area().area();
        if (includes(name, totals.day())) {
            demand.add(totals);
            anonymousCount += totals.sum(Figure.RESERVATIONS);
            totals.addTo(tallyFor(name));
        }
    }

    void add(NameRetentionCommand.Wait wait) {
        Seat seat = seats.get(wait.seat());
        if (seat != null) {
            area(history.areaAt(seat, wait.notifiedAt())).waitHistogram.merge(wait.minutes(), 1L, Long::sum);
        }
    }

    private boolean includes(String area, LocalDate day) {
        return period.contains(history.days(area).startOfDay(day));
    }

    /** Returns a tally that ignores days outside the report's period. */
    private DayTotals.Tally tallyFor(String area) {
        return (day, figure, key, amount) -> {
            // Requests for any area must not add an area without a name.
            if (figure != Figure.UNMET_REQUESTS && includes(area, day)) {
                add(area(area), day, figure, key, amount);
            }
        };
    }

    private void add(Area area, LocalDate day, Figure figure, int key, long amount) {
        switch (figure) {
            case RESERVATIONS, USED, NO_SHOWS, CANCELLED, NO_SHOW_SECONDS, NO_SHOW_BOOKED_SECONDS -> {
                area.sums.merge(figure, amount, Long::sum);
                countsByDay
                        .computeIfAbsent(day, any -> new EnumMap<>(Figure.class))
                        .merge(figure, amount, Long::sum);
            }
            case PROVEN -> area.provenCheckIns.merge(key, amount, Long::sum);
            case WAITS -> area.waitHistogram.merge(key, amount, Long::sum);
            case ROUNDS, ROUND_SEATS, ROUND_CHECKED_IN, ROUND_EMPTY, ROUND_UNRESERVED, UNMET_REQUESTS -> {}
            case LATE_CHECK_INS -> attendance.addLateCheckIns(key, amount);
            case FREED_SECONDS -> attendance.addFreedSeconds(key, amount);
            case RESERVED_MINUTES -> {
                area.hourMinutes(day.atTime(key, 0)).addReserved(amount);
                area.spareMinutes(day).unreserved[key] -= (int) amount;
            }
            case USED_MINUTES -> {
                area.hourMinutes(day.atTime(key, 0)).addUsed(amount);
                dayMinutes(day.atStartOfDay()).addUsed(amount);
                area.spareMinutes(day).unused[key] -= (int) amount;
            }
            case RESERVED_CHANGES -> area.reservedSeats.addDelta(instantAt(area, day, key), (int) amount);
            case USED_CHANGES -> seatsInUse.addDelta(instantAt(area, day, key), (int) amount);
            case SEATS -> {
                if (area.days.startOfDay(day).isBefore(history.recordedSince())) {
                    seatsReservedBeforeUpgrade.add(new SeatId(key));
                }
            }
        }
    }

    private static Instant instantAt(Area area, LocalDate day, int minute) {
        return area.days.startOfDay(day).plus(Duration.ofMinutes(minute));
    }

    /** Adds the time in which the seats were available. */
    BranchReport finish() {
        for (Seat seat : seats.values()) {
            List<BranchHistory.SeatPeriod> seatPeriods = history.periods(seat, period);
            if (seatsReservedBeforeUpgrade.contains(seat.id())
                    || seatPeriods.stream().anyMatch(each -> !each.seat().isClosed())) {
                openSeatCount += 1;
            }
            seatPeriods.stream()
                    .collect(Collectors.groupingBy(each -> each.seat().area()))
                    .forEach((name, periods) ->
                            area(name).availability.addSeat(periods, seatsReservedBeforeUpgrade.contains(seat.id())));
        }
        for (Area area : areas.values()) {
            area.availability.openTimes().forEach(time -> addOpenTime(area, time));
            area.spareMinutesByDay.forEach((day, spare) -> {
                if (area.days.startOfDay(day.plusDays(1)).isAfter(history.recordedSince())) {
                    reconcile(area, day, spare);
                }
            });
        }
        return this;
    }

    private void addOpenTime(Area area, AreaAvailability.OpenTime time) {
        ReservationFigures.forEachHour(area.days, time.slot(), (local, length) -> {
            long minutes = length * time.seatCount();
            area.hourMinutes(local).addOpen(minutes, time.isLent());
            area.spareMinutes(local.toLocalDate()).unreserved[local.getHour()] += time.isLent() ? 0 : (int) minutes;
        });
        ReservationFigures.forEachHour(area.days, time.slot().intersection(elapsedPeriod), (local, length) -> {
            long minutes = length * time.seatCount();
            area.hourMinutes(local).addElapsed(minutes, time.isLent());
            dayMinutes(local).addElapsed(minutes, time.isLent());
            area.spareMinutes(local.toLocalDate()).unused[local.getHour()] += time.isLent() ? 0 : (int) minutes;
        });
    }

    /**
     * Ensures that no hour has more used or reserved time than was available, which imported reservations could cause
     * because they ignore the opening hours. A seat in use was evidently available, but a reserved one need not be.
     */
    private void reconcile(Area area, LocalDate day, SpareMinutes spare) {
        for (int hour = 0; hour < HOURS_PER_DAY; hour++) {
            LocalDateTime local = day.atTime(hour, 0);
            int excessUse = Math.max(0, -spare.unused[hour]);
            int excessReserved = -spare.unreserved[hour] - excessUse;
            if (excessUse > 0) {
                area.hourMinutes(local).addOpen(excessUse, false);
                area.hourMinutes(local).addElapsed(excessUse, false);
                dayMinutes(local).addElapsed(excessUse, false);
            }
            if (excessReserved > 0) {
                area.hourMinutes(local).addReserved(-excessReserved);
            }
        }
    }

    /** Returns the number of seats of all areas. A seat that has moved between them counts once. */
    int seatCount() {
        return Math.min(
                openSeatCount, areas.values().stream().mapToInt(Area::seats).sum());
    }

    private SeatMinutes dayMinutes(LocalDateTime local) {
        return minutesByDay.computeIfAbsent(local.toLocalDate(), any -> new SeatMinutes());
    }

    LocalDate today() {
        return history.days("").day(now);
    }

    /** Returns the time of the branch's days from {@code first} to {@code last}, inclusive. */
    Slot slot(LocalDate first, LocalDate last) {
        return history.slot(first, last);
    }

    /** Returns the number of reservations that are known only from anonymous totals. */
    public int anonymousCount() {
        return anonymousCount;
    }

    /**
     * Returns the sum of {@code figure} over all areas and over the days from {@code first} to {@code last}, inclusive.
     */
    int count(Figure figure, LocalDate first, LocalDate last) {
        return countsByDay.subMap(first, last.plusDays(1)).values().stream()
                .mapToInt(counts -> counts.getOrDefault(figure, 0L).intValue())
                .sum();
    }

    /** Returns the used minutes and the elapsed open minutes of all areas, by local day. */
    public SortedMap<LocalDate, SeatMinutes> days() {
        return minutesByDay;
    }

    /** Returns how many seats were in use simultaneously, across all areas. */
    public ConcurrentSeatCounter inUse() {
        return seatsInUse;
    }

    public Attendance attendance() {
        return attendance;
    }

    DemandFigures demand() {
        return demand;
    }

    /** Returns the areas, ordered by name. */
    public List<Area> areas() {
        return areas.values().stream()
                .sorted(Comparator.comparing(Area::name, SearchText.NATURAL_ORDER))
                .toList();
    }
}
