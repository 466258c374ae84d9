package dlsms.service;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.Times;
import dlsms.integration.auth.AccountProblem;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A protocol-independent error as callers see it. gRPC and HTTP only map its kind to their own status codes. Every
 * reason is listed in docs/api/api.md.
 *
 * @param reason the machine-readable error code
 * @param text a one-line, human-readable message. It and the detail "field" are shortened, as they may quote input
 * @param details machine-readable details, by name
 * @param retryMillis the delay before a retry, or 0 if unspecified
 */
public record Problem(Kind kind, String reason, String text, Map<String, String> details, long retryMillis) {

    /** An unexpected internal error. */
    public static final Problem INTERNAL = of(Kind.INTERNAL, "INTERNAL", "Internal error, see the node's log");

    /** A stream has reached its maximum age. */
    public static final Problem STREAM_TOO_OLD =
            of(Kind.UNAVAILABLE, "STREAM_TOO_OLD", "The stream has lasted long enough: begin another");

    /** A call has exceeded its time limit. */
    public static final Problem DEADLINE_EXCEEDED = of(Kind.UNAVAILABLE, "OUTCOME_UNKNOWN", "It took too long");

    public Problem {
        text = Excerpt.of(text);
        details = new LinkedHashMap<>(details);
        details.computeIfPresent("field", (_, name) -> Excerpt.of(name));
        details = Collections.unmodifiableMap(details);
    }

    /** The category of an error, which determines its gRPC and HTTP status codes. */
    public enum Kind {
        UNAUTHENTICATED,
        PERMISSION,
        INVALID,
        NOT_FOUND,
        EXISTS,
        PRECONDITION,
        /**
         * A failed precondition that doesn't depend on the request. The same request may succeed later or on another
         * node.
         */
        NOT_NOW,
        EXHAUSTED,
        UNAVAILABLE,
        INTERNAL
    }

    /** Converts a failure to the error that callers see. */
    public static Problem of(Failure failure) {
        return switch (failure) {
            case Failure.Rejected(Outcome.Rejected why) ->
                new Problem(toProblemKind(why.refusal().kind()), why.refusal().name(), why.text(), why.details(), 0);
            case Failure.Invalid invalid -> invalid(invalid);
            case Failure.Unauthenticated(Failure.CredentialsError why) -> unauthenticated(why);
            case Failure.UniversityAccount(AccountProblem accountProblem) ->
                of(Kind.UNAUTHENTICATED, "CREDENTIALS_WRONG", messageFor(accountProblem))
                        .withDetails(Map.of("account", accountProblem.name()));
            case Failure.LibraryAccount localAccount ->
                of(
                        Kind.PERMISSION,
                        "LIBRARY_ACCOUNT",
                        "The university's sign-in doesn't open this account: use its own password");
            case Failure.FeatureDisabled(Failure.Feature feature) ->
                of(Kind.PERMISSION, feature.name() + "_OFF", messageFor(feature));
            case Failure.Busy(String limit, long retryMillis) ->
                new Problem(
                        Kind.EXHAUSTED, "BUSY", "Busy: " + limit + " is reached", Map.of("limit", limit), retryMillis);
            case Failure.HeapFull full -> heapFull(full);
            case Failure.Unavailable(Failure.Reason reason, String why) ->
                of(Kind.UNAVAILABLE, reason.name(), messageFor(reason) + ": " + why);
            case Failure.NoMajority(Voters voters, boolean mayBeApplied) -> noMajority(voters, mayBeApplied);
            case Failure.ImportUnknown unknown ->
                of(Kind.NOT_FOUND, "NOT_FOUND", "This node knows no such import of yours");
            case Failure.NotNow(String why) -> of(Kind.NOT_NOW, "NOT_NOW", why);
            case Failure.UpgradeUnderWay(int level, int requiredLevel) ->
                of(Kind.PRECONDITION, "UPGRADE_UNDER_WAY", "Not possible before all nodes are upgraded")
                        .withDetails(
                                Map.of("level", Integer.toString(level), "needed", Integer.toString(requiredLevel)));
            case Failure.NotLeader(String leader) ->
                of(Kind.NOT_NOW, "NOT_LEADER", "This node does not lead").withDetails(Map.of("leader", leader));
        };
    }

    /**
     * Returns the details with times in ISO 8601, as the current API uses them. The first release's API has its own
     * time format.
     */
    public Map<String, String> isoDetails() {
        SortedMap<String, String> convertedDetails = new TreeMap<>(details);
        convertedDetails.replaceAll((name, value) -> name.endsWith("_time")
                ? Times.parse(value).map(Instant::toString).orElse(value)
                : value);
        return convertedDetails;
    }

