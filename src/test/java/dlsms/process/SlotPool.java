package dlsms.process;

import dlsms.wire.library.CreateReservationRequest;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Hands out unique one-hour seat slots, from the day after tomorrow for most of a year. Thread-safe. */
public final class SlotPool {
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final int DAYS = 360;

    private final List<Integer> seats;
    private final List<String> hours;
    private final AtomicLong usedCount = new AtomicLong();

    /** A one-hour slot of a seat, with times in the format of the public API. */
    public record Hour(int seatId, String start, String end) {
        private static final int USERS = 10;

        /** Returns a request to reserve this slot. Each seat always gets the same user of the sample data. */
        public CreateReservationRequest.Builder reservation() {
            return CreateReservationRequest.newBuilder()
                    .setUserId(1 + seatId % USERS)
                    .setSeatId(seatId)
                    .setStartTime(start)
                    .setEndTime(end);
        }
    }

    public SlotPool(List<Integer> seats) {
        this.seats = List.copyOf(seats);
        var first = LocalDate.now(ZoneOffset.UTC).plusDays(2).atStartOfDay();
        this.hours = IntStream.rangeClosed(0, DAYS * 24)
                .mapToObj(hour -> format(first.plusHours(hour)))
                .toList();
    }

    /** Formats a UTC time for the public API. */
    static String format(LocalDateTime time) {
        return TIME_FORMAT.format(time);
    }

    public long size() {
        return (long) seats.size() * (hours.size() - 1);
    }

    /** Returns an unused slot, or fails if none is left. */
    public Hour next() {
        long number = usedCount.getAndIncrement();
        if (number >= size()) {
            throw new IllegalStateException("all " + size() + " slots are taken: more seats are needed");
        }
        int hour = (int) (number / seats.size());
        return new Hour(seats.get((int) (number % seats.size())), hours.get(hour), hours.get(hour + 1));
    }
}
