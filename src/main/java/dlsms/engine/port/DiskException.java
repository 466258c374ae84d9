package dlsms.engine.port;

/**
 * Thrown when reading or writing fails because the disk is full or broken, or access is denied. Each interface that
 * uses the disk ({@link LogStore}, {@link Disk}, {@link StateMachine}) may throw it. It is unknown whether the data was
 * written. At startup the process exits; later the main loop reopens the storage. Corrupt data is a different failure,
 * which always ends the process.
 */
public final class DiskException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param message one line: the attempted operation and the system's error */
    public DiskException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param message one line: the attempted operation and why it failed */
    public DiskException(String message) {
        super(message);
    }
}
