package dlsms.sim;

/** The conditions that must hold after every event of a run, under all faults. */
enum Invariant {
    /** There is at most one leader per term (§5.2). */
    ELECTION_SAFETY,
    /** A node votes for at most one candidate per term, across all restarts with the same disk (§5.2). */
    ONE_VOTE,
    /** Term, commit index, applied index and state time never decrease; the durable term not even after a crash. */
    NEVER_BACK,
    /** A leader only appends to its log (§5.3). */
    LEADER_APPEND_ONLY,
    /** Logs that have an entry with the same index and term are identical up to that entry (§5.3). */
    LOG_MATCHING,
    /** A log has no gaps, a valid rolling hash, and terms that never decrease or exceed the node's term. */
    LOG_SHAPE,
    /** After each turn, a node's memory matches its disk. */
    MEMORY_IS_DISK,
    /** A leader's log holds everything that was committed before (§5.4). */
    LEADER_COMPLETENESS,
    /** All nodes commit and apply the same entry at each index (§5.4.3), once and in order. */
    STATE_MACHINE_SAFETY,
    /** A leader's commit index moves only to an entry of its own term (§5.4.2). */
    COMMIT_BY_OWN_TERM,
    /** A committed entry is on the disks of a majority, and stays there. */
    COMMITTED_ON_MAJORITY,
    /** A node never truncates its log at or below its commit index. */
    COMMITTED_NOT_CUT,
    /** A node sends a vote or an acknowledgement only after the state that it confirms is durable. */
    PROMISE_AFTER_WRITE,
    /** The leader's match index for a follower covers only entries that are durable on that follower. */
    MATCH_IS_DURABLE,
    APPLIED_IS_COMMITTED,
    /** A leader changes members one at a time, and only when it has committed an entry of its own term (T§4.1). */
    ONE_CHANGE_AT_A_TIME,
    /** A leader never replaces its log with a snapshot. */
    LEADER_NEVER_INSTALLS,
    /** A linearizable read reflects every write and read that completed before it began. */
    READ_IS_FRESH,
    /** A write is ordered in the log after every write and read that completed before it began. */
    WRITE_IN_ORDER,
    /** A request id is applied once; a repetition gets the first answer. */
    REQUEST_ONCE,
    /** A running node answers each request by its deadline or shortly after. */
    ANSWERED_IN_TIME,
    /** A refused request is never applied. */
    REFUSED_MEANS_NEVER,
    /** Equal applied indexes mean equal states. */
    EQUAL_STATES,
    /** A command's timestamp agrees with the clocks of a majority, even if the leader's clock is wrong. */
    STAMP_IS_AGREED,
    /** A reservation expires on time: never early, and no command keeps it alive long after its deadline. */
    RELEASED_IN_TIME,
    /** A request is refused as too early or too late exactly when it is. */
    REFUSED_IN_TIME,
    /** No seat is held twice at one moment. */
    SEAT_HELD_ONCE,
    /** A seat that is held for a waitlisted user is never given to another user. */
    HELD_FOR_ONE,
    /** No user is on the waitlist while a matching seat is free and not offered to anyone. */
    NOBODY_WAITS_IN_VAIN,
    /** Nobody has more reservations than the rules allow. */
    QUOTA_KEPT,
    /** No student has a reservation for a time at which the library is closed. */
    CLOSED_MEANS_EMPTY,
    /** If a code is required, checking in or answering an empty-seat report needs a code or a gate passage. */
    CHECK_IN_IS_PROVEN,
    /**
     * The stored gate passage of a card is the newest one reported; repeated or older reports are ignored as outdated.
     */
    PASSAGE_NEVER_BACK,
    /** Users can't check in while their room waits for guests or for approval. */
    PENDING_IS_NOT_USED,
    /** A reservation that waits for guests or for approval never counts as a no-show. */
    PENDING_IS_NO_NO_SHOW,
    /** No guest is confirmed in the rooms of two hosts for the same time. */
    GUEST_IN_ONE_ROOM,
    /** After the cluster has converged, every node has every acknowledged reservation. */
    ACKNOWLEDGED_KEPT,
    /** Once a majority has recovered, it soon elects one leader, commits entries and has identical logs. */
    CONVERGENCE
}
