package dlsms.term.judge;

import dlsms.core.model.Outcome;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;

/** What really happens in the library, which the system doesn't see. */
public interface GroundTruth {

    /**
     * The message about an offer, as its user has read it.
     *
     * @param time when they read it
     * @param deadline the time by which its words ask them to accept
     */
    record ReadOffer(Instant time, Optional<Instant> deadline) {}

    /** Returns whether the user has done everything that they were told about this stay. */
    boolean hasComplied(UserId user, ReservationId stay);

    /** Returns whether the user knows only their messages and the answers to their own requests. */
    boolean knowsOnlyMessages(UserId user);

    boolean isAsleep(UserId user);

    /** Returns empty unless the user knows only their messages, and has read the one about the entry's offer. */
    Optional<ReadOffer> offerAsRead(WaitlistEntry entry);

    /** Returns whether the user is in the building of this branch. */
    boolean isInside(UserId user, String branch);

    /** Returns whether the user has been in any building since that time. */
    boolean hasVisitedSince(UserId user, Instant time);

    /** Returns whether somebody sits at a seat on the strength of this reservation. */
    boolean isInUse(ReservationId reservation);

    /** Returns whether a gate has yet to report a passage of the user. */
    boolean hasUnreportedPassage(UserId user);

    /** Returns whether the library means to exempt the user from its limits. */
    boolean isExempt(UserId user);

    /** Returns what the system would answer if the user sent this command now. */
    Outcome dryRun(UserId user, LibraryCommand command);
}
