package dlsms.integration.sheet;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.parameter.ParticipationStatus;
import biweekly.property.Attendee;
import biweekly.property.Organizer;
import biweekly.property.Status;
import biweekly.util.Duration;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** Writes calendars (.ics) for phones, which read them regularly. Special characters in texts are escaped. */
public final class CalendarFile {

    /** The suggested interval for reading the calendar again; most phones do it less often. */
    private static final int REFRESH_MINUTES = 60;

    private static final int REVISION_MILLIS = 20;

    private CalendarFile() {}

    /**
     * @param id must stay the same whenever the calendar is read
     * @param revision calendars update an event only if this number has increased
     */
    public record Event(String id, int revision, Instant start, Instant end, String title, String place) {}

    /** The id of a reservation's event, in every calendar and mail. */
    public static String idOfReservation(int number) {
        return "reservation-" + number + "@dlsms";
    }

    /**
     * Returns a greater revision whenever the event is written later: the end may have changed, and so may the names of
     * places, which no reservation knows. It has room for the longest time from making a reservation to its end.
     */
    public static int revision(Instant created, Instant now) {
        long age = java.time.Duration.between(created, now).toMillis() / REVISION_MILLIS;
        return Math.clamp(age, 0, Integer.MAX_VALUE);
    }

    /**
     * Writes the events as iCalendar in UTC.
     *
     * @param now the time of this version
     */
    public static byte[] write(String name, Instant now, List<Event> events) {
        var calendar = new ICalendar();
        calendar.setName(name);
        // Google, Apple and Outlook don't support NAME (RFC 7986)
        calendar.setExperimentalProperty("X-WR-CALNAME", name);
        calendar.setRefreshInterval(Duration.builder().minutes(REFRESH_MINUTES).build());
        calendar.setExperimentalProperty("X-PUBLISHED-TTL", "PT" + REFRESH_MINUTES + "M");
        events.forEach(event -> calendar.addEvent(entry(event, now)));
        return bytes(calendar);
    }

    /**
     * Writes an invitation. Calendars add its event, or change the one with the same id if the revision is greater.
     *
     * @param organizer mail address of the library
     * @param attendee mail address of the person, who needn't answer
     */
    public static byte[] invitation(Event event, Instant now, String organizer, String attendee) {
        VEvent entry = entry(event, now);
        var person = new Attendee(null, attendee);
        person.setParticipationStatus(ParticipationStatus.ACCEPTED);
        person.setRsvp(false);
        entry.addAttendee(person);
        return scheduled("REQUEST", entry, organizer);
    }

    /** Writes a cancellation, with which calendars remove the event. The parameters are those of the invitation. */
    public static byte[] cancellation(Event event, Instant now, String organizer, String attendee) {
        VEvent entry = entry(event, now);
        entry.setStatus(Status.cancelled());
        entry.addAttendee(new Attendee(null, attendee));
        return scheduled("CANCEL", entry, organizer);
    }

    private static byte[] scheduled(String method, VEvent entry, String organizer) {
        var calendar = new ICalendar();
        calendar.setMethod(method);
        entry.setOrganizer(new Organizer(null, organizer));
        calendar.addEvent(entry);
        return bytes(calendar);
    }

    private static VEvent entry(Event event, Instant now) {
        var entry = new VEvent();
        entry.setUid(event.id());
        entry.setSequence(event.revision());
        entry.setDateTimeStamp(Date.from(now));
        entry.setLastModified(Date.from(now));
        entry.setDateStart(Date.from(event.start()));
        entry.setDateEnd(Date.from(event.end()));
        entry.setStatus(Status.confirmed());
        entry.setSummary(event.title());
        entry.setLocation(event.place());
        return entry;
    }

    private static byte[] bytes(ICalendar calendar) {
        return Biweekly.write(calendar).go().getBytes(StandardCharsets.UTF_8);
    }
}
