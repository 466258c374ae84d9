package dlsms.service;

import dlsms.hours.Calendar;
import dlsms.seat.PersonalNotice;
import dlsms.seat.Policy;
import dlsms.seat.Proof;
import dlsms.seat.Reservation;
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

    /** Of one area. Minutes are those of all its seats together. */
    public static final class Area {

        private final String name;
        private final Map<Hour, Minutes> hours = new TreeMap<>();
        private int seats;
        private int reservations;
        private int used;
        private int noShows;
        private int cancelled;
        private final Map<Proof, Integer> proven = new EnumMap<>(Proof.class);
        private final List<Duration> waits = new ArrayList<>();
        private final SeatCounts reservedSeats;
        private Duration noShowTime = Duration.ZERO;
        private Duration noShowBookedTime = Duration.ZERO;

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

        /** All that fell into the time, whatever became of them. */
        public int reservations() {
            return reservations;
        }

        /** Those for which somebody came. */
        public int used() {
            return used;
        }

        /** Those whose check-in was proven in that way. */
        public int proven(Proof proof) {
            return proven.getOrDefault(proof, 0);
        }

        public int noShows() {
            return noShows;
        }

        /** Returns how long seats were kept for users who did not come. */
        public Duration noShowTime() {
            return noShowTime;
        }

        /** Returns how long these users had reserved their seats. */
        public Duration noShowBookedTime() {
            return noShowBookedTime;
        }

        /** Returns how many seats were reserved at the same time, until now. */
        public SeatCounts reservedSeats() {
            return reservedSeats;
        }

        public int cancelled() {
            return cancelled;
        }

        /** How many people who waited were told that a seat is free. */
        public int told() {
            return waits.size();
        }

        /** Half of them had waited for less, half for more; absent: nobody was told. */
        public Optional<Duration> waited() {
            return waits.stream().sorted().skip(waits.size() / 2).findFirst();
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
        Area area = areas.get(seat.area());
        area.reservations += 1;
        if (seat.maintenance()
                && reservation.status() != Reservation.Status.CANCELLED
                && closedSince.add(seat.id())) { // it was open then
            addOpenTime(area, 1);
        }
        // What began before it was reserved may have been another one's, for whom nobody came.
        Instant taken = later(reservation.slot().start(), reservation.created());
        var slot = new Slot(taken, reservation.slot().end());
        switch (reservation.status()) {
            case CANCELLED -> area.cancelled += 1;
            case NO_SHOW -> addNoShow(area, reservation, slot);
            case CONFIRMED -> addReserved(area, slot);
            case CHECKED_IN, COMPLETED -> addUse(area, reservation, slot);
        }
    }

    private void addNoShow(Area area, Reservation reservation, Slot slot) {
        Instant released = Policy.DEFAULT
                .releasedAt(reservation.confirmed())
                .filter(due -> due.isBefore(slot.end()))
                .orElse(slot.end());
        var kept = new Slot(slot.start(), released);
        area.noShows += 1;
        area.noShowTime = area.noShowTime.plus(lengthInPeriod(kept));
        area.noShowBookedTime = area.noShowBookedTime.plus(lengthInPeriod(slot));
        attendance.stayedAway(reservation.user(), lengthInPeriod(kept));
        addReserved(area, kept);
    }

    private Duration lengthInPeriod(Slot slot) {
        Duration length = slot.within(when).length();
        return length.isNegative() ? Duration.ZERO : length;
    }

    private void addUse(Area area, Reservation reservation, Slot slot) {
        area.used += 1;
        reservation.details().proof().ifPresent(proof -> area.proven.merge(proof, 1, Integer::sum));
        addReserved(area, slot);
        // Until their own time begins, the seat may still be somebody else's.
        Instant came = later(slot.start(), reservation.checkedIn().orElse(slot.start()));
        Slot stay = new Slot(came, slot.end()).within(past);
        attendance.came(reservation.user(), Duration.between(slot.start(), came));
        inUse.add(stay);
        eachHour(area, stay, (local, minutes) -> {
            area.at(local).used += minutes;
            on(local).used += minutes;
        });
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** @param notice of a free seat, to somebody who waited */
    void addWait(PersonalNotice notice) {
        notice.seat()
                .map(seats::get)
                .ifPresent(seat -> notice.since()
                        .map(since -> Duration.between(since, notice.time()))
                        .ifPresent(areas.get(seat.area()).waits::add));
    }

    private void addReserved(Area area, Slot slot) {
        area.reservedSeats.add(slot);
        eachHour(area, slot, (local, minutes) -> area.at(local).reserved += minutes);
    }

    private Minutes on(LocalDateTime local) {
        return days.computeIfAbsent(local.toLocalDate(), any -> new Minutes());
    }

    /** Cuts what of the slot lies in the report's time at the full hours of the place. */
    private void eachHour(Area area, Slot slot, ObjLongConsumer<LocalDateTime> take) {
        Calendar calendar = calendars.get(area.name);
        Instant from = slot.start().isAfter(when.start()) ? slot.start() : when.start();
        Instant until = slot.end().isBefore(when.end()) ? slot.end() : when.end();
        while (from.isBefore(until)) {
            LocalDateTime local = calendar.local(from);
            Instant full = from.plusSeconds(3_600 - 60L * local.getMinute() - local.getSecond())
                    .minusNanos(local.getNano());
            Instant next = full.isBefore(until) ? full : until;
            take.accept(local, Duration.between(from, next).toMinutes());
            from = next;
        }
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
