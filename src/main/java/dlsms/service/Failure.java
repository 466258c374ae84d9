package dlsms.service;

import dlsms.core.seat.Outcome;
import dlsms.integration.auth.AccountFault;
import java.util.OptionalLong;

/** Why a use case did not do what was asked. {@link Problem} says what callers are told of it. */
public sealed interface Failure {

    /** The rules say no; nothing has changed. */
    record Rejected(Outcome.Rejected why) implements Failure {}

    /** The request is invalid in any state. @param limit of the field's length, if it is a text */
    record Invalid(Flaw flaw, String field, String text, OptionalLong limit) implements Failure {

        public static Invalid of(Flaw flaw, String field, String text) {
            return new Invalid(flaw, field, text, OptionalLong.empty());
        }
    }

    /** The kind of a field's flaw. */
    enum Flaw {
        /** Empty where it may not be, too long, too short, or with control characters. */
        BAD_TEXT,
        BAD_TIME,
        BAD_VALUE
    }

    /** Nobody knows who asks. */
    record Unauthenticated(Credentials why) implements Failure {}

    /** The reason why the caller's credentials aren't accepted. */
    enum Credentials {
        WRONG,
        TOKEN_REQUIRED,
        TOKEN_EXPIRED,
        TOKEN_INVALID,
        /** An ID token that doesn't come from the university's account service. */
        ID_TOKEN_INVALID
    }

    /** The university knows the person, but doesn't let them sign in. */
    record UniversityAccount(AccountFault fault) implements Failure {}

    /** The university's word doesn't open this account: it has a password of its own, or belongs to nobody. */
    record LibraryAccount() implements Failure {}

    /** This library has it switched off. */
    record SwitchedOff(Way way) implements Failure {}

    /** A function that a library can leave switched off. */
    enum Way {
        PASSWORDS,
        REGISTRATION,
        /** Mails from the library. */
        MAIL,
        /** Notifications in browsers. */
        NOTIFICATIONS
    }

    /**
     * A limit is reached for now; trying again later may help.
     *
     * @param retryMillis after which the caller may come again; 0: that would not help
     */
    record Busy(String limit, long retryMillis) implements Failure {

        /** Where nothing says how long it lasts. */
        private static final long RETRY_MILLIS_USUAL = 200;

        public Busy(String limit) {
            this(limit, RETRY_MILLIS_USUAL);
        }
    }

    /** Too many passwords wait to be looked at. */
    Failure PASSWORDS_WAIT = new Busy("passwordsWaitingMax");

    /** Nobody can make or check a token yet. */
    Failure NO_TOKEN_SECRET = new Unavailable(
            Reason.NOT_READY,
            "this node has no library yet, so it knows nobody's token: ask a node that is a member of the cluster");

    /** The cluster did not answer before the deadline. */
    record Unavailable(Reason reason, String why) implements Failure {}

    /**
     * Too few nodes answer, so nothing can be decided, and it was not waited for until the deadline.
     *
     * @param maybeDone it may have been done, or may be done later; else it surely was not
     */
    record NoMajority(Voters voters, boolean maybeDone) implements Failure {}

    /** How much is known about a request that got no answer. */
    enum Reason {
        /** It surely was not done. */
        NO_LEADER,
        /** It may have been done, or may be done later: ask again with the same request id. */
        OUTCOME_UNKNOWN,
        /** A read that no leader confirmed. */
        NOT_CONFIRMED,
        /** The cluster has not founded itself yet. */
        NOT_READY
    }

    /** It can't be done as things stand, and nothing has changed. @param why for the operator who asked */
    record NotNow(String why) implements Failure {}

    /** It needs a higher level than the cluster has yet; nothing has changed. */
    record UpgradeUnderWay(int level, int needed) implements Failure {}

    /** Only the leader can do it. @param leader empty: none is known */
    record NotLeader(String leader) implements Failure {}
}
