package dlsms.engine.port;

/**
 * Thrown when a node would have to decide commands of a release that it no longer supports. Nothing is damaged or
 * changed. The message says what the operator must do.
 */
public final class DataTooOldException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public DataTooOldException(String message) {
        super(message);
    }
}
