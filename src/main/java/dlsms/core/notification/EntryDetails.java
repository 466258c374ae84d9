package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NoticeDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.UserId;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the {@link NoticeDetails} for the notices of one log entry. */
final class EntryDetails {

    private final OutboxEntry entry;
    private final Set<UserId> acceptingUsers = new TreeSet<>();

    EntryDetails(OutboxEntry entry) {
        this.entry = entry;
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed
                    && (changed.cause() == Cause.OFFER_TAKEN || changed.cause() == Cause.WAIT_FULFILLED)
                    && changed.before().orElseThrow() instanceof WaitlistEntry before
                    && (before.offer().isPresent() || isReservedByItsUser(before))) {
                acceptingUsers.add(before.user());
            }
        }
    }

    /** The button of a withdrawn offer still works if its seat is free again. */
    private boolean isReservedByItsUser(WaitlistEntry fulfilled) {
        return entry.actor().user().equals(fulfilled.user())
                && entry.events().getFirst() instanceof LibraryEvent.Changed first
                && first.cause() == Cause.RESERVED;
    }

    PersonalNotice addDetails(PersonalNotice notice) {
        return switch (notice.kind()) {
            case RESERVED, MOVED, CHANGED, OWN_RESERVED, OWN_CHANGED, OWN_CHECKED_IN ->
                acceptingUsers.contains(notice.user()) ? notice.with(NoticeDetails.ACCEPTED_OFFER) : notice;
            case NO_SHOW, STAYED_AWAY -> notice.with(NoticeDetails.ofLoss(wasCounted(notice)));
            case OWN_CANCELLED -> wasCounted(notice) ? notice.with(NoticeDetails.ofLoss(true)) : notice;
            case GUEST_DECLINED ->
                decliningGuest(notice)
                        .map(NoticeDetails::ofGuest)
                        .map(notice::with)
                        .orElse(notice);
            default -> notice;
        };
    }

    /** A holder's notice has the number of its event, and the event that counts a no-show directly follows that one. */
    private boolean wasCounted(PersonalNotice loss) {
        int next = loss.id().number();
        return next < entry.events().size()
                && entry.events().get(next) instanceof LibraryEvent.Changed changed
                && changed.cause() == Cause.NO_SHOW_COUNTED;
    }

    private Optional<Guest> decliningGuest(PersonalNotice refusal) {
        var changed = (LibraryEvent.Changed) entry.events().get(refusal.id().number() - 1);
        var before = (Reservation) changed.before().orElseThrow();
        var after = (Reservation) changed.record();
        return before.party().guests().stream()
                .filter(guest -> !guest.hasDeclined()
                        && after.party()
                                .findEntry(guest)
                                .filter(Guest::hasDeclined)
                                .isPresent())
                .findFirst();
    }
}
