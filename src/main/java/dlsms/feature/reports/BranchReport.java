package dlsms.feature.reports;

import dlsms.core.hours.Calendar;
import dlsms.core.model.DayTotals;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.Seat;
import dlsms.core.model.command.NameRetentionCommand;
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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/** The seat usage of a branch, by area, weekday and local hour. Not thread-safe. */
public final class BranchReport {

    private final Slot period;

    /** The elapsed part of the report's period. Its length is negative if the period is in the future. */
    private final Slot elapsedPeriod;

    private final Map<SeatId, Seat> seats = new HashMap<>();
    private final Map<String, Calendar> calendars = new TreeMap<>();
    private final Map<String, Area> areas = new TreeMap<>(SearchText.NATURAL_ORDER);
    private final SortedMap<LocalDate, SeatMinutes> minutesByDay = new TreeMap<>();
    private final Attendance attendance = new Attendance();
    private final ConcurrentSeatCounter seatsInUse;
    private final BitSet countedReservationIds = new BitSet();
    private final Set<SeatId> countedClosedSeats = new HashSet<>();
    private final SortedMap<LocalDate, Map<Figure, Long>> countsByDay = new TreeMap<>();
    private final Instant now;
    private int anonymousCount;

    /** The figures of one area. Minutes are summed over all its seats. */
    public static final class Area {

        private final String name;
        private final Map<Hour, SeatMinutes> minutesByHour = new TreeMap<>();
        private int seatCount;
        private int lentSeatCount;
        private final Map<Figure, Long> sums = new EnumMap<>(Figure.class);
        private final Map<Integer, Long> provenCheckIns = new HashMap<>();
        private final SortedMap<Integer, Long> waitHistogram = new TreeMap<>();
        private final ConcurrentSeatCounter reservedSeats;

        private Area(String name, Slot elapsedPeriod) {
            this.name = name;
            this.reservedSeats = new ConcurrentSeatCounter(elapsedPeriod);
        }

        public String name() {
            return name;
        }

        /**
         * Returns the seat count, excluding seats that are currently closed or have been lent for the entire elapsed
         * period.
         */
        public int seats() {
            return seatCount;
        }

        /** Returns the number of seats that are lent during some part of the period. */
        public int lentSeats() {
            return lentSeatCount;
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
            return waitHistogram.entrySet().stream()
                    .flatMap(wait -> Collections.nCopies(wait.getValue().intValue(), wait.getKey()).stream())
                    .skip(notifiedCount() / 2)
                    .findFirst()
                    .map(Duration::ofMinutes);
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

        private SeatMinutes hourMinutes(LocalDateTime local) {
            return minutesByHour.computeIfAbsent(
                    new Hour(local.getDayOfWeek(), local.getHour()), any -> new SeatMinutes());
        }
    }

    /** @param hour the local hour, from 0 to 23 */
    public record Hour(DayOfWeek day, int hour) implements Comparable<Hour> {

        @Override
        public int compareTo(Hour other) {
            return day == other.day ? Integer.compare(hour, other.hour) : day.compareTo(other.day);
        }
    }

    /** @param calendar returns the opening hours that apply to a seat */
    BranchReport(Slot period, Instant now, Collection<Seat> branchSeats, Function<Seat, Calendar> calendar) {
        this.period = period;
        this.now = now;
        this.elapsedPeriod = period.intersection(new Slot(period.start(), now));
        this.seatsInUse = new ConcurrentSeatCounter(elapsedPeriod);
        Map<SeatPeriod, Integer> seatsByPeriod = new HashMap<>(); // Group the seats: hundreds have the same times.
        Slot referencePeriod = elapsedPeriod.length().isPositive() ? elapsedPeriod : period;
        for (Seat seat : branchSeats) {
            seats.put(seat.id(), seat);
            calendars.computeIfAbsent(seat.area(), any -> calendar.apply(seat));
            Area area = areas.computeIfAbsent(seat.area(), name -> new Area(name, elapsedPeriod));
            boolean isAlwaysLent = seat.lentPeriodIn(referencePeriod)
                    .map(referencePeriod::intersection)
                    .equals(Optional.of(referencePeriod));
            area.seatCount += seat.maintenance() || isAlwaysLent ? 0 : 1;
            area.lentSeatCount += seat.lentPeriodIn(period).isPresent() ? 1 : 0;
            seatPeriods(seat)
                    .filter(each -> each.isLent() || !seat.maintenance())
                    .forEach(each -> seatsByPeriod.merge(each, 1, Integer::sum));
        }
        seatsByPeriod.forEach(this::addOpenTime);
    }

    /** A period in which a seat of the area is either lent or available for reservation. */
    private record SeatPeriod(String area, Slot slot, boolean isLent) {}

