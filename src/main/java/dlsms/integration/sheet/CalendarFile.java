package dlsms.integration.sheet;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.parameter.ParticipationStatus;
import biweekly.property.Attendee;
import biweekly.property.Organizer;
import biweekly.property.Status;
import biweekly.property.Summary;
import biweekly.util.Duration;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/**
 * Writes iCalendar files (.ics), such as the feeds that phones subscribe to. Escapes special characters in text values.
 */
public final class CalendarFile {

    /** The suggested refresh interval. Most phones refresh less often. */
    private static final int REFRESH_MINUTES = 60;

    private static final int REVISION_MILLIS = 20;

    private CalendarFile() {}

    /**
     * A calendar event.
     *
     * @param id the event's UID, which must be stable across refreshes
     * @param revision the sequence number; calendar apps update an event only if it has increased
     * @param isTentative true if the event may still be cancelled for lack of confirmations or approval
     * @param link the URL of the event's page, or an empty string
     * @param language the language tag of the title, or an empty string
     */
    public record Event(
            String id,
            int revision,
            Instant start,
            Instant end,
            String title,
            String place,
            boolean isTentative,
            String link,
            String language) {}

    /** Returns the UID of a stay that began below level 3. It is unique only within one installation. */
    public static String idOfReservation(int number) {
        return "reservation-" + number + "@dlsms";
    }

    /**
     * Returns a sequence number that increases with time. A change counter wouldn't work, because renaming a place
     * doesn't change its reservations. The value range covers a reservation's maximum lifetime.
     */
    public static int revision(Instant created, Instant now) {
        long age = java.time.Duration.between(created, now).toMillis() / REVISION_MILLIS;
        return Math.clamp(age, 0, Integer.MAX_VALUE);
    }

    /**
     * Writes the events as iCalendar, with times in UTC.
     *
     * @param now the time stamp of this version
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
     * Writes an invitation. Calendar apps add the event, or update the event with the same UID if the revision is
     * higher.
     *
     * @param organizer the library's email address
     * @param attendee the user's email address; no reply is requested
     */
    public static byte[] invitation(Event event, Instant now, String organizer, String attendee) {
        VEvent entry = entry(event, now);
        var person = new Attendee(null, attendee);
        person.setParticipationStatus(ParticipationStatus.ACCEPTED);
        person.setRsvp(false);
        entry.addAttendee(person);
        return scheduled("REQUEST", entry, organizer);
    }

    /**
     * Writes a cancellation, which makes calendar apps remove the event. Takes the same parameters as {@link
     * #invitation}.
     */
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
        entry.setStatus(event.isTentative() ? Status.tentative() : Status.confirmed());
        Summary title = entry.setSummary(event.title());
        if (!event.language().isEmpty()) {
            title.setLanguage(event.language());
        }
        entry.setLocation(event.place());
        if (!event.link().isEmpty()) {
            entry.setUrl(event.link());
            entry.setDescription(event.link()); // for calendar apps that don't show the URL property
        }
        return entry;
    }

    private static byte[] bytes(ICalendar calendar) {
        return Biweekly.write(calendar).go().getBytes(StandardCharsets.UTF_8);
    }
}
