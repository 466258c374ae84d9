package dlsms.feature.messages.text;

import dlsms.core.model.value.Slot;
import java.util.Optional;

/**
 * What the reader of a waitlist offer must know besides its deadline.
 *
 * @param keepsPosition whether the reader stays on the waitlist without answering
 * @param givenUp the reservation that accepting the offer replaces
 */
public record OfferTerms(boolean isHeld, boolean keepsPosition, Optional<OwnSeat> givenUp) {

    public record OwnSeat(String name, boolean isRoom, Slot slot) {}
}
