package dlsms.integration.cache;

/** Thrown when a Redis command fails. Never propagates outside this package. */
final class RedisFailureException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RedisFailureException(String reason) {
        super(reason);
    }

    RedisFailureException(Throwable reason) {
        super(reason.toString(), reason);
    }

    boolean isWrongType() {
        return getCause() != null && RedisStore.isWrongType(getCause());
    }
}
