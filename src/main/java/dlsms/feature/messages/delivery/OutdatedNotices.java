package dlsms.feature.messages.delivery;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Guest;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.NextStep;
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
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a notice is still true. A message to a person is checked until it is sent. Webhooks are a record of
 * events, so theirs are checked only when they are queued. What only a later notice reveals is left to
 * {@link Replacements}. Reads the state, so it must run on the main loop.
 */
final class OutdatedNotices {

    private final LibraryState state;
    private final Instant now;

    OutdatedNotices(LibraryState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    boolean includes(PersonalNotice notice) {
        return !isTrue(notice);
    }

    /**
     * Returns whether a new notice needs no message, because it calls for an action that is no longer needed. Any other
     * notice is queued even if it is outdated, because it may replace a waiting one.
     */
    static boolean isOutdatedWhenQueued(LibraryState state, PersonalNotice notice) {
        boolean callsForAction = switch (notice.kind()) {
            case SEAT_FREE, INVITED, APPROVAL_REQUESTED, REPORTED_EMPTY, ACCOUNT_ENDS, PAUSED, PAUSED_HERE -> true;
            case LOAN -> !isLoss(notice.loan().orElseThrow());
            default -> notice.kind().isReminder();
        };
        return callsForAction && new OutdatedNotices(state, notice.time()).includes(notice);
    }

    private static boolean isLoss(LoanUpdate update) {
        return update.step() == LoanUpdate.Step.PLACE_LOST || update.step() == LoanUpdate.Step.KEY_LOST;
    }

    private boolean isTrue(PersonalNotice notice) {
        if (notice.reservation().isPresent()) {
            return isTrueOfReservation(notice, notice.reservation().get());
        }
        User user = state.user(notice.user()).orElseThrow();
        return switch (notice.kind()) {
            case SEAT_FREE -> isStillOffered(notice);
            case WAITS_ON, WAIT_CHANGED -> entries(notice).anyMatch(entry -> isWaitingAsTold(notice, entry));
            case CLOSED_THEN, WAIT_NO_MATCH ->
                entries(notice).anyMatch(entry -> !LibraryRules.canBeOffered(state, entry, now));
            case WAIT_SEAT_CLOSED -> isAwaitedSeatClosed(notice);
            case WAIT_SEAT_CHANGED -> entries(notice).anyMatch(entry -> entry.isOpenAt(now)) && stillOffersLess(notice);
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
            case DRAW_LOST -> isStillWaiting(notice);
            case DRAW_STOPPED -> drawEntries(notice).noneMatch(entry -> repeatsAgain(notice, entry));
            case ACCOUNT_ENDS -> user.lifecycle().expiresAt().equals(notice.until());
            case BLOCKED ->
                user.details().isBlocked() && user.details().blockEnd().equals(notice.until());
            case UNBLOCKED, PAUSE_LIFTED -> !user.details().isBlocked();
            case PAUSED, PAUSED_HERE ->
                user.details().penalties().stream().anyMatch(each -> isSuspendedAsTold(notice, each));
            case LENT_SEAT_CLOSED -> isLentSeatClosed(notice);
            case LOAN -> new LoanNoticeCheck(notice.loan().orElseThrow(), state.loans()).isCurrent();
            default -> true;
        };
    }

    private boolean isTrueOfReservation(PersonalNotice notice, Reservation told) {
        if (OpenRequests.isRequest(notice)) {
            return OpenRequests.refresh(state, notice)
                    .isPresent(); // it passes to whichever date still awaits an answer
        }
        if (!told.status().isOpen() || MessageContentLoader.isForFormerGuest(notice)) {
            return notice.kind() == PersonalNotice.Kind.NO_SHOW_WITHDRAWN || !isRestored(notice.user(), told);
        }
        return state.reservation(told.id())
                .filter(current -> current.status().isOpen() && current.isExpecting(notice.user()))
                .filter(current -> current.slot().equals(told.slot()) || outlastsChangeOfTime(notice))
                .filter(current -> isUnchanged(notice, told, current))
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
            case MOVED, REPORTED_EMPTY, REPORTED_BROKEN, APPROVED, GUESTS_CONFIRMED, MEETING_CONFIRMED -> true;
            default -> false;
        };
    }

    private boolean isUnchanged(PersonalNotice notice, Reservation told, Reservation current) {
        return switch (notice.kind()) {
            // A new end doesn't cause another reminder of the start.
            case CHECK_IN_SOON, EARLY_REMINDER ->
                current.status() == Reservation.Status.CONFIRMED
                        && current.slot().start().equals(told.slot().start());
            case ENDS_SOON, CLOSES_SOON -> current.status() == Reservation.Status.CHECKED_IN;
            case REPORTED_EMPTY -> current.isReportedEmpty();
            case REPORTED_BROKEN -> seatOf(notice).isReportedBroken();
            // The stored deadline decides, because dropping the message would not restart it.
            case NEXT_STEP_CHANGED ->
                isWorthTelling(LibraryRules.nextStep(state, current).seenBy(notice.user(), current));
            case APPROVED -> !current.awaitsApproval();
            case GUESTS_CONFIRMED -> current.party().confirmBy().isEmpty();
            case MEETING_CONFIRMED -> !current.isPending();
            case OWN_ACCEPTED, MEETING_SOON -> current.party().isConfirmedBy(notice.user());
            case GUEST_DECLINED ->
                current.party().guests().stream()
                        .filter(guest -> notice.details().guest().stream()
                                .allMatch(named -> named.user().equals(guest.user())))
                        .anyMatch(Guest::hasDeclined);
            case ROOM_TOO_SMALL ->
                state.seat(current.seat()).orElseThrow().details().people()
                        < current.party().people();
            case ACCESSIBILITY_LOST ->
                state.seat(current.seat()).filter(Seat::isAccessible).isEmpty();
            default -> true;
        };
    }

    /** By now the user may be back, or a room may be pending again, which has its own notice. */
    private static boolean isWorthTelling(NextStep changedStep) {
        return switch (changedStep.kind()) {
            case CHECK_IN, CARRIED_OVER, AUTOMATIC, CONFIRM -> true;
            case RETURN -> changedStep.otherwise().releasesSeat();
            case AWAIT_GUESTS, AWAIT_APPROVAL, NOTHING -> false;
        };
    }

    /** An entry from the original system's API is used up by its notice, which then has no offer to check. */
    private boolean isStillOffered(PersonalNotice notice) {
        return OpenOffers.find(state, notice)
                .filter(entry -> entry.hasOfferOrTurn()
                        || notice.until().isEmpty()
                                && notice.time()
                                        .plus(MessageFactory.FREE_SEAT_LIFETIME)
                                        .isAfter(now))
                .isPresent();
    }

    /** Returns whether the loser of a draw is still on the waitlist for that time, and has no offer. */
    private boolean isStillWaiting(PersonalNotice loss) {
        return state.waitlistOf(loss.user()).stream()
                .filter(entry -> entry.notified().isEmpty())
                .flatMap(entry -> entry.requestedPeriod().stream())
                .anyMatch(loss.period().orElseThrow()::overlaps);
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

    private boolean stillOffersLess(PersonalNotice notice) {
        return !NoticeUpdates.featuresStillLost(state, notice).isEmpty()
                || seatOf(notice).details().people() < notice.details().formerPeople();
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
}
