package dlsms.core.seat;

import dlsms.core.lot.Placement;
import dlsms.core.lot.Ticket;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Somebody's ticket in an allocation. Its rank is not stored, because it follows from the list and the number.
 *
 * @param user is {@link LoanRecord#NOBODY} once the name is too old
 * @param keptAfter has, for each time that the user settled on a place, the number of rounds before that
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
     * Says what the user was told last. Thousands are told in several log entries, so the status may be seconds behind
     * the allocation. The names stand on disk and in the API.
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
     * The place that a ticket has.
     *
     * @param answerBy is present while the offer is open
     * @param loan is 0 until the user accepts
     * @param kept is true if the user no longer moves to a better wish
     */
    public record Award(int place, Optional<Instant> answerBy, int loan, boolean kept) {

        public static final Award NONE = new Award(Placement.NONE, Optional.empty(), 0, false);
    }

    /** The ticket takes no further part. @param reason is public; only staff give one */
    public record Leaving(Why why, int afterRound, Instant time, String reason) {}

    /** The names stand on disk and in the API. */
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
        return Optional.of(user).filter(known -> !known.equals(NOBODY));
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

    /** Returns the application after the user has settled on its place. */
    public Application kept(int afterRound) {
        var settled = new Award(award.place(), award.answerBy(), award.loan(), true);
        List<Integer> rounds =
                Stream.concat(keptAfter.stream(), Stream.of(afterRound)).toList();
        return new Application(number, allocation, user, ticket, status, settled, rounds, leaving);
    }

    public Application withoutUser() {
        return new Application(number, allocation, NOBODY, ticket, status, award, keptAfter, leaving);
    }
}
