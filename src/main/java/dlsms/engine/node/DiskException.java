package dlsms.engine.node;

/**
 * Reading or writing the disk failed, because it is full, not permitted or broken. Each port that uses the disk
 * ({@link LogStore}, {@link Disk}, {@link StateMachine}) may throw this. It is unknown whether the data was written. At
 * start the process ends; later the loop opens everything again. Corrupt data is a different failure, which always ends
 * the process.
 */
public final class DiskException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param message one line: the attempted operation and the system's error */
    public DiskException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param message one line: the attempted operation and the obstacle */
    public DiskException(String message) {
        super(message);
    }
}
