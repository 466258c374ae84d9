package dlsms.engine.node;

import dlsms.engine.raft.Input;
import java.util.Optional;

/** A caller's request that waits for the next turn. */
interface CallerRequest {

    /**
     * Called by the loop's thread when the turn takes the request. Returns the input for Raft, if there is one.
     *
     * @param clock gives the wall time of the turn
     */
    Optional<Input> taken(Clock clock);

    /** Whether the request may wait for others, because they are cheaper together. */
    default boolean gathers() {
        return false;
    }
}
