package dlsms.integration.projection;

/** Thrown if another node or a newer rebuild takes over the projection. The current transaction is rolled back. */
final class SupersededException extends RuntimeException {

    private static final long serialVersionUID = 1;

    SupersededException(String message) {
        super(message);
    }
}
