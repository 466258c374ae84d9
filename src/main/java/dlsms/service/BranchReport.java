package dlsms.service;

import dlsms.hours.Calendar;
import dlsms.seat.DayTotals;
import dlsms.seat.Figure;
import dlsms.seat.NamesCommand;
import dlsms.seat.Proof;
import dlsms.seat.Reservation;
import dlsms.seat.ReservationFigures;
import dlsms.seat.Seat;
import dlsms.seat.SeatId;
import dlsms.seat.Slot;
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

/** How the seats of a branch were used, by area, weekday and hour of its local time. One thread. */
public final class BranchReport {

    private final Slot when;

    /** The part of the period that has passed. It ends before it starts if the period lies ahead. */
    private final Slot past;

    private final Map<SeatId, Seat> seats = new HashMap<>();
    private final Map<String, Calendar> calendars = new TreeMap<>();
    private final Map<String, Area> areas = new TreeMap<>(PlainText.ORDER);
    private final SortedMap<LocalDate, Minutes> days = new TreeMap<>();
    private final Attendance attendance = new Attendance();
    private final SeatCounts inUse;
    private final BitSet counted = new BitSet();
    private final Set<SeatId> closedSince = new HashSet<>();
    private final SortedMap<LocalDate, Map<Figure, Long>> countsByDay = new TreeMap<>();
    private final Instant now;
    private int nameless;

    /** Of one area. Minutes are those of all its seats together. */
    public static final class Area {

        private final String name;
        private final Map<Hour, Minutes> hours = new TreeMap<>();
        private int seats;
        private final Map<Figure, Long> sums = new EnumMap<>(Figure.class);
        private final Map<Integer, Long> proven = new HashMap<>();
        private final SortedMap<Integer, Long> waits = new TreeMap<>();
        private final SeatCounts reservedSeats;

        private Area(String name, Slot past) {
            this.name = name;
            this.reservedSeats = new SeatCounts(past);
        }

        public String name() {
            return name;
        }

        /** Those that are not closed now. */
        public int seats() {
            return seats;
        }

        /** All that begin in the period, whatever became of them. */
        public int reservations() {
            return (int) sum(Figure.RESERVATIONS);
        }

        /** Those for which somebody came. */
        public int used() {
            return (int) sum(Figure.USED);
        }

        /** Those whose check-in was proven in that way. */
        public int proven(Proof proof) {
            return proven.getOrDefault(proof.ordinal(), 0L).intValue();
        }

        public int noShows() {
            return (int) sum(Figure.NO_SHOWS);
        }

        /** Returns how long seats were kept for users who did not come. */
        public Duration noShowTime() {
            return Duration.ofSeconds(sum(Figure.NO_SHOW_SECONDS));
        }

        /** Returns how long these users had reserved their seats. */
        public Duration noShowBookedTime() {
            return Duration.ofSeconds(sum(Figure.NO_SHOW_BOOKED_SECONDS));
        }

        /** Returns how many seats were reserved at the same time, until now. */
        public SeatCounts reservedSeats() {
            return reservedSeats;
        }

        public int cancelled() {
            return (int) sum(Figure.CANCELLED);
        }

        /** How many people who waited were told that a seat is free. */
        public int told() {
            return waits.values().stream().mapToInt(Long::intValue).sum();
        }

        /** Half of them had waited for less, half for more; absent: nobody was told. */
        public Optional<Duration> waited() {
            return waits.entrySet().stream()
                    .flatMap(wait -> Collections.nCopies(wait.getValue().intValue(), wait.getKey()).stream())
                    .skip(told() / 2)
                    .findFirst()
                    .map(Duration::ofMinutes);
        }

        /** By weekday, then by hour. */
        public Map<Hour, Minutes> hours() {
            return hours;
        }

        /** Of the whole time. */
        public Minutes total() {
            var total = new Minutes();
            hours.values().forEach(each -> {
                total.open += each.open;
                total.pastOpen += each.pastOpen;
                total.reserved += each.reserved;
                total.used += each.used;
            });
            return total;
        }

        private long sum(Figure figure) {
            return sums.getOrDefault(figure, 0L);
        }

        private Minutes at(LocalDateTime local) {
            return hours.computeIfAbsent(new Hour(local.getDayOfWeek(), local.getHour()), any -> new Minutes());
        }
    }

    /** @param hour from 0 to 23, as clocks show it there */
    public record Hour(DayOfWeek day, int hour) implements Comparable<Hour> {

        @Override
        public int compareTo(Hour other) {
            return day == other.day ? Integer.compare(hour, other.hour) : day.compareTo(other.day);
        }
    }

    /** Minutes of seats. */
    public static final class Minutes {
        private long open;
        private long pastOpen;
        private long reserved;
        private long used;

        /** In which seats could be had. */
        public long open() {
            return open;
        }

        /** Returns the open minutes that have passed. */
        public long pastOpen() {
            return pastOpen;
        }

        /** In which seats were somebody's. */
        public long reserved() {
            return reserved;
        }

        /** In which somebody was there. */
        public long used() {
            return used;
        }
    }

