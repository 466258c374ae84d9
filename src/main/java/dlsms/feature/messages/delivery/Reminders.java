package dlsms.feature.messages.delivery;

import dlsms.core.model.MessageDefaults;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.SeatSchedule;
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
 *
 * <p>An early reminder is not sent if it was due before the reservation was made, before the hours were set, or more
 * than 15 minutes before the end of an outage. A delayed one is dropped 15 minutes before the start. If staff lower the
 * hours, people who have just been reminded get another reminder at the new time.
 */
final class Reminders {

    /** How long before a reservation's start or end its reminder is sent. */
    static final Duration LEAD_TIME = Duration.ofMinutes(15);

    /** The maximum number of a seat's reservations that can start or end within {@link #LEAD_TIME}. */
    private static final int RESERVATIONS_PER_SEAT_MAX = 10;

    private Reminders() {}

    /** @param period the period from the previous run of reminders until now */
    static Stream<IdentifiedNotice> findAllDue(
            Timetable timetable, Slot period, NoticeId position, MessageDefaults defaults) {
        return Stream.concat(
                findDue(timetable, period, position),
                defaults.earlyReminderLeadTime().stream()
                        .flatMap(leadTime -> findDueEarly(timetable, period, position, leadTime)));
    }

    static Stream<IdentifiedNotice> findDue(Timetable timetable, Slot period, NoticeId position) {
        Stream<IdentifiedNotice> inAdvance = timetable.seats().stream()
                .flatMap(seat -> seat.reservationsEndingAfter(period.start(), RESERVATIONS_PER_SEAT_MAX).stream())
                .flatMap(reservation -> Stream.concat(
                        findDue(reservation, period, position).stream(),
                        findDueForGuests(reservation, period, position)));
        return Stream.concat(
                inAdvance, timetable.seats().stream().flatMap(seat -> findDueAtStart(seat, period, position)));
    }

    /**
     * Finds the library's early reminders. Only those that fall due in the period are returned, so turning them on
     * sends none for the reservations that start sooner than {@code leadTime}.
     */
    static Stream<IdentifiedNotice> findDueEarly(
            Timetable timetable, Slot period, NoticeId position, Duration leadTime) {
        // A slot excludes its end, but a reminder that is due at the period's end belongs to the period.
        var starts = new Slot(
                period.start().plus(leadTime), period.end().plus(leadTime).plusSeconds(1));
        return timetable.seats().stream()
                .flatMap(seat -> seat.reservationsStartingIn(starts).stream())
                .filter(reservation -> reservation.status() == Reservation.Status.CONFIRMED
                        && isDue(reservation, reservation.slot().start().minus(leadTime), period))
                .map(reservation -> create(
                        reservation,
                        PersonalNotice.Kind.EARLY_REMINDER,
                        reservation.slot().start(),
                        period,
                        position));
    }

    /**
     * Reminds users who have just had the same desk, but whose check-in didn't carry over. The earlier reminder may
     * have come before they could check in, or have said that they needn't.
     */
    private static Stream<IdentifiedNotice> findDueAtStart(SeatSchedule seat, Slot period, NoticeId position) {
        if (seat.seat().isShared()) {
            return Stream.empty();
        }
        return seat.reservationsEndingAfter(period.start(), RESERVATIONS_PER_SEAT_MAX).stream()
                .filter(next -> next.status() == Reservation.Status.CONFIRMED
                        && !next.startsAutomatically()
                        && isDue(next, next.slot().start(), period)
                        && followsOwnStay(seat, next))
                .map(next -> create(
                        next,
                        PersonalNotice.Kind.CHECK_IN_SOON,
                        Policy.DEFAULT.seatReleaseTime(next).orElseThrow(),
                        period,
                        position));
    }

    private static boolean followsOwnStay(SeatSchedule seat, Reservation next) {
        Instant start = next.slot().start();
        return seat.reservationsEndingAfter(start.minus(LEAD_TIME), RESERVATIONS_PER_SEAT_MAX).stream()
                .anyMatch(previous -> previous.user().equals(next.user())
                        && previous.checkedIn().isPresent()
                        && !previous.slot().end().isAfter(start));
    }

    private static Optional<IdentifiedNotice> findDue(Reservation reservation, Slot period, NoticeId position) {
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

    private static Stream<IdentifiedNotice> findDueForGuests(Reservation meeting, Slot period, NoticeId position) {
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
                                .map(reminder -> new IdentifiedNotice(
                                        reminder.notice().withRecipient(guest), reminder.id() + "-" + guest)));
    }

    private static Optional<IdentifiedNotice> createIfDue(
            Reservation reservation, PersonalNotice.Kind kind, Instant eventTime, Slot period, NoticeId position) {
        return isDue(reservation, eventTime.minus(LEAD_TIME), period) && eventTime.isAfter(period.end())
                ? Optional.of(create(reservation, kind, eventTime, period, position))
                : Optional.empty();
    }

    /** A person who reserved after a reminder's time doesn't need it. */
    private static boolean isDue(Reservation reservation, Instant dueAt, Slot period) {
        return dueAt.isAfter(period.start()) && !dueAt.isAfter(period.end()) && !dueAt.isBefore(reservation.created());
    }

    private static IdentifiedNotice create(
            Reservation reservation, PersonalNotice.Kind kind, Instant eventTime, Slot period, NoticeId position) {
        PersonalNotice notice = notice(reservation, kind, eventTime, period.end(), position);
        return new IdentifiedNotice(
                notice,
                "reservation-" + reservation.id() + "-" + kind.name().toLowerCase(Locale.ROOT) + "-"
                        + eventTime.getEpochSecond());
    }

    private static PersonalNotice notice(
            Reservation reservation, PersonalNotice.Kind kind, Instant eventTime, Instant now, NoticeId position) {
        return new PersonalNotice(
                position,
                reservation.user(),
                kind,
                now,
                Optional.of(reservation),
                Optional.of(reservation.seat()),
                Optional.of(eventTime),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
    }
}
