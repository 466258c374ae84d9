package dlsms.core.rules.penalties;

import dlsms.core.model.GuestRemoval;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Passage;
import dlsms.core.rules.context.KnownPresence;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.Optional;

/** Finds out whether a host left a room while a guest stayed behind. Such a host is not at fault. */
public final class HostDepartures {

    private HostDepartures() {}

    /** Returns whether the guests were the last to use a room that is now empty. */
    static boolean wasLeftToGuests(RuleContext context, Reservation room) {
        return room.party().guestLeftLast()
                || room.isReportedEmpty() && hostLeftBeforeGuests(context, room)
                || excusesHost(context, room);
    }

    /**
     * Returns whether the host has left while a guest stayed. A guest has stayed if they are still present, or passed a
     * gate no earlier than the host's exit.
     */
    public static boolean hostLeftBeforeGuests(RuleContext context, Reservation room) {
        if (!KnownPresence.isTracked(room) || !KnownPresence.hasLeft(context, room, room.user())) {
            return false;
        }
        Instant exitTime =
                KnownPresence.lastPassage(context, room.user()).orElseThrow().time();
        return room.party().confirmedGuests().stream()
                .anyMatch(guest -> KnownPresence.hasProofOfPresence(context, room, guest)
                        || KnownPresence.lastPassage(context, guest)
                                .filter(latest -> !latest.time().isBefore(exitTime))
                                .isPresent());
    }

    /** Returns whether the passages reported so far show that a removed guest was still present when the host left. */
    public static boolean excusesHost(RuleContext context, Reservation room) {
        return room.party()
                .guestRemoval()
                .filter(removal -> withLatestHostPassage(context, room, removal).waivesHostPenalty())
                .isPresent();
    }

    public static GuestRemoval withLatestHostPassage(RuleContext context, Reservation room, GuestRemoval removal) {
        return KnownPresence.lastPassage(context, room.user())
                .map(latestPassage -> withHostExit(context, room, removal, latestPassage))
                .orElse(removal);
    }

    /**
     * Returns {@code removal} updated with the host's exit time, if the passage shows that the host left before the
     * guest was removed.
     */
    public static GuestRemoval withHostExit(
            RuleContext context, Reservation room, GuestRemoval removal, Passage passage) {
        boolean hasHostLeft = KnownPresence.isInSameBranch(context, room, passage)
                ? !passage.entered()
                : removal.hostLeft().isEmpty();
        return hasHostLeft
                        && KnownPresence.isDuringStay(room, passage)
                        && passage.time().isBefore(removal.time())
                ? removal.withHostLeft(Optional.of(passage.time()))
                : removal;
    }
}
