package dlsms.core.model;

import java.util.Optional;

/**
 * The facts of a notice that its reservation doesn't show. Only emails and push notifications use it.
 *
 * @param acceptsOffer true if the user got the reservation, or its new end, by accepting an offer
 * @param countsAsNoShow whether the loss of the reservation was counted against the user; empty if there is nothing to
 *     say about that
 * @param guest the guest who has declined, with the answer that they had given before
 * @param formerPeople how many people an awaited seat took before it changed; 0 in other notices
 * @param isReservedAgain true if the reservation is over, and the user has a newer one for that time. It is set
 *     when the message is sent, and is not stored
 */
public record NoticeDetails(
        boolean acceptsOffer,
        Optional<Boolean> countsAsNoShow,
        Optional<Guest> guest,
        int formerPeople,
        boolean isReservedAgain) {

    public static final NoticeDetails NONE = new NoticeDetails(false, Optional.empty(), Optional.empty(), 0, false);
    public static final NoticeDetails ACCEPTED_OFFER =
            new NoticeDetails(true, Optional.empty(), Optional.empty(), 0, false);

    public static NoticeDetails ofLoss(boolean countsAsNoShow) {
        return new NoticeDetails(false, Optional.of(countsAsNoShow), Optional.empty(), 0, false);
    }

    public static NoticeDetails ofGuest(Guest guest) {
        return new NoticeDetails(false, Optional.empty(), Optional.of(guest), 0, false);
    }

    public static NoticeDetails ofChangedSeat(Seat before) {
        return new NoticeDetails(
                false, Optional.empty(), Optional.empty(), before.details().people(), false);
    }

    public NoticeDetails asReservedAgain() {
        return new NoticeDetails(acceptsOffer, countsAsNoShow, guest, formerPeople, true);
    }
}
