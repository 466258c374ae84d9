package dlsms.core.model;

import dlsms.core.model.value.Slot;

/** What a user gets by accepting an offer from the waitlist. */
public sealed interface OfferResult {

    /** A reservation in addition to those that the user has. */
    record NewReservation(Slot period) implements OfferResult {}

    /**
     * The user's limits allow no further reservation, so an existing one moves to the offered seat.
     *
     * @param period its period at that seat, which can differ from the requested one
     * @param isUpcoming true if it hasn't started, so that its start can change too
     */
    record Move(Reservation reservation, Slot period, boolean isUpcoming) implements OfferResult {}

    /** The user can't take the seat. */
    record Unusable() implements OfferResult {}
}
