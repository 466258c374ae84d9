package dlsms.integration.sheet.calendar;

import static dlsms.integration.sheet.calendar.HolidayFileTest.calendar;
import static dlsms.integration.sheet.calendar.HolidayFileTest.event;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The target of {@code bin/fuzz calendars}. */
public final class CalendarFuzzer {

    private CalendarFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        HolidayFile.read(input, Optional.empty(), HolidayFileTest.WINDOW);
    }

    static List<byte[]> seeds() {
        String start = "DTSTART;VALUE=DATE:20261224";
        return Stream.of(
                        calendar(event(
                                start,
                                "DTEND:20261227",
                                "SUMMARY:Closed",
                                " today",
                                "DESCRIPTION:a\\nb",
                                "CATEGORIES:a,b")),
                        calendar(event(start, "RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH;UNTIL=20280101T000000Z")),
                        calendar(event(start, "RRULE:FREQ=MONTHLY;BYMONTHDAY=1,-1;BYSETPOS=-1;COUNT=9;BYHOUR=1")),
                        calendar(event(start, "RRULE:FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,FR;WKST=SU;BYSETPOS=1")),
                        calendar(event(start, "RRULE:FREQ=YEARLY;BYWEEKNO=1,-2", "EXRULE:FREQ=YEARLY;BYYEARDAY=5,-5")),
                        calendar(event(
                                start,
                                "RRULE:FREQ=DAILY;COUNT=3",
                                "EXDATE:20261225",
                                "RDATE;VALUE=PERIOD:20270101T000000Z/P1D")),
                        calendar(event(
                                "DTSTART;TZID=Europe/Berlin:20261224T000000",
                                "DURATION:P1W",
                                "X-APPLE-SPECIAL-DAY:WORK-HOLIDAY")),
                        calendar(event(
                                "DTSTART:20261224T050000Z",
                                "DTEND:20261225T050000Z",
                                "X-MICROSOFT-CDO-ALLDAYEVENT:TRUE")),
                        calendar(
                                "METHOD:PUBLISH\r\n",
                                event("UID:1", start, "SEQUENCE:1"),
                                event("UID:1", "RECURRENCE-ID:20271224", "STATUS:CANCELLED")),
                        calendar(event(
                                        start,
                                        "RRULE:MP1 1+ MO #3 YM1 6 #2",
                                        "SUMMARY;ENCODING=QUOTED-PRINTABLE:a=20=",
                                        "b"))
                                .replace("2.0", "1.0"))
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Writes the seeds into the given folder. */
    public static void main(String[] arguments) throws IOException {
        List<byte[]> seeds = seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(Path.of(arguments[0], "seed-" + i), seeds.get(i));
        }
    }
}
