package dlsms.integration.auth;

import dlsms.core.model.Actor;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;

/** The result of checking a token. */
public sealed interface TokenStatus {

    /**
     * The token is signed with the cluster's secret and has not expired.
     *
     * @param studentId the user's student ID, or empty for an operator token that has no account
     * @param signedInAt the time of the sign-in, which a renewal doesn't change
     * @param byUniversity whether the user signed in through the university
     * @param renewedAt the time at which this token was issued, if the user chose to stay signed in
     */
    record Valid(
            Actor actor,
            String studentId,
            Instant signedInAt,
            Instant expiresAt,
            boolean byUniversity,
            Optional<Instant> renewedAt,
            Origin origin)
            implements TokenStatus {

        public Valid(Actor actor, String studentId, Instant signedInAt, Instant expiresAt, boolean byUniversity) {
            this(actor, studentId, signedInAt, expiresAt, byUniversity, Optional.empty(), Origin.at(signedInAt));
        }

        /** Returns whether the token belongs to a sign-in, rather than to a program or to a node's operator. */
        public boolean isSession() {
            return actor.user().value() != 0 && !MachineAccountIds.isProgram(studentId);
        }

        Valid withExpiry(Instant end, Optional<Instant> renewal) {
            return new Valid(actor, studentId, signedInAt, end, byUniversity, renewal, origin);
        }

        public boolean isRenewable() {
            return staysSignedIn() || origin.endsWhenIdle();
        }

        public boolean staysSignedIn() {
            return renewedAt.isPresent();
        }
    }

    /**
     * How a token was issued. The oldest format of tokens contains only the sign-in time, in whole seconds.
     *
     * @param signInTime the time of the sign-in to the microsecond, which identifies the session
     * @param lastSignOut when the user last signed out on all devices before this sign-in. Doing so again revokes the
     *     token
     * @param issuer the person who created the API key; 0 if no person did, or if this is not an API key
     * @param isIssuedByAdministrator whether this is an API key that was created by an administrator rather than by
     *     full staff
     * @param endsWhenIdle whether the token lasts only {@link StrictMode#IDLE_TIMEOUT}, and is renewed with use
     * @param assurance what the sign-in has proved; the highest if the token doesn't say
     */
    record Origin(
            Instant signInTime,
            Optional<Instant> lastSignOut,
            UserId issuer,
            boolean isIssuedByAdministrator,
            boolean endsWhenIdle,
            Assurance assurance) {

        static Origin at(Instant signIn) {
            return new Origin(signIn, Optional.empty(), new UserId(0), false, false, Assurance.SECOND_FACTOR);
        }
    }

    /** The token is authentic but has expired. */
    record Expired() implements TokenStatus {}

    /** The token is forged or incomplete, uses another algorithm, or was signed with a retired secret. */
    record Invalid() implements TokenStatus {}

    /** The token can't be checked yet, because the cluster has no secret and none is configured. */
    record NoSecret() implements TokenStatus {}
}
