package dlsms.integration.cache;

/** Thrown when a Redis command fails. Never propagates outside this package. */
final class RedisTroubleException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RedisTroubleException(String why) {
        super(why);
    }

    RedisTroubleException(Throwable why) {
        super(why.toString(), why);
    }

    boolean isWrongType() {
        return getCause() != null && RedisStore.isWrongType(getCause());
    }
}
