package dlsms.integration.projection;

/** Thrown if the database can't hold the copy. The message tells the operator why. */
final class UnsuitableDatabaseException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    UnsuitableDatabaseException(String message) {
        super(message);
    }
}
