package dlsms.service;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.AttemptLimiter;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Limit;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRule.Callers;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;

/** What every call passes before its method begins, whichever way it comes. Any thread. */
public final class CallGuard {

    /** Its text is {@code Bearer TOKEN}. */
    public static final String AUTHORIZATION = "authorization";

    private static final String BEARER = "bearer ";
    private static final Actor NOBODY = new Actor(new UserId(0), Role.STUDENT, "anonymous");
    private static final Actor ANYBODY = new Actor(new UserId(0), Role.STAFF, "unauthenticated");

    private final Gateway gateway;
    private final Tokens tokens;
    private final AttemptLimiter attempts;
    private final boolean allowUnauthenticated;

    public CallGuard(Gateway gateway, Tokens tokens, AttemptLimiter attempts, boolean allowUnauthenticated) {
        this.gateway = gateway;
        this.tokens = tokens;
        this.attempts = attempts;
        this.allowUnauthenticated = allowUnauthenticated;
    }

    /** The caller and the terms of the call. */
    public record Admitted(Actor actor, CallTerms terms) {}

    /**
     * Whether there is too much to do for one more call. To be asked first of all: who is refused then must cost as
     * little as possible.
     *
     * @param reached the limit of the port that it was refused for already
     */
    public Optional<Failure.Busy> busy(MethodRule method, Optional<Limit> reached) {
        if (reached.isPresent()) {
            return Optional.of(new Failure.Busy(reached.get().text()));
        }
        return switch (method.effect()) {
            case READS -> gateway.refusesRead();
            case WRITES -> gateway.refusesWrite();
            case OPERATES, ANSWERS -> Optional.empty();
        };
    }

    /**
     * Whether the caller may call the method at all.
     *
     * @param metadata gives a key's text; absent where the caller doesn't say it
     * @param flaw what the edge itself found wrong with the call: for callers that are known
     */
    public Result<Admitted> admit(
            MethodRule method,
            Function<String, Optional<String>> metadata,
            CallerAddress from,
            Optional<Failure> flaw) {
        return actor(method, metadata.apply(AUTHORIZATION), from)
                .flatMap(actor -> Inputs.check(flaw)
                        .flatMap(fine -> CallTerms.read(metadata))
                        .flatMap(
                                terms -> Inputs.check(mayCall(method, actor)).map(fine -> new Admitted(actor, terms))));
    }

    private static Optional<Failure> mayCall(MethodRule method, Actor actor) {
        boolean may = switch (method.callers()) {
            case ANYBODY, SIGNED_IN, SIGNED_IN_BEFORE -> true;
            case BRANCH_STAFF -> actor.role().worksInLibrary();
            case OPERATOR -> actor.operates();
            case STAFF -> actor.staff();
        };
        return may ? Optional.empty() : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }

    private Result<Actor> actor(MethodRule method, Optional<String> authorization, CallerAddress from) {
        if (method.callers() == Callers.ANYBODY) {
            return Result.ok(NOBODY);
        }
        if (authorization.isEmpty()) {
            return allowUnauthenticated ? Result.ok(ANYBODY) : unauthenticated(Failure.Credentials.TOKEN_REQUIRED);
        }
        String shown = authorization.get();
        if (!shown.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return unauthenticated(Failure.Credentials.TOKEN_INVALID);
        }
        return switch (tokens.verify(shown.substring(BEARER.length()).strip())) {
            case TokenStatus.Valid valid
            when isSignedOut(valid) || isClosedToUniversity(valid) ->
                method.callers() == Callers.SIGNED_IN_BEFORE
                        ? Result.ok(new Actor(
                                valid.actor().user(),
                                Role.STUDENT,
                                valid.actor().name()))
                        : unauthenticated(Failure.Credentials.TOKEN_EXPIRED);
            case TokenStatus.Valid valid -> {
                attempts.uses(valid.studentId(), from);
                gateway.machine().accounts().use(valid.actor().user());
                Actor actor = asOfNow(valid.actor());
                yield isScreen(valid, actor) && method.effect() == MethodRule.Effect.WRITES
                        ? Result.failed(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()))
                        : Result.ok(actor);
            }
            case TokenStatus.Expired expired -> unauthenticated(Failure.Credentials.TOKEN_EXPIRED);
            case TokenStatus.Invalid invalid -> unauthenticated(Failure.Credentials.TOKEN_INVALID);
            case TokenStatus.NoSecret none -> Result.failed(Failure.NO_TOKEN_SECRET);
        };
    }

    /** Tokens tell their time in full seconds: one of the same second may be newer. */
    private boolean isSignedOut(TokenStatus.Valid valid) {
        return gateway.machine()
                        .roles()
                        .signedOut(valid.actor().user())
                        .filter(moment -> valid.made().isBefore(moment.truncatedTo(ChronoUnit.SECONDS)))
                        .isPresent()
                || gateway.machine().accounts().isRemoved(valid.actor().user());
    }

    /** Anybody may set one up, also where others can't make accounts: so it only reads. */
    private static boolean isScreen(TokenStatus.Valid valid, Actor actor) {
        return actor.role() == Role.STUDENT && OwnIds.isScreen(valid.studentId());
    }

    /** The account has got rights of staff, or a password, since the university's word opened it. */
    private boolean isClosedToUniversity(TokenStatus.Valid valid) {
        return valid.byUniversity()
                && gateway.machine().roles().hasPassword(valid.actor().user());
    }

    // A token says what its user was when it was made. Who has number 0 is no user: there the token's word counts, and
    // so it does where this node is behind and doesn't know the user yet.
    private Actor asOfNow(Actor actor) {
        return Optional.of(actor.user())
                .filter(user -> user.value() != 0)
                .flatMap(gateway.machine()::roleOf)
                .map(role -> new Actor(actor.user(), role, actor.name()))
                .orElse(actor);
    }

    private static <T> Result<T> unauthenticated(Failure.Credentials why) {
        return Result.failed(new Failure.Unauthenticated(why));
    }
}
