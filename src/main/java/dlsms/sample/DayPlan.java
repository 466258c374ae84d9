package dlsms.sample;

import dlsms.sample.Visit.Outcome;
import dlsms.sample.Visit.SampleSeat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates the visits of one day. The result depends only on the date, so the imported history and the live simulation
 * agree, even after a restart.
 */
final class DayPlan {

    /** The time zone of the nodes' built-in sample data. */
    static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    /** How far in advance a simulated user may reserve. */
    static final Duration BOOKING_LEAD_TIME_MAX = Duration.ofHours(30);

    private static final Duration TIME_STEP = Duration.ofMinutes(15);
    private static final int STAY_STEPS_MIN = 3;

    /** The demand for each hour of the day, in percent of the peak. */
    private static final int[] DEMAND_BY_HOUR = {
        10, 7, 5, 4, 4, 4, 6, 14, 34, 58, 78, 92, 100, 100, 93, 84, 74, 62, 50, 42, 34, 27, 20, 14
    };

    /** The relative demand for each weekday in percent, starting with Monday. */
    private static final int[] DEMAND_BY_WEEKDAY = {97, 104, 100, 95, 80, 52, 58};

    private final LocalDate day;
    private final Random random;
    private final double demandFactor;
    private final List<Integer> studentIndexes;
    private final List<Visit> visits = new ArrayList<>();

    /**
     * The schedule of one seat for one day. The day starts at a different time of night for each seat, so that the
     * seats don't all become free at midnight.
     */
    private final class SeatTimeline {

        private final SampleSeat place;
        private final Instant dayEnd;
        private final Instant dayStart;
        private Instant takenUntil;
        private Instant bookableFrom = Instant.MIN; // until then, a no-show or cancellation blocks the seat

        SeatTimeline(SampleSeat place) {
            int minutes = 15 * Math.floorMod(place.desk().label().hashCode() * 7, 24);
            this.place = place;
            this.dayStart = day.atStartOfDay(ZONE).plusMinutes(minutes).toInstant();
            this.dayEnd =
                    day.plusDays(1).atStartOfDay(ZONE).plusMinutes(minutes).toInstant();
            this.takenUntil = dayStart;
        }
    }

    private DayPlan(LocalDate day) {
        this.day = day;
        this.random = new Random(day.toEpochDay() * 0x9E3779B97F4A7C15L);
        this.demandFactor = .92 + .14 * random.nextDouble();
        this.studentIndexes =
                IntStream.range(0, SampleStudents.REGULAR_VISITOR_COUNT).boxed().collect(Collectors.toList());
        Collections.shuffle(studentIndexes, random);
    }

    /** Returns the visits of the days from {@code first} to {@code last}. Some visits end the next morning. */
    static Stream<Visit> planVisits(List<SampleSeat> places, LocalDate first, LocalDate last) {
        return first.datesUntil(last.plusDays(1)).flatMap(day -> {
            var plan = new DayPlan(day);
            Rooms.ALL.forEach(room -> plan.planRoom(room, places));
            return plan.visits.stream().filter(visit -> visit.place().seat() > 0);
        });
    }

    static LocalDate toLocalDate(Instant moment) {
        return LocalDate.ofInstant(moment, ZONE);
    }

    /** Plans the visits of one room, adding enough visitors every 15 minutes to meet the demand. */
    private void planRoom(Room room, List<SampleSeat> places) {
        List<SeatTimeline> timelines = places.stream()
                .filter(place -> place.room() == room && !place.desk().isClosed())
                .filter(place -> !isLeftFree(place))
                .map(SeatTimeline::new)
                .toList();
        Instant end = day.plusDays(1).atTime(6, 0).atZone(ZONE).toInstant();
        for (Instant time = day.atStartOfDay(ZONE).toInstant(); time.isBefore(end); time = time.plus(TIME_STEP)) {
            Instant now = time;
            List<SeatTimeline> activeTimelines = timelines.stream()
                    .filter(timeline -> !now.isBefore(timeline.dayStart) && now.isBefore(timeline.dayEnd))
                    .toList();
            List<SeatTimeline> freeTimelines = activeTimelines.stream()
                    .filter(timeline -> !timeline.takenUntil.isAfter(now))
                    .collect(Collectors.toList());
            Collections.shuffle(freeTimelines, random);
            if (random.nextInt(3) == 0) { // prefer window seats
                freeTimelines.sort(
                        Comparator.comparing(timeline -> !timeline.place.desk().isAtWindow()));
            }
            long target = Math.round(demand(room, now) * activeTimelines.size() + (random.nextDouble() - .5) * .9);
            freeTimelines.stream()
                    .filter(timeline -> countAvailableSteps(timeline, now, STAY_STEPS_MIN) == STAY_STEPS_MIN)
                    .limit(Math.max(0, target - (activeTimelines.size() - freeTimelines.size())))
                    .forEach(timeline -> addVisit(timeline, now));
        }
    }

