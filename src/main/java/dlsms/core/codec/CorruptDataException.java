package dlsms.core.codec;

/** Data on disk can't be read or is inconsistent. The node must stop, because damaged data is never skipped. */
public final class CorruptDataException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param message one line that names the data and the problem */
    public CorruptDataException(String message) {
        super(message);
    }

    /** @param message one line that names the data and the problem */
    public CorruptDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
