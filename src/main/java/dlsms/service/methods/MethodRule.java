package dlsms.service.methods;

/**
 * The properties of an API method that apply to all its calls, over both gRPC and HTTP. They come from the method's
 * {@code rule} option in proto/, where the constants are documented.
 */
public record MethodRule(Effect effect, Callers callers, Time time) {

    /** The effect of a method, which determines when its calls are refused because of overload. */
    public enum Effect {
        READS,
        WRITES,
        OPERATES,
        ANSWERS
    }

    /** The callers that may use a method. */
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
