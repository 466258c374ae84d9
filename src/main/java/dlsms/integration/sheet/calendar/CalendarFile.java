package dlsms.integration.sheet.calendar;

import biweekly.Biweekly;
import biweekly.ICalDataType;
import biweekly.ICalendar;
import biweekly.component.RawComponent;
import biweekly.component.VEvent;
import biweekly.parameter.ParticipationStatus;
import biweekly.property.Attendee;
import biweekly.property.Organizer;
import biweekly.property.Status;
import biweekly.property.Summary;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/**
 * Writes iCalendar files (.ics), such as the feeds that phones subscribe to. Escapes special characters in text values.
 */
public final class CalendarFile {

    /** The suggested refresh interval. Most phones refresh less often. */
    private static final String REFRESH_INTERVAL = "PT60M";

    private static final int MILLIS_PER_REVISION = 20;

    /** The longest line that RFC 5545 allows, without its line break. */
    private static final int LINE_OCTETS_MAX = 75;

    private CalendarFile() {}

    /**
     * A calendar event.
     *
     * @param id the event's UID, which must be stable across refreshes
     * @param revision the sequence number; calendar apps update an event only if it has increased
     * @param isTentative true if the event may still be cancelled for lack of confirmations or approval
     * @param link the URL of the event's page, or an empty string
     * @param language the language tag of the title, or an empty string
     * @param description the text above the link, or an empty string
     * @param modifiedAt when the event last changed, or empty to use the file's time stamp
     */
    public record Event(
            String id,
            int revision,
            Instant start,
            Instant end,
            String title,
            String location,
            boolean isTentative,
            String link,
            String language,
            String description,
            Optional<Instant> modifiedAt) {}

    /** Returns a calendar event's UID in the old format, which is unique only within one installation. */
    public static String legacyReservationUid(int number) {
        return "reservation-" + number + "@dlsms";
    }

    /**
     * Returns the sequence number of an event that was changed at {@code changedAt}. The number is derived from the
     * event's age, so that feeds and emails agree without a shared counter. It doesn't overflow within a reservation's
     * maximum lifetime.
     */
    public static int revision(Instant createdAt, Instant changedAt) {
        long age = Duration.between(createdAt, changedAt).toMillis() / MILLIS_PER_REVISION;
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
        // Added by hand, because the biweekly library's class for this property omits the value type that RFC 7986
        // requires.
        calendar.addExperimentalProperty("REFRESH-INTERVAL", ICalDataType.DURATION, REFRESH_INTERVAL);
        calendar.setExperimentalProperty("X-PUBLISHED-TTL", REFRESH_INTERVAL);
        if (events.isEmpty()) {
            calendar.addComponent(utcTimeZone());
        }
        events.forEach(event -> calendar.addEvent(toVEvent(event, now)));
        return serialize(calendar);
    }

    /**
     * Writes an invitation. Calendar apps add the event, or update the event with the same UID if the revision is
     * higher.
     *
     * @param organizer the library's email address
     * @param attendee the user's email address; no reply is requested
     */
    public static byte[] invitation(Event event, Instant now, String organizer, String attendee) {
        VEvent component = toVEvent(event, now);
        var person = new Attendee(null, attendee);
        person.setParticipationStatus(ParticipationStatus.ACCEPTED);
        person.setRsvp(false);
        component.addAttendee(person);
        return writeSchedulingMessage("REQUEST", List.of(component), organizer);
    }

    /**
     * Writes a cancellation, which makes calendar apps remove the event. Takes the same parameters as {@link
     * #invitation}.
     */
    public static byte[] cancellation(Event event, Instant now, String organizer, String attendee) {
        VEvent component = toVEvent(event, now);
        component.setStatus(Status.cancelled());
        component.addAttendee(new Attendee(null, attendee));
        return writeSchedulingMessage("CANCEL", List.of(component), organizer);
    }

    /**
     * Writes several events for the reader to import. An invitation can't hold them, because all its events must have
     * the same UID (RFC 5546, 3.2.2).
     */
    public static byte[] publication(List<Event> events, Instant now, String organizer) {
        return writeSchedulingMessage(
                "PUBLISH", events.stream().map(event -> toVEvent(event, now)).toList(), organizer);
    }

    private static byte[] writeSchedulingMessage(String method, List<VEvent> components, String organizer) {
        var calendar = new ICalendar();
        calendar.setMethod(method);
        for (VEvent component : components) {
            component.setOrganizer(new Organizer(null, organizer));
            calendar.addEvent(component);
        }
        return serialize(calendar);
    }

    private static VEvent toVEvent(Event event, Instant now) {
        var component = new VEvent();
        component.setUid(event.id());
        component.setSequence(event.revision());
        Date modifiedAt = Date.from(event.modifiedAt().orElse(now));
        component.setDateTimeStamp(modifiedAt);
        component.setLastModified(modifiedAt);
        component.setDateStart(Date.from(event.start()));
        component.setDateEnd(Date.from(event.end()));
        component.setStatus(event.isTentative() ? Status.tentative() : Status.confirmed());
        Summary title = component.setSummary(event.title());
        if (!event.language().isEmpty()) {
            title.setLanguage(event.language());
        }
        component.setLocation(event.location());
        if (!event.link().isEmpty()) {
            component.setUrl(event.link());
        }
        // The link is repeated for calendar apps that don't show the URL property.
        String description = (event.description() + "\n" + event.link()).strip();
        if (!description.isEmpty()) {
            component.setDescription(description);
        }
        return component;
    }

    /**
     * Returns a time zone component as a placeholder for an empty calendar. A calendar needs at least one component
     * (RFC 5545, 3.6), and a time zone is invisible in calendar apps.
     */
    private static RawComponent utcTimeZone() {
        var standard = new RawComponent("STANDARD");
        standard.addExperimentalProperty("DTSTART", "19700101T000000");
        standard.addExperimentalProperty("TZOFFSETFROM", "+0000");
        standard.addExperimentalProperty("TZOFFSETTO", "+0000");
        var zone = new RawComponent("VTIMEZONE");
        zone.addExperimentalProperty("TZID", "UTC");
        zone.addComponent(standard);
        return zone;
    }

    /**
     * Serializes the calendar and folds long lines, without splitting a character. The biweekly library's folding is
     * not used, because it measures lines in characters instead of octets.
     */
    private static byte[] serialize(ICalendar calendar) {
        var file = new ByteArrayOutputStream();
        Biweekly.write(calendar).foldLines(false).go().lines().forEach(line -> {
            byte[] octets = line.getBytes(StandardCharsets.UTF_8);
            int start = 0;
            for (int room = LINE_OCTETS_MAX; octets.length - start > room; room = LINE_OCTETS_MAX - 1) {
                int end = start + room;
                while ((octets[end] & 0xc0) == 0x80) { // continues a character
                    end--;
                }
                file.write(octets, start, end - start);
                file.writeBytes(new byte[] {'\r', '\n', ' '});
                start = end;
            }
            file.write(octets, start, octets.length - start);
            file.writeBytes(new byte[] {'\r', '\n'});
        });
        return file.toByteArray();
    }
}
