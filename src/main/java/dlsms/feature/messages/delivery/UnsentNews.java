package dlsms.feature.messages.delivery;

import dlsms.core.model.EmailedEntry;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.EmailedEntries;
import java.util.Optional;

/**
 * Relates a new notice to a waiting message, whose reader doesn't know its news yet. As in the rules for deadlines, a
 * message whose attempts have failed counts as unsent.
 */
record UnsentNews(QueuedMessage waiting) {

    /** Returns whether the later notice is about something that only the waiting message would have made known. */
    boolean makesPointless(QueuedMessage later, EmailedEntries emailedEntries) {
        PersonalNotice first = waiting.notice();
        PersonalNotice notice = later.notice();
        return switch (notice.kind()) {
            case WAITS_ON, OFFER_TIME_OVER ->
                first.kind() == Kind.SEAT_FREE && first.seat().equals(notice.seat());
            // A guest who has ever confirmed has a calendar entry.
            case MEETING_CANCELLED -> invitesTo(notice) && !emailedEntries.contains(EmailedEntry.Key.of(notice));
            // An invitation to a series lists its dates as they are when it is sent.
            case MEETING_MOVED, MEETING_CHANGED, NEXT_STEP_CHANGED ->
                first.isForSeries()
                        && invitesTo(notice)
                        && awaitsAnswer(notice)
                        && !waiting.readBy().isAfter(later.readBy());
            // A cancellation by staff is always told, because the user may know of the reservation from the desk.
            case OWN_CANCELLED ->
                (first.kind() == Kind.RESERVED || first.kind() == Kind.OWN_RESERVED)
                        && isUnusedNewStay(notice)
                        && notice.details().countsAsNoShow().isEmpty();
            default -> false;
        };
    }

    private boolean invitesTo(PersonalNotice later) {
        Reservation room = later.reservation().orElseThrow();
        return waiting.notice().kind() == Kind.INVITED
                && (told().stayId().equals(room.stayId()) || told().isInSeriesWith(room))
                && room.party()
                        .findGuest(later.user())
                        .filter(guest -> guest.hasConfirmed() || guest.hasDeclined())
                        .isEmpty();
    }

    private static boolean awaitsAnswer(PersonalNotice notice) {
        return notice.reservation().orElseThrow().party().awaitsAnswerOf(notice.user());
    }

    /** Somebody who has accepted an offer, or has changed or used the reservation, knows of it. */
    private boolean isUnusedNewStay(PersonalNotice cancellation) {
        Reservation cancelled = cancellation.reservation().orElseThrow();
        return told().id().equals(cancelled.id())
                && told().slot().equals(cancelled.slot())
                && cancelled.stayId().equals(cancelled.id())
                && cancelled.checkedIn().isEmpty()
                && !waiting.notice().details().acceptsOffer();
    }

    /** Returns whether the waiting message describes its stay in full, so that a change needs no text of its own. */
    boolean introducesStay() {
        return switch (waiting.notice().kind()) {
            case INVITED, RESERVED, DRAW_WON -> true;
            default -> false;
        };
    }

    /**
     * Returns the waiting news about the reservation as a later message has changed it. The result belongs to the same
     * action as that message, so they share an email.
     */
    Optional<QueuedMessage> carryOver(QueuedMessage change, String id) {
        PersonalNotice news = waiting.notice();
        if (!isCarriedBy(change.notice())
                || change.notice()
                        .reservation()
                        .filter(changed -> changed.status() == Reservation.Status.CONFIRMED
                                && changed.stayId().equals(told().stayId()))
                        .isEmpty()) {
            return Optional.empty();
        }
        PersonalNotice carried = change.notice()
                .withKind(news.kind())
                .withReason(news.reason())
                .withReplaced(news.replaces())
                .with(news.details());
        return Optional.of(new QueuedMessage(id, change.channel(), change.target(), carried, change.usefulUntil()));
    }

    /**
     * Returns the later message. If it cancels a reservation whose change is still waiting to be sent, it gets a
     * reference to that change, because the reader knows only the former seat and time.
     */
    QueuedMessage markCancellation(QueuedMessage later) {
        PersonalNotice notice = later.notice();
        return isChangeByOthers(waiting.notice())
                        && notice.kind().isCancellationByOthers()
                        && notice.reservation().orElseThrow().stayId().equals(told().stayId())
                ? later.withNotice(notice.withReplaced(Optional.of(told().id())))
                : later;
    }

    private static boolean isChangeByOthers(PersonalNotice notice) {
        return switch (notice.kind()) {
            case MOVED, CHANGED, MEETING_MOVED, MEETING_CHANGED -> true;
            default -> false;
        };
    }

    private boolean isCarriedBy(PersonalNotice later) {
        boolean isByOthers = isChangeByOthers(later);
        return switch (waiting.notice().kind()) {
            case INVITED -> (isByOthers || later.kind() == Kind.NEXT_STEP_CHANGED) && awaitsAnswer(later);
            case RESERVED, DRAW_WON -> isByOthers;
            case APPROVED, GUESTS_CONFIRMED, MEETING_CONFIRMED, GUEST_DECLINED ->
                isByOthers || later.kind() == Kind.OWN_RESERVED;
            default -> false;
        };
    }

    private Reservation told() {
        return waiting.notice().reservation().orElseThrow();
    }
}
