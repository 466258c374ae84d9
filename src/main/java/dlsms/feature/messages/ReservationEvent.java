package dlsms.feature.messages;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.integration.sheet.CalendarFile;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The calendar update that is attached to a message. Calendar feeds contain the same events. */
record ReservationEvent(boolean isOver, CalendarFile.Event event, Instant time) {

    /** Returns the calendar update for a letter, or empty if the letter does not affect the calendar. */
    static Optional<ReservationEvent> of(Letter letter) {
        PersonalNotice notice = letter.notice();
        return switch (notice.kind()) {
            case RESERVED, MOVED, CHANGED, STAYED_AWAY, SEAT_RESTORED, OWN_RESERVED, OWN_CHANGED -> of(letter, false);
            case CANCELLED, NO_SHOW, OWN_CANCELLED, NOT_CONFIRMED, APPROVAL_REFUSED, NOT_APPROVED -> of(letter, true);
            case INVITED,
                    MEETING_MOVED,
                    MEETING_CANCELLED,
                    GUEST_DECLINED,
                    GUESTS_CONFIRMED,
                    APPROVED,
                    LOAN,
                    REPORTED_EMPTY -> Optional.empty();
            case SEAT_FREE,
                    WAITS_ON,
                    CLOSED_THEN,
                    WAIT_ENDED,
                    TAKEN_OFF_WAITLIST,
                    PAUSED,
                    PAUSE_LIFTED,
                    NO_SHOW_WITHDRAWN,
                    BLOCKED,
                    UNBLOCKED,
                    PASSWORD_SET,
                    ACCOUNT_ENDS,
                    CHECK_IN_SOON,
                    ENDS_SOON,
                    CLOSES_SOON,
                    OFFER_OVER -> Optional.empty();
        };
    }

    private static Optional<ReservationEvent> of(Letter letter, boolean isOver) {
        PersonalNotice notice = letter.notice();
        return notice.reservation()
                .flatMap(reservation -> letter.place().map(place -> event(letter, reservation, place)))
                .map(event -> new ReservationEvent(isOver, event, notice.time()));
    }

    private static CalendarFile.Event event(Letter letter, Reservation reservation, Letter.SeatLocation place) {
        String seat = MessageText.words(letter)
                .say("seat", Map.of("seat", place.seat()))
                .orElseThrow();
        var origin = ReservationDetails.Origin.of(reservation);
        return new CalendarFile.Event(
                CalendarFile.idOfReservation(origin.id().value()),
                CalendarFile.revision(origin.created(), letter.notice().time()),
                reservation.slot().start(),
                reservation.slot().end(),
                place.area().isEmpty() ? seat : seat + " · " + place.area(),
                place.branch());
    }

    /** Returns the iTIP method (RFC 5546), which the email's calendar part must declare. */
    String method() {
        return isOver ? "CANCEL" : "REQUEST";
    }

    /**
     * @param organizer the library's email address
     * @param attendee the reader's email address
     */
    byte[] file(String organizer, String attendee) {
        return isOver
                ? CalendarFile.cancellation(event, time, organizer, attendee)
                : CalendarFile.invitation(event, time, organizer, attendee);
    }
}
