package dlsms.feature.messages.mail;

import dlsms.core.model.Guest;
import dlsms.core.model.NextStep;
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
        return switch (notice.kind()) {
            case RESERVED, MOVED, CHANGED, STAYED_AWAY, SEAT_RESTORED, OWN_RESERVED, OWN_CHANGED -> of(content, false);
            case CANCELLED, NO_SHOW, OWN_CANCELLED, NOT_CONFIRMED, APPROVAL_REFUSED, NOT_APPROVED -> of(content, true);
            case GUESTS_CONFIRMED, APPROVED, OWN_ACCEPTED, DRAW_WON -> of(content, false);
            case NEXT_STEP_CHANGED ->
                content.nextStep().kind() != NextStep.Kind.RETURN && mayBeInCalendar(notice)
                        ? of(content, false)
                        : Optional.empty();
            case DRAW_LOST, DRAW_REFUSED, DRAW_STOPPED -> Optional.empty();
            case DRAW_CHANGED, DRAW_SKIPPED, DRAW_PARTY_WON, WAIT_CHANGED -> Optional.empty();
            case WAIT_EXPIRED, OFFER_TIME_OVER, WAIT_SEAT_CLOSED, WAIT_SEAT_CHANGED, WAIT_NO_MATCH -> Optional.empty();
            case DRAW_DAY_HAS_ENTRY, ROOM_TOO_SMALL -> Optional.empty();
            case GUEST_DECLINED ->
                of(content, false).filter(update -> update.event().isTentative());
            case OWN_DECLINED -> of(content, true);
            case MEETING_MOVED, MEETING_CHANGED, MEETING_CONFIRMED ->
                mayBeInCalendar(notice) ? of(content, false) : Optional.empty();
            case MEETING_CANCELLED -> mayBeInCalendar(notice) ? of(content, true) : Optional.empty();
            case INVITED, MEETING_SOON, EARLY_REMINDER, APPROVAL_REQUESTED, LOAN, REPORTED_EMPTY -> Optional.empty();
            case SEAT_FREE,
                    WAITS_ON,
                    CLOSED_THEN,
                    LENT_SEAT_CLOSED,
                    ACCESSIBILITY_LOST,
                    WAIT_ENDED,
                    TAKEN_OFF_WAITLIST,
                    PAUSED,
                    PAUSED_HERE,
                    PAUSE_LIFTED,
                    NO_SHOW_WITHDRAWN,
                    BLOCKED,
                    UNBLOCKED,
                    PASSWORD_SET,
                    ACCOUNT_ENDS,
                    CHECK_IN_SOON,
                    ENDS_SOON,
                    CLOSES_SOON,
                    OWN_CHECKED_IN,
                    OWN_CHECKED_OUT,
                    OFFER_OVER -> Optional.empty();
        };
    }

    /**
     * Returns whether the guest's calendar may contain the meeting, which is the case if the guest has confirmed. Also
     * returns true for a guest who was removed from the meeting, because that guest's answer is no longer known.
     */
    private static boolean mayBeInCalendar(PersonalNotice notice) {
        return notice.reservation()
                .flatMap(room -> room.party().findGuest(notice.user()))
                .map(Guest::hasConfirmed)
                .orElse(true);
    }

    private static Optional<CalendarUpdate> of(MessageContent content, boolean isCancellation) {
        PersonalNotice notice = content.notice();
        return notice.reservation()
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
