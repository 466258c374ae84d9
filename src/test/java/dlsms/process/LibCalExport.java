package dlsms.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A made-up library that uses LibCal, and the files that it exports. */
final class LibCalExport {

    private static final int ACCOUNTS_PER_SPACE = 100;
    private static final int FUTURE_BOOKINGS_PER_SPACE = 10;
    private static final String HEADER = "Booking ID,Space ID,Space Name,Location,Zone,Category,First Name,Last Name,"
            + "Email,Public Nickname,Account,From Date,From Time,To Date,To Time,Created Date,Created Time,Event ID,"
            + "Event Title,Event Start,Event End,Status,Cancelled By User,Cancelled At,Showed Up,Checked In Date,"
            + "Checked In Time,Checked Out Date,Checked Out Time,Cost,Booking Form Answers";

    private enum State {
        USED,
        MISSED,
        CANCELLED,
        UPCOMING
    }

    private record Booking(int id, int space, int person, LocalDateTime start, int hours, State state) {

        Booking with(LocalDateTime newStart, State newState) {
            return new Booking(id, space, person, newStart, hours, newState);
        }
    }

    private final LocalDate today = LocalDate.now(ZoneId.of("America/Chicago"));
    private final LocalDateTime currentFrom = today.minusDays(7).atStartOfDay();
    private final Random random = new Random(1);
    private final List<Booking> bookings = new ArrayList<>();
    private final int spaces;
    private int people;
    private int lastId;

    /** Each space has one booking a day. A tenth of the history belongs to people who have left. */
    LibCalExport(int spaces, int pastBookings) {
        this.spaces = spaces;
        people = spaces * ACCOUNTS_PER_SPACE;
        for (int at = pastBookings - 1; at >= 0; at--) {
            State state = random.nextInt(4) > 0 ? State.USED : random.nextBoolean() ? State.MISSED : State.CANCELLED;
            int person = random.nextInt(people) + (random.nextInt(10) == 0 ? 2 * people : 0);
            book(at % spaces, person, -1 - at / spaces, state);
        }
        for (int at = 0; at < spaces * FUTURE_BOOKINGS_PER_SPACE; at++) {
            book(at % spaces, at, 2 + at / spaces, State.UPCOMING);
        }
    }

    /** Every 25th booking lasts longer than the guide's rules allow. */
    private void book(int space, int person, int day, State state) {
        lastId += 1;
        int hours = lastId % 25 == 0 ? 5 : random.nextInt(1, 5);
        bookings.add(
                new Booking(lastId, space, person, today.plusDays(day).atTime(random.nextInt(8, 16), 0), hours, state));
    }

    /** Deletes, cancels and moves bookings, and adds people with new ones. */
    void simulateFurtherUse() {
        bookings.removeIf(each -> each.state() == State.UPCOMING && each.id() % 10 == 1);
        bookings.replaceAll(each -> switch (each.start().isBefore(currentFrom) ? 0 : each.id() % 10) {
            case 2 -> each.with(each.start(), State.CANCELLED);
            case 3 -> each.with(each.start().plusHours(1), each.state());
            default -> each;
        });
        for (int space = 0; space < spaces; space++) {
            book(space, people++, 2 + FUTURE_BOOKINGS_PER_SPACE, State.UPCOMING);
        }
    }

    void writeTo(Path folder) throws IOException {
        write(
                folder.resolve("spaces.csv"),
                "Location,Zone,Category,Space Name,Type (B/C),Active/Inactive,Capacity",
                IntStream.range(0, spaces)
                        .mapToObj(at -> "Main Library,Floor %d,Group Study,Graduate Study Room %d,B,A,6"
                                .formatted(at % 5, 100 + at)));
        write(
                folder.resolve("hours.csv"),
                "Location,Sunday,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday",
                Stream.of("Main Library" + ",7:30am - 10pm".repeat(7)));
        write(
                folder.resolve("people.csv"),
                "Student ID,Name,Email",
                IntStream.range(0, people).mapToObj("S%06d,Alex Person,p%1$d@uni.example"::formatted));
        Map<String, List<Booking>> files = bookings.stream()
                .collect(Collectors.groupingBy(each -> each.start().isBefore(currentFrom)
                        ? "history-" + each.start().getYear()
                        : "current"));
        for (var file : files.entrySet()) {
            write(
                    folder.resolve(file.getKey() + ".csv"),
                    HEADER,
                    file.getValue().stream().map(LibCalExport::row));
        }
    }

    private static String row(Booking booking) {
        LocalDateTime start = booking.start();
        String outcome = switch (booking.state()) {
            case USED -> "Confirmed,,,Yes," + cells(start.plusMinutes(4));
            case MISSED -> "Cancelled by System,,,No,,";
            case CANCELLED -> "Cancelled by User,,,,,";
            case UPCOMING -> "Confirmed,,,,,";
        };
        return ("cs_%d,%d,Graduate Study Room %2$d,Main Library,Floor %d,Group Study,Alex,Person,p%d@uni.example,"
                        + "Study,,%s,%s,%s,,,,,%s,,,0.00,")
                .formatted(
                        booking.id(),
                        100 + booking.space(),
                        booking.space() % 5,
                        booking.person(),
                        cells(start),
                        cells(start.plusHours(booking.hours())),
                        cells(start.minusDays(14)),
                        outcome);
    }

    private static String cells(LocalDateTime time) {
        return time.toLocalDate() + "," + time.toLocalTime();
    }

    private static void write(Path file, String header, Stream<String> rows) throws IOException {
        Files.write(file, Stream.concat(Stream.of(header), rows).toList());
    }
}
