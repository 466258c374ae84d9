package dlsms.integration.auth;

import dlsms.core.seat.Actor;
import java.time.Instant;

/** The result of checking a token. */
public sealed interface TokenStatus {

    /**
     * The token is signed with the cluster's secret and not expired.
     *
     * @param studentId empty for an operator, who has no account
     * @param byUniversity whether the user was confirmed by the university
     */
    record Valid(Actor actor, String studentId, Instant made, Instant expires, boolean byUniversity)
            implements TokenStatus {}

    /** The token was valid once. */
    record Expired() implements TokenStatus {}

    /** The token is forged or incomplete, or has another algorithm or a secret that is no longer used. */
    record Invalid() implements TokenStatus {}

    /** The token can't be checked yet, because the cluster has no secret and none is configured. */
    record NoSecret() implements TokenStatus {}
}
