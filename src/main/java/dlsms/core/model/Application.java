package dlsms.core.model;

import dlsms.core.lot.Placement;
import dlsms.core.lot.Ticket;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's application in an allocation. The rank is not stored, because it is derived from the ticket list and the
 * public number.
 *
 * @param user the applicant, or {@link LoanRecord#ANONYMOUS_USER} once the retention period for names has passed
 * @param keptAfter one element for each time that the user chose to keep the awarded place instead of waiting for a
 *     better one. The element is the number of rounds that had been completed at that time
 */
public record Application(
        int number,
        int allocation,
        UserId user,
        Ticket ticket,
        Status status,
        Award award,
        List<Integer> keptAfter,
        Optional<Leaving> leaving)
        implements LoanRecord {

    public Application {
        keptAfter = List.copyOf(keptAfter);
    }

    /**
     * The status last reported to the applicant. Notifying thousands of applicants takes several log entries, so the
     * status may lag the allocation by seconds. The constant names are stored on disk and appear in the API.
     */
    public enum Status {
        APPLIED,
        LISTED,
        WAITING,
        OFFERED,
        ACCEPTED,
        LEFT
    }

    /**
     * The place awarded to a ticket.
     *
     * @param answerBy the deadline of the offer, while it is open
     * @param loan the number of the loan, or 0 until the user accepts
     * @param kept true if the user keeps this place even if a preferred one becomes free
     */
    public record Award(int place, Optional<Instant> answerBy, int loan, boolean kept) {

        public static final Award NONE = new Award(Placement.NONE, Optional.empty(), 0, false);
    }

    /**
     * Records why and when a ticket left the allocation.
     *
     * @param reason a public explanation, given only by staff
     */
    public record Leaving(Why why, int afterRound, Instant time, String reason) {}

    /** The reason why a ticket left the allocation. The constant names are stored on disk and appear in the API. */
    public enum Why {
        DECLINED,
        LAPSED,
        GAVE_BACK,
        GAVE_BACK_AT_DESK,
        REMOVED,
        ERASED,
        CANCELLED
    }

    @Override
    public Optional<UserId> owner() {
        return Optional.of(user).filter(userId -> !userId.equals(ANONYMOUS_USER));
    }

    public boolean hasLeft() {
        return status == Status.LEFT;
    }

    public boolean hasPlace() {
        return award.place() != Placement.NONE;
    }

    public Application with(Ticket next) {
        return new Application(number, allocation, user, next, status, award, keptAfter, leaving);
    }

    public Application with(Status nextStatus, Award nextAward) {
        return new Application(number, allocation, user, ticket, nextStatus, nextAward, keptAfter, leaving);
    }

    public Application with(Leaving next) {
        return new Application(number, allocation, user, ticket, Status.LEFT, Award.NONE, keptAfter, Optional.of(next));
    }

    /** Returns a copy in which the user keeps the awarded place and no longer moves to a preferred one. */
    public Application withPlaceKept(int afterRound) {
        var keptAward = new Award(award.place(), award.answerBy(), award.loan(), true);
        List<Integer> rounds =
                Stream.concat(keptAfter.stream(), Stream.of(afterRound)).toList();
        return new Application(number, allocation, user, ticket, status, keptAward, rounds, leaving);
    }

    public Application withoutUser() {
        return new Application(number, allocation, ANONYMOUS_USER, ticket, status, award, keptAfter, leaving);
    }
}