    /** @param calendar when the place of a seat is open */
    BranchReport(Slot when, Instant now, Collection<Seat> ofBranch, Function<Seat, Calendar> calendar) {
        this.when = when;
        this.now = now;
        this.past = when.within(new Slot(when.start(), now));
        this.inUse = new SeatCounts(past);
        for (Seat seat : ofBranch) {
            seats.put(seat.id(), seat);
            calendars.computeIfAbsent(seat.area(), any -> calendar.apply(seat));
            areas.computeIfAbsent(seat.area(), name -> new Area(name, past)).seats += seat.maintenance() ? 0 : 1;
        }
        areas.values().forEach(area -> addOpenTime(area, area.seats));
    }

    private void addOpenTime(Area area, int count) {
        Calendar calendar = calendars.get(area.name);
        Instant from = when.start();
        while (from.isBefore(when.end())) {
            Instant closes = calendar.openUntil(from, when.end());
            var open = new Slot(from, closes);
            eachHour(area, open, (local, minutes) -> area.at(local).open += minutes * count);
            eachHour(area, open.within(past), (local, minutes) -> {
                area.at(local).pastOpen += minutes * count;
                on(local).pastOpen += minutes * count;
            });
            from = closes.isBefore(when.end()) ? calendar.nextOpening(closes).orElse(when.end()) : when.end();
        }
    }

    /** Skips a reservation that was counted already: it may have ended while the report was made. */
    void add(Reservation reservation) {
        Seat seat = seats.get(reservation.seat());
        if (seat == null || !reservation.slot().overlaps(when) || counted.get(reservation.number())) {
            return;
        }
        counted.set(reservation.number());
        if (when.contains(reservation.slot().start())) {
            attendance.add(reservation);
        }
        new ReservationFigures(calendars.get(seat.area()), now, tally(areas.get(seat.area()))).add(reservation);
    }

    /** Adds the totals of a day. @param calendar counts if the area has no seats any more */
    void add(DayTotals totals, Calendar calendar) {
        String name = totals.area().area();
        calendars.putIfAbsent(name, calendar);
        Area area = areas.computeIfAbsent(name, any -> new Area(name, past));
        int before = area.reservations();
        totals.addTo(tally(area));
        nameless += area.reservations() - before;
    }

    void add(NamesCommand.Wait wait) {
        Seat seat = seats.get(wait.seat());
        if (seat != null) {
            areas.get(seat.area()).waits.merge(wait.minutes(), 1L, Long::sum);
        }
    }

    /** Returns a tally that leaves out the days outside the period. */
    private DayTotals.Tally tally(Area area) {
        Calendar calendar = calendars.get(area.name);
        return (day, figure, key, amount) -> {
            if (when.contains(calendar.begin(day))) {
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
            case PROVEN -> area.proven.merge(key, amount, Long::sum);
            case WAITS -> area.waits.merge(key, amount, Long::sum);
            case LATE_CHECK_INS -> attendance.addLate(key, amount);
            case FREED_SECONDS -> attendance.addFreed(key, amount);
            case RESERVED_MINUTES -> area.at(day.atTime(key, 0)).reserved += amount;
            case USED_MINUTES -> {
                area.at(day.atTime(key, 0)).used += amount;
                on(day.atStartOfDay()).used += amount;
            }
            case RESERVED_CHANGES -> area.reservedSeats.change(minute(area, day, key), (int) amount);
            case USED_CHANGES -> inUse.change(minute(area, day, key), (int) amount);
            case SEATS -> {
                Seat seat = seats.get(new SeatId(key));
                if (seat != null && seat.maintenance() && closedSince.add(seat.id())) { // it was open then
                    addOpenTime(area, 1);
                }
            }
        }
    }

    private Instant minute(Area area, LocalDate day, int minute) {
        return calendars.get(area.name).begin(day).plus(Duration.ofMinutes(minute));
    }

    private Minutes on(LocalDateTime local) {
        return days.computeIfAbsent(local.toLocalDate(), any -> new Minutes());
    }

    /** Cuts what of the slot lies in the report's time at the full hours of the place. */
    private void eachHour(Area area, Slot slot, ObjLongConsumer<LocalDateTime> take) {
        ReservationFigures.eachHour(calendars.get(area.name), slot.within(when), take);
    }

    /** Returns how many of the reservations come from the totals, which have no users. */
    public int nameless() {
        return nameless;
    }

    /** Sums a figure that counts reservations over all areas, both days included. */
    int count(Figure figure, LocalDate first, LocalDate last) {
        return countsByDay.subMap(first, last.plusDays(1)).values().stream()
                .mapToInt(counts -> counts.getOrDefault(figure, 0L).intValue())
                .sum();
    }

    /** Returns the minutes of all areas that were used, and the open ones that have passed, by local day. */
    public SortedMap<LocalDate, Minutes> days() {
        return days;
    }

    /** Returns how many seats of all areas were in use at the same time. */
    public SeatCounts inUse() {
        return inUse;
    }

    public Attendance attendance() {
        return attendance;
    }

    /** By name. */
    public List<Area> areas() {
        return new ArrayList<>(areas.values());
    }
}
