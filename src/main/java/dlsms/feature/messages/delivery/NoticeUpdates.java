package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds to a notice what the state says now, such as the end of an offer. Only for notices that {@link OutdatedNotices}
 * has found true. Reads the state, so it must run on the main loop.
 */
final class NoticeUpdates {

    private final LibraryState state;

    NoticeUpdates(LibraryState state) {
        this.state = state;
    }

    /** Passes a request on to the date that awaits an answer, and names the period that an offer gives. */
    PersonalNotice forPerson(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> forOffer(notice, OpenOffers.find(state, notice).orElseThrow());
            case INVITED, APPROVAL_REQUESTED ->
                OpenRequests.refresh(state, notice).orElseThrow();
            case WAIT_SEAT_CHANGED -> notice.withReason(String.join(",", featuresStillLost(state, notice)));
            default -> forWebhook(notice);
        };
    }

    /** Like {@link #forPerson}, if the offer's entry is known. */
    PersonalNotice forOffer(PersonalNotice notice, WaitlistEntry entry) {
        return withOffer(
                notice,
                entry,
                LibraryRules.offeredPeriod(state, entry, notice.time()).or(entry::periodOrStart));
    }

    /** Keeps a request's reservation as it was, and names the period that the user has asked for. */
    PersonalNotice forWebhook(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> {
                WaitlistEntry entry = OpenOffers.find(state, notice).orElseThrow();
                yield withOffer(notice, entry, entry.requestedPeriod());
            }
            case CHECK_IN_SOON, EARLY_REMINDER -> withCurrentReservation(notice);
            case ENDS_SOON, CLOSES_SOON -> adjustForClosingTime(notice);
            case INVITED -> notice.withHostName(state::user);
            default -> notice;
        };
    }

    /** A message about a reservation that is still open describes it as it is now, such as approved meanwhile. */
    PersonalNotice withCurrentReservation(PersonalNotice notice) {
        return notice.reservation()
                .filter(original -> original.status().isOpen() && !MessageContentLoader.isForFormerGuest(notice))
                .flatMap(original -> state.reservation(original.id()))
                .map(notice::withReservation)
                .orElse(notice);
    }

    /** Marks the end of a reservation that the reader could mistake for their newer one at the same time. */
    PersonalNotice markIfReservedAgain(PersonalNotice notice) {
        boolean isReservedAgain = notice.reservation()
                .filter(ended -> !ended.status().isOpen())
                .filter(ended -> state.reservationsOf(ended.user()).stream()
                        .anyMatch(next -> next.status().isOpen()
                                && next.isExpecting(notice.user())
                                && next.stayId().compareTo(ended.id()) > 0
                                && next.slot().overlaps(notice.period().orElse(ended.slot()))))
                .isPresent();
        return isReservedAgain ? notice.with(notice.details().asReservedAgain()) : notice;
    }

    static List<String> featuresStillLost(LibraryState state, PersonalNotice change) {
        List<String> current = change.seat().flatMap(state::seat).orElseThrow().features();
        return Stream.of(change.reason().split(","))
                .filter(feature -> !feature.isEmpty() && !current.contains(feature))
                .toList();
    }

    private static PersonalNotice withOffer(PersonalNotice notice, WaitlistEntry entry, Optional<Slot> period) {
        PersonalNotice offered = OpenOffers.withDeadlineOf(notice, entry);
        return period.map(offered::withPeriod).orElse(offered);
    }

    /**
     * Changes an "ends soon" notice to "closes soon" if the reservation ends at closing time, so that the message
     * doesn't offer an extension.
     */
    private PersonalNotice adjustForClosingTime(PersonalNotice notice) {
        Instant end = notice.reservation().orElseThrow().slot().end();
        Duration minute = Duration.ofMinutes(1);
        boolean closes = notice.seat()
                .flatMap(state::seat)
                .map(state.calendars()::at)
                .filter(hours -> hours.isOpen(end.minus(minute), end) && !hours.isOpen(end, end.plus(minute)))
                .isPresent();
        return notice.withKind(closes ? PersonalNotice.Kind.CLOSES_SOON : PersonalNotice.Kind.ENDS_SOON);
    }
}
