package dlsms.http;

/** Thrown when a request can't be parsed. */
public final class BadInputException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;
    private final String field;

    /** @param field the name of the invalid field, or empty for a request-level error */
    public BadInputException(String field, String text) {
        this("BAD_REQUEST", field, text);
    }

    private BadInputException(String reason, String field, String text) {
        super(text, null, false, false);
        this.reason = reason;
        this.field = field;
    }

    /** Creates the exception for an invalid time, with the same error reason that gRPC callers get. */
    static BadInputException invalidTime(String field, String text) {
        return new BadInputException("BAD_TIME", field, text);
    }

    String reason() {
        return reason;
    }

    String field() {
        return field;
    }
}