    /**
     * Returns whether a seat gets no visitors today. A different set of seats in the first room stays free each day, so
     * that a real user finds a seat even at noon.
     */
    private boolean isLeftFree(SampleSeat place) {
        int number = Integer.parseInt(place.desk().label().substring(1));
        return place.room() == Rooms.FIRST_ROOM && (number + day.toEpochDay()) % 7 == 0;
    }

    private double demand(Room room, Instant moment) {
        LocalDateTime time = LocalDateTime.ofInstant(moment, ZONE);
        int hour = time.getHour();
        double percent = DEMAND_BY_HOUR[hour]
                + (DEMAND_BY_HOUR[(hour + 1) % 24] - DEMAND_BY_HOUR[hour]) * time.getMinute() / 60.0;
        double fractionOfPeak =
                percent / 100 * DEMAND_BY_WEEKDAY[time.getDayOfWeek().ordinal()] / 100 * demandFactor;
        return room.occupancy().peak() * fractionOfPeak;
    }

    /** Returns the number of 15-minute steps for which a visitor can stay, up to {@code max}. */
    private int countAvailableSteps(SeatTimeline timeline, Instant start, int max) {
        return (int) Stream.iterate(start, time -> time.plus(TIME_STEP))
                .limit(max)
                .takeWhile(time -> time.isBefore(timeline.dayEnd)
                        && timeline.place.room().building().isOpen(LocalDateTime.ofInstant(time, ZONE)))
                .count();
    }

    private void addVisit(SeatTimeline timeline, Instant start) {
        Instant end =
                start.plus(TIME_STEP.multipliedBy(countAvailableSteps(timeline, start, 6 + 2 * random.nextInt(8))));
        String studentId = SampleStudents.studentId(studentIndexes.get(visits.size() % studentIndexes.size()));
        Instant bookedAt = pickBookingTime(timeline, start);
        // No-shows and cancellations are more likely for reservations made well in advance and for group rooms.
        int roll = Duration.between(bookedAt, start).toHours() < 1
                ? 100
                : random.nextInt(timeline.place.desk().capacity() > 1 ? 60 : 100);
        if (roll < 10) {
            Instant releasedAt = start.plus(TIME_STEP);
            visits.add(new Visit(studentId, timeline.place, start, end, Outcome.NO_SHOW, bookedAt, releasedAt));
            timeline.takenUntil = releasedAt.plus(TIME_STEP);
            timeline.bookableFrom = releasedAt.plusSeconds(60);
        } else if (roll < 21) {
            Instant cancelledAt = start.minusSeconds(
                    random.nextLong(600, Duration.between(bookedAt, start).toSeconds()));
            visits.add(new Visit(studentId, timeline.place, start, end, Outcome.CANCELLED, bookedAt, cancelledAt));
            timeline.bookableFrom = cancelledAt.plusSeconds(60);
        } else {
            Instant arrival = start.plusSeconds(random.nextInt(30, 600));
            Instant walkInStart = bookedAt.equals(start) ? arrival.truncatedTo(ChronoUnit.MINUTES) : start;
            visits.add(
                    bookedAt.equals(start)
                            ? new Visit(
                                    studentId,
                                    timeline.place,
                                    walkInStart,
                                    end,
                                    Outcome.COMPLETED,
                                    walkInStart,
                                    walkInStart)
                            : new Visit(studentId, timeline.place, start, end, Outcome.COMPLETED, bookedAt, arrival));
            timeline.takenUntil = end;
        }
    }

    /**
     * Picks the time at which a reservation is made. Some users just sit down, some reserve on their way, and most
     * reserve hours in advance.
     */
    private Instant pickBookingTime(SeatTimeline timeline, Instant start) {
        int roll = random.nextInt(100);
        if (roll < 15 && timeline.place.desk().capacity() == 1) {
            return start;
        }
        Instant target = start.minusSeconds(
                roll < 30 ? random.nextLong(600, 10_800) : random.nextLong(10_800, BOOKING_LEAD_TIME_MAX.toSeconds()));
        return target.isBefore(timeline.bookableFrom) ? timeline.bookableFrom : target;
    }
}
