package dlsms.feature.messages.mail;

import dlsms.core.model.CalendarEffect;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.reservations.PersonalCalendars;
import dlsms.integration.language.Language;
import dlsms.integration.sheet.calendar.CalendarFile;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calendar update that is attached to a message. Calendar feeds contain the same events. */
public record CalendarUpdate(boolean isCancellation, CalendarFile.Event event, Instant time) {

    /** Returns the updates of all parts and dates of an email, the last one for each calendar entry. */
    public static List<CalendarUpdate> allOf(MessageContent email) {
        Map<String, CalendarUpdate> byEntry = new LinkedHashMap<>();
        email.parts().stream()
                .flatMap(part -> part.dates().stream())
                .sorted(Comparator.comparing(date -> date.notice().id()))
                .flatMap(date -> of(date).stream())
                .forEach(update -> byEntry.put(update.event().id(), update));
        return List.copyOf(byEntry.values());
    }

    /** Returns the calendar update for a message, or empty if the message does not affect the calendar. */
    public static Optional<CalendarUpdate> of(MessageContent content) {
        PersonalNotice notice = content.notice();
        CalendarEffect effect = CalendarEffect.of(notice);
        if (effect == CalendarEffect.NONE) {
            return Optional.empty();
        }
        boolean isCancellation = effect == CalendarEffect.REMOVAL;
        return notice.reservation()
                // A cancellation names the period that the calendar has, not the one to which the stay was cut.
                .map(stay ->
                        isCancellation ? notice.period().map(stay::withSlot).orElse(stay) : stay)
                .flatMap(reservation -> content.location().map(location -> createEvent(content, reservation, location)))
                .map(event -> new CalendarUpdate(isCancellation, event, notice.time()));
    }

    private static CalendarFile.Event createEvent(
            MessageContent content, Reservation reservation, MessageContent.SeatLocation location) {
        Language language = MessageText.formatterFor(content).language();
        var origin = ReservationDetails.Origin.of(reservation);
        return new CalendarFile.Event(
                content.library().calendarIds().of(reservation),
                CalendarFile.revision(origin.created(), content.notice().time()),
                reservation.slot().start(),
                reservation.slot().end(),
                PersonalCalendars.title(
                        language, location.seat(), location.isRoom(), location.area(), reservation.isPending()),
                location.branch(),
                reservation.isPending(),
                PersonalCalendars.link(content.library().siteUrl(), reservation),
                PersonalCalendars.titleLanguage(language),
                PersonalCalendars.description(MessageText.timesFor(content), location.isRoom(), content.nextStep()),
                Optional.empty());
    }

    /** Returns the iTIP method (RFC 5546), which the email's calendar part must declare. */
    String method() {
        return isCancellation ? "CANCEL" : "REQUEST";
    }

    /**
     * @param organizer the library's email address
     * @param attendee the reader's email address
     */
    public byte[] toCalendarFile(String organizer, String attendee) {
        return isCancellation
                ? CalendarFile.cancellation(event, time, organizer, attendee)
                : CalendarFile.invitation(event, time, organizer, attendee);
    }
}
