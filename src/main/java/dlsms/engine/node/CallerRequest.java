package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.raft.Input;
import java.util.Optional;

/** A caller's request, queued for the main loop's next turn. */
interface CallerRequest {

    /**
     * Called on the main loop's thread when a turn takes the request. Returns the input for Raft, if any.
     *
     * @param clock supplies the wall time of the turn
     */
    Optional<Input> toInput(Clock clock);

    /** Returns the requests for which this one may wait, in order to form a batch with them. */
    default Batch batch() {
        return Batch.NONE;
    }

    enum Batch {
        NONE,
        PROPOSALS,
        READS
    }
}
