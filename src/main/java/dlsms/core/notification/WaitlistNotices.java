package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NoticeDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Derives the notices that a wait has ended, or that what a user waits for has changed. */
final class WaitlistNotices {

    /** Entries from before an upgrade can expire months late, when nobody cares. An outage can last days. */
    private static final Duration EXPIRY_NOTICE_DELAY_MAX = Duration.ofDays(7);

    private final OutboxEntry entry;
    private final WaitlistEntry waiting;
    private final NoticeId id;

    private WaitlistNotices(OutboxEntry entry, WaitlistEntry waiting, NoticeId id) {
        this.entry = entry;
        this.waiting = waiting;
        this.id = id;
    }

    /** @param changed an event that changes a waitlist entry */
    static Optional<PersonalNotice> of(OutboxEntry entry, LibraryEvent.Changed changed, NoticeId id) {
        return new WaitlistNotices(entry, (WaitlistEntry) changed.record(), id).of(changed);
    }

    private Optional<PersonalNotice> of(LibraryEvent.Changed changed) {
        return switch (changed.cause()) {
            case WAIT_CHANGED -> Optional.of(notice(Kind.WAIT_CHANGED));
            case WAIT_HOPELESS -> Optional.of(notice(changed.after().isPresent() ? Kind.CLOSED_THEN : Kind.WAIT_ENDED));
            case WAITLIST_LEFT -> isRemovedByOthers() ? Optional.of(notice(Kind.TAKEN_OFF_WAITLIST)) : Optional.empty();
            case WAIT_EXPIRED -> hasJustWaited() ? Optional.of(notice(Kind.WAIT_EXPIRED)) : Optional.empty();
            case OFFER_OVER -> offerTimeOver((WaitlistEntry) changed.before().orElseThrow());
            case WAIT_NO_MATCH -> Optional.of(notice(Kind.WAIT_NO_MATCH));
            case WAIT_HAS_SEAT -> Optional.of(notice(Kind.WAIT_HAS_SEAT));
            case WAIT_SEAT_CLOSED -> Optional.of(notice(Kind.WAIT_SEAT_CLOSED, waiting.seat(), temporaryClosure()));
            case WAIT_SEAT_CHANGED -> Optional.of(changedSeatNotice());
            default -> Optional.empty();
        };
    }

    /** Returns whether the log entry also marks the entry as unsatisfiable, which has its own notice. */
    static boolean marksUnsatisfiable(OutboxEntry entry, WaitlistEntry waiting) {
        return entry.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .anyMatch(changed -> changed.cause() == Cause.WAIT_HOPELESS
                        && changed.record().number() == waiting.number());
    }

    private boolean isRemovedByOthers() {
        return (waiting.isQueued() || waiting.hasOfferOrTurn())
                && !entry.actor().user().equals(waiting.user());
    }

    /** An entry that an offer has used up has had its notice. */
    private boolean hasJustWaited() {
        Instant end = waiting.lastMoment().orElseThrow();
        return waiting.notified().isEmpty() && entry.stamp().isBefore(end.plus(EXPIRY_NOTICE_DELAY_MAX));
    }

    /** Returns the notice for an offer that didn't use up its entry, and has lasted until the time had passed. */
    private Optional<PersonalNotice> offerTimeOver(WaitlistEntry offered) {
        if (!offered.isQueued() && !waiting.isQueued()) {
            return Optional.empty();
        }
        if (!offered.isOpenAt(entry.stamp())) {
            return Optional.of(notice(Kind.WAIT_EXPIRED));
        }
        return offered.offer()
                .filter(offer -> !offer.slot().end().isAfter(entry.stamp()))
                .map(offer -> notice(Kind.OFFER_TIME_OVER, Optional.of(offer.seat()), Optional.of(offer.slot())));
    }

    /** Returns the closure that an entry for any time is told about, unless it lasts until further notice. */
    private Optional<Slot> temporaryClosure() {
        return seatChange()
                .filter(changed -> waiting.desired().isEmpty() && !((Seat) changed.record()).maintenance())
                .flatMap(changed -> ((Seat) changed.record())
                        .closureAddedSince((Seat) changed.before().orElseThrow()))
                .filter(closure -> !closure.end().equals(SeatDetails.Closure.NO_END));
    }

    private PersonalNotice changedSeatNotice() {
        LibraryEvent.Changed changed = seatChange().orElseThrow();
        var before = (Seat) changed.before().orElseThrow();
        return notice(Kind.WAIT_SEAT_CHANGED)
                .withReason(String.join(",", ((Seat) changed.record()).featuresLostSince(before)))
                .with(NoticeDetails.ofChangedSeat(before));
    }

    /** Returns the log entry's change to the seat that the waitlist entry names. */
    private Optional<LibraryEvent.Changed> seatChange() {
        return waiting.seat()
                .flatMap(awaited -> entry.events().stream()
                        .flatMap(event -> event.recordChange().stream())
                        .filter(changed -> changed.before().orElse(null) instanceof Seat seat
                                && seat.id().equals(awaited))
                        .findFirst());
    }

    private PersonalNotice notice(Kind kind) {
        return notice(
                kind,
                waiting.seat(),
                waiting.desired().map(from -> new Slot(from, waiting.end().orElse(from))));
    }

    private PersonalNotice notice(Kind kind, Optional<SeatId> seat, Optional<Slot> period) {
        return new PersonalNotice(
                id,
                waiting.user(),
                kind,
                entry.stamp(),
                Optional.empty(),
                seat,
                Optional.empty(),
                Optional.empty(),
                PersonalNotices.publicReason(entry),
                period,
                Optional.empty(),
                waiting.branch(),
                Optional.empty());
    }
}
