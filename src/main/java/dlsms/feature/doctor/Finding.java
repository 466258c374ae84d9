package dlsms.feature.doctor;

/**
 * The result of one check.
 *
 * @param text what was found and what to do. It doesn't name the node, so that equal findings can be merged
 */
public record Finding(CheckTopic topic, Severity severity, String text) {

    /** The severities, the worst first. */
    public enum Severity {
        /** Something has failed, or will fail soon unless somebody acts. */
        PROBLEM,
        /** Something is risky, but may be intended. */
        WARNING,
        OK,
        /** The feature is not configured. */
        OFF
    }
}
