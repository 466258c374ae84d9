package dlsms.integration.auth;

import dlsms.core.seat.Actor;
import java.time.Instant;

/** The result of checking a token. */
public sealed interface TokenStatus {

    /**
     * The token is signed with the cluster's secret and has not expired.
     *
     * @param studentId the user's student ID, or empty for an operator token that has no account
     * @param byUniversity whether the user signed in through the university
     */
    record Valid(Actor actor, String studentId, Instant made, Instant expires, boolean byUniversity)
            implements TokenStatus {}

    /** The token is authentic but has expired. */
    record Expired() implements TokenStatus {}

    /** The token is forged or incomplete, uses another algorithm, or was signed with a retired secret. */
    record Invalid() implements TokenStatus {}

    /** The token can't be checked yet, because the cluster has no secret and none is configured. */
    record NoSecret() implements TokenStatus {}
}
