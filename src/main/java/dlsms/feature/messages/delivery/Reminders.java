package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the reminders that are due. Reservations are not marked as reminded. Instead, the state stores the time up to
 * which reminders were created, and each run covers the time since then. So a reservation that is changed after its
 * reminder gets another reminder.
 */
final class Reminders {

    /** How long before a reservation's start or end its reminder is sent. */
    static final Duration LEAD_TIME = Duration.ofMinutes(15);

    /** The maximum number of a seat's reservations that can start or end within {@link #LEAD_TIME}. */
    private static final int RESERVATIONS_PER_SEAT_MAX = 10;

    private Reminders() {}

    /** @param id a stable id, which is the same each time this reminder is created */
    record Reminder(PersonalNotice notice, String id) {}

    /** @param period the period from the previous run of reminders until now */
    static Stream<Reminder> findDue(Timetable timetable, Slot period, NoticeId position) {
        return timetable.seats().stream()
                .flatMap(seat -> seat.reservationsEndingAfter(period.start(), RESERVATIONS_PER_SEAT_MAX).stream())
                .flatMap(reservation -> Stream.concat(
                        findDue(reservation, period, position).stream(),
                        findDueForGuests(reservation, period, position)));
    }

    private static Optional<Reminder> findDue(Reservation reservation, Slot period, NoticeId position) {
        return switch (reservation.status()) {
            case CONFIRMED ->
                createIfDue(
                        reservation,
                        PersonalNotice.Kind.CHECK_IN_SOON,
                        reservation.slot().start(),
                        period,
                        position);
            case CHECKED_IN ->
                createIfDue(
                        reservation,
                        PersonalNotice.Kind.ENDS_SOON,
                        reservation.slot().end(),
                        period,
                        position);
            case COMPLETED, CANCELLED, NO_SHOW -> Optional.empty();
        };
    }

    private static Stream<Reminder> findDueForGuests(Reservation meeting, Slot period, NoticeId position) {
        if (!meeting.status().isOpen()) {
            return Stream.empty();
        }
        return meeting.party().confirmedGuests().stream()
                .flatMap(guest ->
                        createIfDue(
                                        meeting,
                                        PersonalNotice.Kind.MEETING_SOON,
                                        meeting.slot().start(),
                                        period,
                                        position)
                                .stream()
                                .map(reminder -> new Reminder(
                                        reminder.notice().withRecipient(guest), reminder.id() + "-" + guest)));
    }

    private static Optional<Reminder> createIfDue(
            Reservation reservation, PersonalNotice.Kind kind, Instant eventTime, Slot period, NoticeId position) {
        Instant dueAt = eventTime.minus(LEAD_TIME);
        // A person who reserved less than a quarter of an hour before the start needs no reminder.
        if (!dueAt.isAfter(period.start())
                || dueAt.isAfter(period.end())
                || !eventTime.isAfter(period.end())
                || dueAt.isBefore(reservation.created())) {
            return Optional.empty();
        }
        var notice = new PersonalNotice(
                position,
                reservation.user(),
                kind,
                period.end(),
                Optional.of(reservation),
                Optional.of(reservation.seat()),
                Optional.of(eventTime),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
        return Optional.of(new Reminder(
                notice,
                "reservation-" + reservation.id() + "-" + kind.name().toLowerCase(Locale.ROOT) + "-"
                        + eventTime.getEpochSecond()));
    }
}
