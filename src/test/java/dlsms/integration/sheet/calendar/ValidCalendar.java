package dlsms.integration.sheet.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import net.fortuna.ical4j.data.CalendarBuilder;
import net.fortuna.ical4j.data.ParserException;
import net.fortuna.ical4j.model.Calendar;

/** Validates a calendar with ical4j, which the product doesn't use, and checks the lines, which ical4j doesn't. */
public final class ValidCalendar {

    private ValidCalendar() {}

    public static Calendar of(byte[] file) {
        return of(new String(file, UTF_8));
    }

    public static Calendar of(String file) {
        assertThat(file).endsWith("\r\n").doesNotContain("\ufffd");
        assertThat(file.split("\r\n")).allSatisfy(line -> {
            assertThat(line.getBytes(UTF_8)).as(line).hasSizeBetween(1, 75);
            assertThat(line).doesNotContainPattern("\\p{Cntrl}");
        });
        try {
            Calendar calendar = new CalendarBuilder().build(new StringReader(file));
            assertThat(calendar.validate().getEntries()).as(file).isEmpty();
            assertThat(calendar.getComponents()).isNotEmpty();
            return calendar;
        } catch (IOException | ParserException e) {
            throw new AssertionError(file, e);
        }
    }
}
