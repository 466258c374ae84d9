package dlsms.feature.messages.text;

import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.feature.reservations.CalendarIds;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message with all the data that its text needs, read from the state at the time of sending.
 *
 * @param id stays the same when the message is resent, so that receivers can deduplicate it
 * @param location empty if the notice is about neither a seat nor a request for one
 * @param links the message's links; the first is shown as a button
 * @param loan present if the notice is about a loan or an application
 * @param roomAnswer the host's answer to the library's question about room reservations; empty except in emails to
 *     approvers
 * @param furtherDates the other dates of the series that this message is about
 * @param nextStep what the recipient must do to keep the notice's reservation
 * @param possibleActions the notice's actions that would work now. Without a site address they have no links
 * @param offer present if the notice is about an open waitlist offer
 * @param furtherParts the rest of what one action has done to the recipient, for the same email
 */
public record MessageContent(
        String id,
        PersonalNotice notice,
        User recipient,
        Optional<SeatLocation> location,
        Library library,
        List<Link> links,
        Optional<LoanMessageData> loan,
        String roomAnswer,
        List<MessageContent> furtherDates,
        NextStep nextStep,
        List<ActionLink.Action> possibleActions,
        Optional<OfferTerms> offer,
        PartyNames names,
        List<MessageContent> furtherParts) {

    /** Creates a message with one part. */
    public MessageContent(
            String id,
            PersonalNotice notice,
            User recipient,
            Optional<SeatLocation> location,
            Library library,
            List<Link> links,
            Optional<LoanMessageData> loan,
            String roomAnswer,
            List<MessageContent> furtherDates,
            NextStep nextStep,
            List<ActionLink.Action> possibleActions,
            Optional<OfferTerms> offer,
            PartyNames names) {
        this(
                id,
                notice,
                recipient,
                location,
                library,
                links,
                loan,
                roomAnswer,
                furtherDates,
                nextStep,
                possibleActions,
                offer,
                names,
                List.of());
    }

    public MessageContent(
            String id,
            PersonalNotice notice,
            User recipient,
            Optional<SeatLocation> location,
            Library library,
            List<Link> links,
            Optional<LoanMessageData> loan) {
        this(
                id,
                notice,
                recipient,
                location,
                library,
                links,
                loan,
                "",
                List.of(),
                NextStep.NOTHING,
                List.of(),
                Optional.empty(),
                PartyNames.NONE);
    }

    public MessageContent withFurtherParts(List<MessageContent> parts) {
        return new MessageContent(
                id,
                notice,
                recipient,
                location,
                library,
                links,
                loan,
                roomAnswer,
                furtherDates,
                nextStep,
                possibleActions,
                offer,
                names,
                parts);
    }

    /** Returns this part and the further ones. Each has its own text and links. */
    public List<MessageContent> parts() {
        return Stream.concat(Stream.of(this), furtherParts.stream()).toList();
    }

    /** Returns this date and the further ones. */
    public List<MessageContent> dates() {
        return Stream.concat(Stream.of(this), furtherDates.stream()).toList();
    }

    /** The display names of a seat and its location, and the seat's note. What is missing is an empty string. */
    public record SeatLocation(String seat, String area, String floor, String branch, boolean isRoom, String note) {

        public SeatLocation(String seat, String area, String floor, String branch, boolean isRoom) {
            this(seat, area, floor, branch, isRoom, "");
        }

        public SeatLocation(String seat, String area, String floor, String branch) {
            this(seat, area, floor, branch, false);
        }
    }

    /** @param siteUrl the base URL of the web pages, such as {@code https://seats.uni.example}; empty if not set */
    public record Library(
            String name, String siteUrl, ZoneId zone, CalendarIds calendarIds, Translations translations) {}

    /** @param label the link's text, in the reader's language */
    public record Link(String label, URI url) {}
}
