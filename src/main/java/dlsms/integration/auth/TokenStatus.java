package dlsms.integration.auth;

import dlsms.core.seat.Actor;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;

/** The result of checking a token. */
public sealed interface TokenStatus {

    /**
     * The token is signed with the cluster's secret and has not expired.
     *
     * @param studentId the user's student ID, or empty for an operator token that has no account
     * @param made the time of the sign-in, which a renewal doesn't change
     * @param byUniversity whether the user signed in through the university
     * @param renewed the time at which this token was issued, if its session stays signed in
     */
    record Valid(
            Actor actor,
            String studentId,
            Instant made,
            Instant expires,
            boolean byUniversity,
            Optional<Instant> renewed,
            Origin origin)
            implements TokenStatus {

        public Valid(Actor actor, String studentId, Instant made, Instant expires, boolean byUniversity) {
            this(actor, studentId, made, expires, byUniversity, Optional.empty(), Origin.at(made));
        }

        /** Returns whether the token belongs to a sign-in, rather than to a program or to a node's operator. */
        public boolean isSession() {
            return actor.user().value() != 0 && !OwnIds.isProgram(studentId);
        }

        Valid until(Instant end, Optional<Instant> renewal) {
            return new Valid(actor, studentId, made, end, byUniversity, renewal, origin);
        }

        public boolean isRenewable() {
            return staysSignedIn() || origin.endsWhenIdle();
        }

        public boolean staysSignedIn() {
            return renewed.isPresent();
        }
    }

    /**
     * How a token was issued. Tokens of release 0.4 and earlier contain only the sign-in time, in whole seconds.
     *
     * @param signIn the time of the sign-in to the microsecond, which identifies the session
     * @param signedOut the account's last sign-out on all devices before that. A later sign-out revokes the token
     * @param issuer the person who created the API key, or 0
     * @param byAdministrator whether the API key was created with less than full rights
     * @param endsWhenIdle whether the token lasts only {@link StrictMode#IDLE_MAX}, and is renewed with use
     */
    record Origin(
            Instant signIn, Optional<Instant> signedOut, UserId issuer, boolean byAdministrator, boolean endsWhenIdle) {

        static Origin at(Instant signIn) {
            return new Origin(signIn, Optional.empty(), new UserId(0), false, false);
        }
    }

    /** The token is authentic but has expired. */
    record Expired() implements TokenStatus {}

    /** The token is forged or incomplete, uses another algorithm, or was signed with a retired secret. */
    record Invalid() implements TokenStatus {}

    /** The token can't be checked yet, because the cluster has no secret and none is configured. */
    record NoSecret() implements TokenStatus {}
}
