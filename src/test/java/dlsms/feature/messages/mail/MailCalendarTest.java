package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.component.VEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.SampleMessages;
import dlsms.integration.sheet.calendar.CalendarFile;
import dlsms.integration.sheet.calendar.ValidCalendar;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.Component;
import net.fortuna.ical4j.model.Property;
import org.junit.jupiter.api.Test;

/** Parses the calendar attachments for one reservation with two independent iCalendar libraries. */
class MailCalendarTest {

    private static final Slot LONGER =
            new Slot(SampleMessages.TIME.start(), SampleMessages.TIME.end().plus(Duration.ofHours(1)));

    private static byte[] file(PersonalNotice.Kind kind, Duration later) {
        PersonalNotice notice = SampleMessages.notice(kind, 12, "");
        var then = new PersonalNotice(
                notice.id(),
                notice.user(),
                kind,
                notice.time().plus(later),
                notice.reservation().map(each -> later.isZero() ? each : each.withSlot(LONGER)),
                notice.seat(),
                notice.until(),
                notice.since(),
                "",
                notice.period(),
                Optional.empty());
        return CalendarUpdate.of(SampleMessages.of(then, "en", SampleMessages.PLACE))
                .orElseThrow()
                .toCalendarFile("seats@uni.example", "ann@uni.example");
    }

    private static final List<byte[]> FILES = List.of(
            file(PersonalNotice.Kind.RESERVED, Duration.ZERO),
            file(PersonalNotice.Kind.CHANGED, Duration.ofMinutes(1)),
            file(PersonalNotice.Kind.CANCELLED, Duration.ofMinutes(2)));

    @Test
    void biweeklyParsesTheCreatedChangedAndCancelledEvent() {
        List<biweekly.ICalendar> read = FILES.stream()
                .map(file ->
                        Biweekly.parse(new String(file, StandardCharsets.UTF_8)).first())
                .toList();
        List<VEvent> events =
                read.stream().map(each -> each.getEvents().getFirst()).toList();

        assertThat(read)
                .extracting(each -> each.getMethod().getValue())
                .containsExactly("REQUEST", "REQUEST", "CANCEL");
        assertThat(events)
                .extracting(each -> each.getUid().getValue())
                .containsOnly(CalendarFile.legacyReservationUid(12));
        assertThat(events)
                .extracting(each -> each.getSequence().getValue())
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(events.getFirst().getDateStart().getValue()).isEqualTo(Date.from(SampleMessages.TIME.start()));
        assertThat(events.get(1).getDateEnd().getValue()).isEqualTo(Date.from(LONGER.end()));
        assertThat(events.getFirst().getSummary().getValue()).isEqualTo("Seat A5 · Reading room");
        assertThat(read)
                .allSatisfy(each ->
                        assertThat(each.validate(biweekly.ICalVersion.V2_0)).isEmpty());
    }

    @Test
    void ical4jParsesTheCreatedChangedAndCancelledEvent() {
        List<String> changes = new ArrayList<>();
        List<Integer> sequences = new ArrayList<>();
        for (byte[] file : FILES) {
            Calendar calendar = ValidCalendar.of(file);
            Component event = calendar.getComponents().getFirst();
            assertThat(value(event, Property.UID)).isEqualTo("reservation-12@dlsms");
            assertThat(value(event, Property.URL)).isEqualTo("https://seats.uni.example/#mine/12");
            assertThat(value(event, Property.DTSTART)).isEqualTo("20261208T140000Z");
            assertThat(value(event, Property.ORGANIZER)).isEqualTo("mailto:seats@uni.example");
            assertThat(value(event, Property.ATTENDEE)).isEqualTo("mailto:ann@uni.example");
            changes.add(calendar.getRequiredProperty(Property.METHOD).getValue() + " " + value(event, Property.DTEND));
            sequences.add(Integer.parseInt(value(event, Property.SEQUENCE)));
        }
        assertThat(changes)
                .containsExactly("REQUEST 20261208T160000Z", "REQUEST 20261208T170000Z", "CANCEL 20261208T170000Z");
        assertThat(sequences).isSorted().doesNotHaveDuplicates();
        assertThat(value(event(FILES.getLast()), Property.STATUS)).isEqualTo("CANCELLED");
    }

    private static Component event(byte[] file) {
        return ValidCalendar.of(file).getComponents().getFirst();
    }

    private static String value(Component event, String property) {
        return event.getRequiredProperty(property).getValue();
    }
}
