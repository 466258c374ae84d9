package dlsms.engine.raft;

/**
 * This node's log and its leader's log have different histories at the same position. One of them is corrupt, so the
 * node must stop.
 */
public final class LogDivergedException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    /** @param message names the position and what each log has there */
    public LogDivergedException(String message) {
        super(message);
    }
}
