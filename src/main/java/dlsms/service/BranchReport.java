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
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/** How the seats of a branch were used, by area, weekday and hour of its local time. One thread. */
public final class BranchReport {

    private final Slot when;
    private final Instant now;
    private final Map<SeatId, Seat> seats = new HashMap<>();
    private final Map<String, Calendar> calendars = new TreeMap<>();
    private final Map<String, Area> areas = new TreeMap<>(PlainText.ORDER);
    private final Set<Integer> counted = new HashSet<>();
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

        private Area(String name) {
            this.name = name;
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
                total.reserved += each.reserved;
                total.used += each.used;
            });
            return total;
        }

        private Minutes at(Hour hour) {
            return hours.computeIfAbsent(hour, any -> new Minutes());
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
        private long reserved;
        private long used;

        /** In which seats could be had. */
        public long open() {
            return open;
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
        for (Seat seat : ofBranch) {
            seats.put(seat.id(), seat);
            calendars.computeIfAbsent(seat.area(), any -> calendar.apply(seat));
            areas.computeIfAbsent(seat.area(), Area::new).seats += seat.maintenance() ? 0 : 1;
        }
        areas.values().forEach(area -> addOpenTime(area, area.seats));
    }

    private void addOpenTime(Area area, int count) {
        Calendar calendar = calendars.get(area.name);
        Instant from = when.start();
        while (from.isBefore(when.end())) {
            Instant closes = calendar.openUntil(from, when.end());
            eachHour(calendar, new Slot(from, closes), (hour, minutes) -> area.at(hour).open += minutes * count);
            from = closes.isBefore(when.end()) ? calendar.nextOpening(closes).orElse(when.end()) : when.end();
        }
    }

    /** Skips a reservation that was counted already: it may have ended while the report was made. */
    void add(Reservation reservation) {
        Seat seat = seats.get(reservation.seat());
        if (seat == null || !reservation.slot().overlaps(when) || !counted.add(reservation.number())) {
            return;
        }
        Area area = areas.get(seat.area());
        Calendar calendar = calendars.get(seat.area());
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
            case NO_SHOW -> {
                area.noShows += 1;
                Instant released = Policy.DEFAULT
                        .releasedAt(reservation.confirmed())
                        .filter(due -> due.isBefore(reservation.slot().end()))
                        .orElse(reservation.slot().end());
                addReserved(area, calendar, new Slot(taken, released));
            }
            case CONFIRMED -> addReserved(area, calendar, slot);
            case CHECKED_IN, COMPLETED -> {
                area.used += 1;
                reservation.details().proof().ifPresent(proof -> area.proven.merge(proof, 1, Integer::sum));
                addReserved(area, calendar, slot);
                // Until their own time begins, the seat may still be somebody else's.
                Instant came = later(taken, reservation.checkedIn().orElse(taken));
                Instant until = slot.end().isBefore(now) ? slot.end() : now;
                eachHour(calendar, new Slot(came, until), (hour, minutes) -> area.at(hour).used += minutes);
            }
        }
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

    private void addReserved(Area area, Calendar calendar, Slot slot) {
        eachHour(calendar, slot, (hour, minutes) -> area.at(hour).reserved += minutes);
    }

    /** Cuts what of the slot lies in the report's time at the full hours of the place. */
    private void eachHour(Calendar calendar, Slot slot, ObjLongConsumer<Hour> take) {
        Instant from = slot.start().isAfter(when.start()) ? slot.start() : when.start();
        Instant until = slot.end().isBefore(when.end()) ? slot.end() : when.end();
        while (from.isBefore(until)) {
            LocalDateTime local = calendar.local(from);
            Instant full = from.plusSeconds(3_600 - 60L * local.getMinute() - local.getSecond());
            Instant next = full.isBefore(until) ? full : until;
            take.accept(
                    new Hour(local.getDayOfWeek(), local.getHour()),
                    Duration.between(from, next).toMinutes());
            from = next;
        }
    }

    /** By name. */
    public List<Area> areas() {
        return new ArrayList<>(areas.values());
    }
}