    /** Splits the report's period into the times when the seat is lent and the times in between. */
    private Stream<SeatPeriod> seatPeriods(Seat seat) {
        List<Slot> lentPeriods = seat.details().lent().stream()
                .filter(period::overlaps)
                .map(period::intersection)
                .toList();
        Stream<Slot> reservablePeriods = Stream.of(period);
        for (Slot slot : lentPeriods) {
            reservablePeriods = reservablePeriods.flatMap(rest -> rest.without(slot));
        }
        return Stream.concat(
                lentPeriods.stream().map(slot -> new SeatPeriod(seat.area(), slot, true)),
                reservablePeriods.map(slot -> new SeatPeriod(seat.area(), slot, false)));
    }

    private void addOpenTime(SeatPeriod time, int count) {
        Area area = areas.get(time.area());
        Calendar calendar = calendars.get(area.name);
        Instant from = time.slot().start();
        Instant end = time.slot().end();
        while (from.isBefore(end)) {
            Instant closesAt = calendar.openUntil(from, end);
            var open = new Slot(from, closesAt);
            forEachHour(
                    area, open, (local, minutes) -> area.hourMinutes(local).addOpen(minutes * count, time.isLent()));
            forEachHour(area, open.intersection(elapsedPeriod), (local, minutes) -> {
                area.hourMinutes(local).addElapsed(minutes * count, time.isLent());
                dayMinutes(local).addElapsed(minutes * count, time.isLent());
            });
            from = closesAt.isBefore(end) ? calendar.nextOpening(closesAt).orElse(end) : end;
        }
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
        if (period.contains(reservation.slot().start())) {
            attendance.add(reservation);
        }
        new ReservationFigures(calendars.get(seat.area()), now, tallyFor(areas.get(seat.area()))).add(reservation);
    }

    /**
     * Adds the totals of a day.
     *
     * @param calendar the opening hours to use if the area no longer has seats
     */
    void add(DayTotals totals, Calendar calendar) {
        String name = totals.area().area();
        calendars.putIfAbsent(name, calendar);
        Area area = areas.computeIfAbsent(name, any -> new Area(name, elapsedPeriod));
        int before = area.reservations();
        totals.addTo(tallyFor(area));
        anonymousCount += area.reservations() - before;
    }

    void add(NameRetentionCommand.Wait wait) {
        Seat seat = seats.get(wait.seat());
        if (seat != null) {
            areas.get(seat.area()).waitHistogram.merge(wait.minutes(), 1L, Long::sum);
        }
    }

    /** Returns a tally that ignores days outside the report's period. */
    private DayTotals.Tally tallyFor(Area area) {
        Calendar calendar = calendars.get(area.name);
        return (day, figure, key, amount) -> {
            if (period.contains(calendar.startOfDay(day))) {
                add(area, day, figure, key, amount);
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
            case LATE_CHECK_INS -> attendance.addLateCheckIns(key, amount);
            case FREED_SECONDS -> attendance.addFreedSeconds(key, amount);
            case RESERVED_MINUTES -> area.hourMinutes(day.atTime(key, 0)).addReserved(amount);
            case USED_MINUTES -> {
                area.hourMinutes(day.atTime(key, 0)).addUsed(amount);
                dayMinutes(day.atStartOfDay()).addUsed(amount);
            }
            case RESERVED_CHANGES -> area.reservedSeats.addDelta(instantAt(area, day, key), (int) amount);
            case USED_CHANGES -> seatsInUse.addDelta(instantAt(area, day, key), (int) amount);
            case SEATS -> {
                Seat seat = seats.get(new SeatId(key));
                if (seat != null
                        && seat.maintenance()
                        && countedClosedSeats.add(seat.id())) { // closed now, but was open
                    seatPeriods(seat)
                            .filter(each -> !each.isLent())
                            .forEach(each -> addOpenTime(new SeatPeriod(area.name, each.slot(), false), 1));
                }
            }
        }
    }

    private Instant instantAt(Area area, LocalDate day, int minute) {
        return calendars.get(area.name).startOfDay(day).plus(Duration.ofMinutes(minute));
    }

    private SeatMinutes dayMinutes(LocalDateTime local) {
        return minutesByDay.computeIfAbsent(local.toLocalDate(), any -> new SeatMinutes());
    }

    /** Clips the slot to the report's period and splits it at each full local hour. */
    private void forEachHour(Area area, Slot slot, ObjLongConsumer<LocalDateTime> consumer) {
        ReservationFigures.forEachHour(calendars.get(area.name), slot.intersection(period), consumer);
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

    /** Returns the areas, ordered by name. */
    public List<Area> areas() {
        return new ArrayList<>(areas.values());
    }
}
