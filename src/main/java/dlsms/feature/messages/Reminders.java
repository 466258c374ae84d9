package dlsms.feature.messages;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.Slot;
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
    static final Duration BEFORE = Duration.ofMinutes(15);

    /** The maximum number of a seat's reservations that can start or end within {@link #BEFORE}. */
    private static final int NEXT_MAX = 10;

    private Reminders() {}

    /** @param id a stable id, which is the same each time this reminder is created */
    record Reminder(PersonalNotice notice, String id) {}

    /** @param during the period from the previous run of reminders until now */
    static Stream<Reminder> due(Timetable seats, Slot during, NoticeId position) {
        return seats.seats().stream()
                .flatMap(seat -> seat.after(during.start(), NEXT_MAX).stream())
                .flatMap(reservation -> Stream.concat(
                        due(reservation, during, position).stream(), ofGuests(reservation, during, position)));
    }

    private static Optional<Reminder> due(Reservation reservation, Slot during, NoticeId position) {
        return switch (reservation.status()) {
            case CONFIRMED ->
                due(
                        reservation,
                        PersonalNotice.Kind.CHECK_IN_SOON,
                        reservation.slot().start(),
                        during,
                        position);
            case CHECKED_IN ->
                due(
                        reservation,
                        PersonalNotice.Kind.ENDS_SOON,
                        reservation.slot().end(),
                        during,
                        position);
            case COMPLETED, CANCELLED, NO_SHOW -> Optional.empty();
        };
    }

    private static Stream<Reminder> ofGuests(Reservation room, Slot during, NoticeId position) {
        if (!room.status().isOpen()) {
            return Stream.empty();
        }
        return room.party().confirmedGuests().stream()
                .flatMap(guest ->
                        due(room, PersonalNotice.Kind.MEETING_SOON, room.slot().start(), during, position).stream()
                                .map(reminder ->
                                        new Reminder(reminder.notice().to(guest), reminder.id() + "-" + guest)));
    }

    private static Optional<Reminder> due(
            Reservation reservation, PersonalNotice.Kind kind, Instant moment, Slot during, NoticeId position) {
        Instant due = moment.minus(BEFORE);
        // A person who reserved less than a quarter of an hour before the start needs no reminder.
        if (!due.isAfter(during.start())
                || due.isAfter(during.end())
                || !moment.isAfter(during.end())
                || due.isBefore(reservation.created())) {
            return Optional.empty();
        }
        var notice = new PersonalNotice(
                position,
                reservation.user(),
                kind,
                during.end(),
                Optional.of(reservation),
                Optional.of(reservation.seat()),
                Optional.of(moment),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
        return Optional.of(new Reminder(
                notice,
                "reservation-" + reservation.id() + "-" + kind.name().toLowerCase(Locale.ROOT) + "-"
                        + moment.getEpochSecond()));
    }
}
