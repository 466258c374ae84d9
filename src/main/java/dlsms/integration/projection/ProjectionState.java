package dlsms.integration.projection;

/** The state of a node's projector. */
public enum ProjectionState {
    /** This node is not the leader, so it doesn't write to PostgreSQL. */
    STANDBY,
    /** PostgreSQL is ahead of what this node has applied. */
    WAITING,
    /** The projector is writing committed events. */
    PROJECTING,
    /** The projector is rewriting all rows. */
    REBUILDING,
    /** PostgreSQL is unreachable or rejects writes. The projector keeps retrying. */
    AWAY,
    /** The database holds another cluster's rows, or its encoding is not UTF8. This state raises an alarm. */
    REFUSED,
    /** The database found overlapping reservations for a seat. This raises an alarm, and only a rebuild clears it. */
    STOPPED;

    /** Returns whether an operator must intervene. */
    public boolean isAlarm() {
        return this == REFUSED || this == STOPPED;
    }
}
