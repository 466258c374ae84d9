package dlsms.service.methods;

/**
 * The properties that all calls of a method share, over gRPC and HTTP. They come from the method's option {@code rule}
 * in proto/, whose comments explain the constants.
 */
public record MethodRule(Effect effect, Callers callers, Time time) {

    /** The kind of a method, which decides when it is refused because too many requests wait. */
    public enum Effect {
        READS,
        WRITES,
        OPERATES,
        ANSWERS
    }

    /** The callers that are allowed. */
    public enum Callers {
        ANYBODY,
        SIGNED_IN,
        SIGNED_IN_BEFORE,
        BRANCH_STAFF,
        OPERATOR,
        STAFF
    }

    /** How long a call may take. */
    public enum Time {
        USUAL,
        HOUR,
        ENDLESS
    }
}