    /**
     * Returns the error for a request that can't be parsed as the method's message.
     *
     * @param why protobuf's error message, which contains no data from the request
     */
    public static Problem malformedRequest(String method, String why) {
        return of(Kind.INVALID, "BAD_MESSAGE", "The request of " + method + " can't be read: " + why)
                .withDetails(Map.of("method", method));
    }

    private static Problem of(Kind kind, String reason, String text) {
        return new Problem(kind, reason, text, Map.of(), 0);
    }

    private Problem withDetails(Map<String, String> newDetails) {
        return new Problem(kind, reason, text, newDetails, retryMillis);
    }

    private static Kind toProblemKind(Refusal.Kind kind) {
        return switch (kind) {
            case EXISTS -> Kind.EXISTS;
            case NOT_FOUND -> Kind.NOT_FOUND;
            case PRECONDITION -> Kind.PRECONDITION;
            case INVALID -> Kind.INVALID;
            case PERMISSION -> Kind.PERMISSION;
            case EXHAUSTED -> Kind.EXHAUSTED;
        };
    }

    private static Problem heapFull(Failure.HeapFull full) {
        String setting = full.usage().recommendedSetting();
        String text = "Node " + full.node() + " has too little memory for this: restart it with DLSMS_HEAP=" + setting
                + " or more";
        return of(Kind.EXHAUSTED, "BUSY", text)
                .withDetails(Map.of("limit", "DLSMS_HEAP", "node", full.node(), "setting", setting));
    }

    private static Problem invalid(Failure.Invalid invalid) {
        var details = new TreeMap<String, String>();
        details.put("field", invalid.field());
        invalid.limit().ifPresent(limit -> details.put("limit", Long.toString(limit)));
        return of(Kind.INVALID, invalid.flaw().name(), invalid.text()).withDetails(details);
    }

    private static Problem unauthenticated(Failure.CredentialsError why) {
        return switch (why) {
            case WRONG -> of(Kind.UNAUTHENTICATED, "CREDENTIALS_WRONG", "Invalid credentials");
            case TOKEN_REQUIRED -> of(Kind.UNAUTHENTICATED, "TOKEN_REQUIRED", "Authentication token required");
            case TOKEN_EXPIRED -> of(Kind.UNAUTHENTICATED, "TOKEN_EXPIRED", "Token expired");
            case TOKEN_INVALID -> of(Kind.UNAUTHENTICATED, "TOKEN_INVALID", "Invalid token");
            case ID_TOKEN_INVALID ->
                of(Kind.UNAUTHENTICATED, "ID_TOKEN_INVALID", "The university's account service did not confirm it");
        };
    }

    private static Problem noMajority(Voters voters, boolean mayBeApplied) {
        Problem problem = mayBeApplied
                ? of(
                        Kind.UNAVAILABLE,
                        "OUTCOME_UNKNOWN",
                        messageFor(Failure.Reason.OUTCOME_UNKNOWN) + ": " + voters.sentence())
                : of(Kind.UNAVAILABLE, "NO_MAJORITY", "Not done: " + voters.sentence());
        return problem.withDetails(Map.of(
                "answering", Integer.toString(voters.answering()),
                "needed", Integer.toString(voters.needed()),
                "voters", Integer.toString(voters.all())));
    }

    private static String messageFor(Failure.Feature feature) {
        return switch (feature) {
            case PASSWORDS -> "Sign in with the university's account";
            case REGISTRATION -> "Accounts are made by the library only";
            case MAIL -> "The library sends no mails";
            case NOTIFICATIONS -> "The library sends no notifications";
        };
    }

    private static String messageFor(AccountProblem accountProblem) {
        return switch (accountProblem) {
            case LOCKED -> "Invalid credentials: the university account is locked";
            case CLOSED -> "Invalid credentials: the university account is closed or expired";
            case PASSWORD_EXPIRED -> "Invalid credentials: the university account needs a new password";
        };
    }

    private static String messageFor(Failure.Reason reason) {
        return switch (reason) {
            case NO_LEADER -> "Not done, no leader took it";
            case OUTCOME_UNKNOWN -> "It may have been done or not";
            case NOT_CONFIRMED -> "No leader confirmed the read";
            case NOT_READY -> "The cluster is not ready yet";
        };
    }
}
