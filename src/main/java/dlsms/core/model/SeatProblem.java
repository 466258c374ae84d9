package dlsms.core.model;

import java.time.Instant;

/** A user's report that the reserved seat can't be used. */
public record SeatProblem(Kind kind, Instant time) {

    /** The kind of problem. The constant names are stored on disk and appear in the API. */
    public enum Kind {
        /** Somebody else is in the seat. */
        OCCUPIED,
        BROKEN
    }
}
