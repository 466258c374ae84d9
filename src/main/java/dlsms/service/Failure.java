package dlsms.service;

import dlsms.core.model.Outcome;
import dlsms.core.model.value.Level;
import dlsms.engine.port.HeapUsage;
import dlsms.integration.auth.AccountProblem;
import dlsms.net.gate.Limit;
import java.util.Optional;
import java.util.OptionalLong;

/** The reason why a use case failed. {@link Problem} converts it to the error that callers see. */
public sealed interface Failure {

    /** The rules refused the command, and nothing was changed. */
    record Rejected(Outcome.Rejected why) implements Failure {}

    /**
     * The request is invalid regardless of the state.
     *
     * @param limit the maximum length, for a string field
     */
    record Invalid(InvalidReason flaw, String field, String text, OptionalLong limit) implements Failure {

        public static Invalid of(InvalidReason reason, String field, String text) {
            return new Invalid(reason, field, text, OptionalLong.empty());
        }
    }

    /** The kind of error in an invalid field. */
    enum InvalidReason {
        /** A string that is missing, too long or too short, or that contains control characters. */
        BAD_TEXT,
        BAD_TIME,
        BAD_VALUE
    }

    /** The caller could not be authenticated. */
    record Unauthenticated(CredentialsError why) implements Failure {}

    /** The reason why the caller's credentials aren't accepted. */
    enum CredentialsError {
        WRONG,
        TOKEN_REQUIRED,
        TOKEN_EXPIRED,
        TOKEN_INVALID,
        /** An ID token that was not issued by the university's account service. */
        ID_TOKEN_INVALID
    }

    /** The university recognizes the person but doesn't allow them to sign in. */
    record UniversityAccount(AccountProblem fault) implements Failure {}

    /**
     * The account can't be used with a university sign-in, because it has its own password or is not a personal
     * account.
     */
    record LibraryAccount() implements Failure {}

    /** The library has disabled the requested feature. */
    record FeatureDisabled(Feature way) implements Failure {}

    /** A feature that a library can disable. */
    enum Feature {
        PASSWORDS,
        REGISTRATION,
        /** Emails from the library. */
        MAIL,
        /** Push notifications in browsers. */
        NOTIFICATIONS
    }

    /**
     * A limit has been reached; a later retry may succeed.
     *
     * @param retryMillis the delay before a retry, or 0 if retrying would not help
     */
    record Busy(String limit, long retryMillis) implements Failure {

        /** The default retry delay, used when the duration of the overload is unknown. */
        private static final long DEFAULT_RETRY_MILLIS = 200;

        /** The retry delay for uploads, which are slow and costly to repeat. */
        public static final long UPLOAD_RETRY_MILLIS = 10_000;

        public static Busy of(Limit limit) {
            return new Busy(limit.text(), limit == Limit.UPLOAD_BYTES ? UPLOAD_RETRY_MILLIS : DEFAULT_RETRY_MILLIS);
        }

        public Busy(String limit) {
            this(limit, DEFAULT_RETRY_MILLIS);
        }
    }

    /**
     * A member has too little memory for the request.
     *
     * @param usage how full its heap would be
     */
    record HeapFull(String node, HeapUsage usage) implements Failure {}

    /** Too many passwords are waiting to be checked. */
    Failure PASSWORD_QUEUE_FULL = new Busy("passwordsWaitingMax");

    /** This node has no token secret yet, so it can't issue or verify tokens. */
    Failure NO_TOKEN_SECRET = new Unavailable(
            Reason.NOT_READY,
            "this node has no library yet, so it knows nobody's token: ask a node that is a member of the cluster");

    /** The cluster did not answer before the deadline. */
    record Unavailable(Reason reason, String why) implements Failure {}

    /**
     * The cluster has no majority, so the call failed without waiting for its deadline.
     *
     * @param maybeDone true if the request may have taken effect or may still do so; false if it definitely did not
     */
    record NoMajority(Voters voters, boolean maybeDone) implements Failure {}

    /** The reason why a request got no answer, which determines whether it may have taken effect. */
    enum Reason {
        /** No leader accepted the request, so it definitely did not take effect. */
        NO_LEADER,
        /** The request may have taken effect or may still do so. Retry with the same request id. */
        OUTCOME_UNKNOWN,
        /** No leader confirmed the read. */
        NOT_CONFIRMED,
        /** The cluster has not been founded yet. */
        NOT_READY
    }

    /**
     * The operation is not possible in the cluster's current state, and nothing was changed.
     *
     * @param why the explanation for the operator
     */
    record NotNow(String why) implements Failure {}

    /** The caller has no such import on this node. */
    record ImportUnknown() implements Failure {}

    /** The request needs a higher level than the cluster has reached, and nothing was changed. */
    record UpgradeUnderWay(int level, int needed) implements Failure {

        /** Returns the failure if the cluster's level doesn't support the required one. */
        static Optional<Failure> check(Level current, Level required) {
            return current.supports(required)
                    ? Optional.empty()
                    : Optional.of(new UpgradeUnderWay(current.number(), required.number()));
        }
    }

    /**
     * The operation must run on the leader, and this node is not the leader.
     *
     * @param leader the leader's id, or empty if it is unknown
     */
    record NotLeader(String leader) implements Failure {}
}
