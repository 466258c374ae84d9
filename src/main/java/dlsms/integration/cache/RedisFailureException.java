package dlsms.integration.cache;

/** Thrown when a Redis command fails. Never propagates outside this package. */
final class RedisFailureException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RedisFailureException(String why) {
        super(why);
    }

    RedisFailureException(Throwable why) {
        super(why.toString(), why);
    }

    boolean isWrongType() {
        return getCause() != null && RedisStore.isWrongType(getCause());
    }
}
