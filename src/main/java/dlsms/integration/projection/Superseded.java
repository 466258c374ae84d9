package dlsms.integration.projection;

/** Thrown if another node or a newer rebuild takes over the projection. The current transaction is rolled back. */
final class Superseded extends RuntimeException {

    private static final long serialVersionUID = 1;

    Superseded(String message) {
        super(message);
    }
}
