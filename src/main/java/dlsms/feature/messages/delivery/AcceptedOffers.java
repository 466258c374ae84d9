package dlsms.feature.messages.delivery;

import dlsms.core.model.NoticeDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Turns the notice of an accepted offer into its confirmation, which is sent on the offer's channels. */
final class AcceptedOffers {

    /** The period that a notification is taken to be about, if its entry has no end. */
    private static final Duration OPEN_PERIOD = Duration.ofDays(1);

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
     * ended or been replaced.
     */
    private static boolean answers(LibraryState state, Reservation reservation, WaitlistEntry entry) {
        boolean isForSeat = entry.seat()
                .map(reservation.seat()::equals)
                .orElseGet(() -> state.seat(reservation.seat())
                        .filter(seat -> entry.isForPlaceOf(seat) && entry.accepts(seat))
                        .isPresent());
        if (!isForSeat
                || !reservation.stayId().equals(reservation.id())
                || reservation.created().isBefore(entry.created())) {
            return false;
        }
        if (entry.notified().isEmpty() || entry.offer().isPresent()) {
            return reservation.slot().contains(notBefore(reservation.created(), entry.desired()));
        }
        Instant notified = entry.notified().orElseThrow();
        Instant from = notBefore(notified, entry.desired());
        return !reservation.created().isBefore(notified)
                && reservation.slot().overlaps(new Slot(from, entry.end().orElse(from.plus(OPEN_PERIOD))));
    }

    private static Instant notBefore(Instant earliest, Optional<Instant> desired) {
        return desired.filter(earliest::isBefore).orElse(earliest);
    }
}
