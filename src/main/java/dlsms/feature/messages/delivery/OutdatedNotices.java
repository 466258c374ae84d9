package dlsms.feature.messages.delivery;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Guest;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.Penalties;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the notices to people that the state has contradicted while they waited in the queue. Webhooks get them
 * anyway, as a record of events. What only a later notice reveals is left to {@link Replacements}. Reads the state, so
 * it must run on the main loop.
 */
final class OutdatedNotices {

    private final LibraryState state;
    private final Instant now;

    OutdatedNotices(LibraryState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    boolean includes(PersonalNotice notice) {
        return state.user(notice.user()).filter(user -> isTrue(notice, user)).isEmpty();
    }

    private boolean isTrue(PersonalNotice notice, User user) {
        if (notice.reservation().isPresent()) {
            return isTrueOfReservation(notice, notice.reservation().get());
        }
        return switch (notice.kind()) {
            case SEAT_FREE -> isStillOffered(notice);
            case WAITS_ON, WAIT_CHANGED -> entries(notice).anyMatch(entry -> isWaitingAsTold(notice, entry));
            case CLOSED_THEN, WAIT_NO_MATCH ->
                entries(notice).anyMatch(entry -> !LibraryRules.canBeOffered(state, entry, now));
            case WAIT_SEAT_CLOSED -> isAwaitedSeatClosed(notice);
            case WAIT_SEAT_CHANGED -> entries(notice).anyMatch(entry -> entry.isOpenAt(now)) && lacksFeatures(notice);
            case WAIT_HAS_SEAT ->
                entries(notice).anyMatch(entry -> entry.skipped().isPresent())
                        && state.reservationsOf(user.id()).stream()
                                .anyMatch(own -> own.status().isOpen()
                                        && notice.period()
                                                .filter(own.slot()::overlaps)
                                                .isPresent());
            case OFFER_TIME_OVER -> state.waitlistOf(notice.user()).stream().anyMatch(WaitlistEntry::isQueued);
            case DRAW_DAY_HAS_ENTRY -> drawEntries(notice).findAny().isPresent();
            case WAIT_ENDED, TAKEN_OFF_WAITLIST, OFFER_OVER ->
                entries(notice).noneMatch(entry -> entry.created().isAfter(notice.time()));
            case DRAW_CHANGED ->
                drawEntries(notice)
                        .anyMatch(entry -> notice.period()
                                .equals(Optional.of(entry.criteria().slot())));
            case DRAW_STOPPED -> drawEntries(notice).noneMatch(entry -> repeatsAgain(notice, entry));
            case BLOCKED -> user.details().isBlocked();
            case UNBLOCKED, PAUSE_LIFTED -> !user.details().isBlocked();
            case PAUSED, PAUSED_HERE ->
                user.details().penalties().stream().anyMatch(each -> isSuspendedAsTold(notice, each));
            case LENT_SEAT_CLOSED -> isLentSeatClosed(notice);
            case LOAN -> isTrueOfLoan(notice.loan().orElseThrow());
            default -> true;
        };
    }

    private boolean isTrueOfReservation(PersonalNotice notice, Reservation told) {
        if (OpenRequests.isRequest(notice)) {
            return true; // it passes to whichever date still awaits an answer
        }
        if (!told.status().isOpen() || MessageContentLoader.isForFormerGuest(notice)) {
            return notice.kind() == PersonalNotice.Kind.NO_SHOW_WITHDRAWN || !isRestored(notice.user(), told);
        }
        return state.reservation(told.id())
                .filter(current -> current.status().isOpen() && current.isExpecting(notice.user()))
                .filter(current -> current.slot().equals(told.slot()) || outlastsChangeOfTime(notice))
                .filter(current -> isUnchanged(notice, current))
                .isPresent();
    }

    private boolean isRestored(UserId user, Reservation ended) {
        return ended.findLatestOfStay(state.reservationsOf(ended.user()))
                .filter(latest -> latest.status().isOpen() && latest.isExpecting(user))
                .isPresent();
    }

    /** Returns whether the notice has news that the message about the new time doesn't repeat. */
    private static boolean outlastsChangeOfTime(PersonalNotice notice) {
        return switch (notice.kind()) {
            case CHECK_IN_SOON, EARLY_REMINDER, ROOM_TOO_SMALL, ACCESSIBILITY_LOST, GUEST_DECLINED -> true;
            case REPORTED_EMPTY, APPROVED, GUESTS_CONFIRMED, MEETING_CONFIRMED -> true;
            default -> false;
        };
    }

    private boolean isUnchanged(PersonalNotice notice, Reservation current) {
        return switch (notice.kind()) {
            case APPROVED -> !current.awaitsApproval();
            case GUESTS_CONFIRMED -> current.party().confirmBy().isEmpty();
            case MEETING_CONFIRMED -> !current.isPending();
            case OWN_ACCEPTED -> current.party().isConfirmedBy(notice.user());
            case GUEST_DECLINED ->
                current.party().guests().stream()
                        .filter(guest -> notice.details().guest().stream()
                                .allMatch(told -> told.user().equals(guest.user())))
                        .anyMatch(Guest::hasDeclined);
            case ROOM_TOO_SMALL ->
                state.seat(current.seat()).orElseThrow().details().people()
                        < current.party().people();
            case ACCESSIBILITY_LOST ->
                state.seat(current.seat()).filter(Seat::isAccessible).isEmpty();
            default -> true;
        };
    }

    /** An entry from the original system's API is used up by its notice, which then has no offer to check. */
    private boolean isStillOffered(PersonalNotice notice) {
        return state.waitlistOf(notice.user()).stream()
                .filter(entry -> notice.since().stream().allMatch(entry.created()::equals))
                .anyMatch(entry -> entry.hasOfferOrTurn()
                        || notice.until().isEmpty()
                                && notice.time()
                                        .plus(MessageFactory.FREE_SEAT_LIFETIME)
                                        .isAfter(now));
    }

    /** Returns the user's waitlist entries that the notice can be about. It doesn't have the entry's id. */
    private Stream<WaitlistEntry> entries(PersonalNotice notice) {
        return state.waitlistOf(notice.user()).stream()
                .filter(entry -> entry.seat().isEmpty() || entry.seat().equals(notice.seat()))
                .filter(entry -> entry.requestedPeriod().stream()
                        .allMatch(wanted ->
                                notice.period().filter(wanted::overlaps).isPresent()));
    }

    private static boolean isWaitingAsTold(PersonalNotice notice, WaitlistEntry entry) {
        if (notice.kind() == PersonalNotice.Kind.WAIT_CHANGED) {
            return entry.requestedPeriod().isEmpty() || entry.requestedPeriod().equals(notice.period());
        }
        return entry.offer()
                .map(offer -> !notice.seat().equals(Optional.of(offer.seat())))
                .orElse(entry.isQueued());
    }

    private boolean isAwaitedSeatClosed(PersonalNotice notice) {
        return state.waitlistOf(notice.user()).stream()
                .filter(entry -> entry.isOpenAt(now) && entry.seat().equals(notice.seat()))
                .anyMatch(entry -> notice.period()
                        .map(period -> seatOf(notice).closureIn(period).isPresent())
                        .orElseGet(() -> !LibraryRules.canBeOffered(state, entry, now)));
    }

    private boolean lacksFeatures(PersonalNotice notice) {
        return !seatOf(notice).features().containsAll(List.of(notice.reason().split(",")));
    }

    private Seat seatOf(PersonalNotice notice) {
        return notice.seat().flatMap(state::seat).orElseThrow();
    }

    private Stream<DrawEntry> drawEntries(PersonalNotice notice) {
        return state.draws().entriesOf(notice.user()).stream()
                .filter(entry -> entry.isActive() && entry.area().branch().equals(notice.branch()));
    }

    /** The entry has resumed or was made again, so it is for the same day. */
    private static boolean repeatsAgain(PersonalNotice stop, DrawEntry entry) {
        return !entry.weekdays().isEmpty()
                && stop.period().filter(entry.criteria().slot()::overlaps).isPresent();
    }

    private boolean isSuspendedAsTold(PersonalNotice notice, Penalties penalties) {
        return penalties.isLocal() == (notice.kind() == PersonalNotice.Kind.PAUSED_HERE)
                && penalties.activeSuspensionEnd(now).equals(notice.until());
    }

    private boolean isLentSeatClosed(PersonalNotice notice) {
        Slot period = notice.period().orElseGet(() -> new Slot(now, now.plusSeconds(1)));
        return state.loans().loansOf(notice.user()).anyMatch(loan -> !loan.isOver(now))
                && notice.seat()
                        .flatMap(state::seat)
                        .filter(seat -> seat.isClosedByStaff(period.start())
                                || seat.closureIn(period).isPresent())
                        .isPresent();
    }

    /** Covers the steps that {@link LoanNoticeCheck} takes as a record of an event. */
    private boolean isTrueOfLoan(LoanUpdate update) {
        return switch (update.step()) {
            case PLACE_LOST ->
                state.loans()
                        .applications(update.allocation())
                        .of(update.user())
                        .filter(latest -> !latest.hasLeft() && latest.award().place() != update.place())
                        .isPresent();
            case KEY_LOST ->
                update.loan()
                        .flatMap(told -> state.loans().loan(told.number()))
                        .filter(loan -> loan.key().state() == LoanKey.State.LOST)
                        .isPresent();
            default -> true;
        };
    }
}
