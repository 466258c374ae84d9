package dlsms.feature.messages;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.User;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * A message with everything that its text needs, read from the state at the moment of sending.
 *
 * @param id stays the same when the message is sent again, so that receivers can drop the repetition
 * @param place absent if the notice is about no seat
 * @param links the first one becomes the button
 * @param loan is present if the notice is about a loan or an application
 */
public record Letter(
        String id,
        PersonalNotice notice,
        User reader,
        Optional<SeatLocation> place,
        Library library,
        List<Link> links,
        Optional<LoanFacts> loan) {

    /** The names that people know. Empty: there is none. */
    public record SeatLocation(String seat, String area, String floor, String branch) {}

    /** @param address of the pages, such as {@code https://seats.uni.example}; empty: not set */
    public record Library(String name, String address, ZoneId zone) {}

    /** @param label in the reader's language */
    public record Link(String label, URI address) {}
}
