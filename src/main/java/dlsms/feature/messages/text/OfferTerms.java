package dlsms.feature.messages.text;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * What the reader of a waitlist offer must know besides its deadline.
 *
 * @param keepsPosition whether the reader stays on the waitlist without answering
 * @param end the end of the offered time
 * @param givenUp the reservation that accepting the offer replaces
 * @param needsGuests whether guests must confirm the reservation
 */
public record OfferTerms(
        boolean isHeld,
        boolean keepsPosition,
        Instant end,
        Optional<OwnSeat> givenUp,
        boolean needsApproval,
        boolean needsGuests) {

    public record OwnSeat(MessageContent.SeatLocation location, Slot slot) {}
}
