package dlsms.feature.messages.delivery;

import dlsms.core.model.NoticeDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;

/** Turns the notice of an accepted offer into its confirmation, which is sent on the offer's channels. */
final class AcceptedOffers {

    /** The period that a notification is taken to be about, if its entry has a start but no end. */
    private static final Duration OPEN_PERIOD = Duration.ofDays(1);

    /** How long a used-up entry for any time has its reservations confirmed. Its offer may have been days ahead. */
    private static final Duration ANY_TIME_ANSWER_DELAY_MAX = Duration.ofDays(7);

    private AcceptedOffers() {}

    /** Returns the confirmation if the notice is about an accepted offer, or else the notice. */
    static PersonalNotice asConfirmation(LibraryState state, PersonalNotice notice) {
        if (notice.kind() == PersonalNotice.Kind.OWN_CHECKED_IN
                && notice.details().acceptsOffer()) {
            return notice.withKind(PersonalNotice.Kind.OWN_RESERVED); // the user has sat down at the offered seat
        }
        boolean answersNotification = notice.kind() == PersonalNotice.Kind.OWN_RESERVED
                && state.waitlistOf(notice.user()).stream()
                        .anyMatch(entry -> answers(state, notice.reservation().orElseThrow(), entry));
        return answersNotification ? notice.with(NoticeDetails.ACCEPTED_OFFER) : notice;
    }

    /**
     * Returns whether a new reservation may come from the button of an offer that isn't open, so that no event records
     * the acceptance. The button works as long as the seat is free: after a mere notification, and after the offer has
     * ended or been replaced. Staff can notify a user of a seat that doesn't meet the entry's requirements.
     */
    private static boolean answers(LibraryState state, Reservation reservation, WaitlistEntry entry) {
        boolean isForSeat = entry.seat()
                .map(reservation.seat()::equals)
                .orElseGet(() -> state.seat(reservation.seat())
                        .filter(entry::isForPlaceOf)
                        .isPresent());
        if (!isForSeat
                || !reservation.stayId().equals(reservation.id())
                || reservation.created().isBefore(entry.created())) {
            return false;
        }
        if (entry.notified().isEmpty() || entry.offer().isPresent()) {
            return entry.desired().stream()
                    .allMatch(desired -> reservation.slot().contains(later(reservation.created(), desired)));
        }
        Instant notified = entry.notified().orElseThrow();
        return !reservation.created().isBefore(notified)
                && entry.desired()
                        .map(desired -> later(notified, desired))
                        .map(from -> reservation
                                .slot()
                                .overlaps(new Slot(from, entry.end().orElse(from.plus(OPEN_PERIOD)))))
                        .orElseGet(() -> reservation.created().isBefore(notified.plus(ANY_TIME_ANSWER_DELAY_MAX)));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
