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
 */
public record OfferTerms(boolean isHeld, boolean keepsPosition, Instant end, Optional<OwnSeat> givenUp) {

    public record OwnSeat(String name, boolean isRoom, Slot slot) {}
}
