package dlsms.service;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.UserRoles;
import dlsms.integration.auth.AttemptLimiter;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Limit;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRule.Callers;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Admits, authenticates and authorizes every gRPC and HTTP call before its method runs. Thread-safe. */
public final class CallGuard {

    /** The metadata key for credentials. Its value is {@code Bearer TOKEN}. */
    public static final String AUTHORIZATION = "authorization";

    private static final String BEARER = "bearer ";
    private static final Actor NOBODY = new Actor(new UserId(0), Role.STUDENT, "anonymous");
    private static final Actor ANYBODY = new Actor(new UserId(0), Role.STAFF, "unauthenticated");

    private final Gateway gateway;
    private final Tokens tokens;
    private final Sessions sessions;
    private final AttemptLimiter attempts;
    private final boolean allowUnauthenticated;

    public CallGuard(Gateway gateway, Tokens tokens, AttemptLimiter attempts, boolean allowUnauthenticated) {
        this.gateway = gateway;
        this.tokens = tokens;
        this.sessions = new Sessions(gateway, tokens);
        this.attempts = attempts;
        this.allowUnauthenticated = allowUnauthenticated;
    }

    public Sessions sessions() {
        return sessions;
    }

    /**
     * The authenticated caller and the options of an admitted call.
     *
     * @param actor the caller, with the rights that apply to the method
     * @param isRevoked returns whether the caller was signed out after the call was admitted
     */
    public record Admitted(Actor actor, CallTerms terms, BooleanSupplier isRevoked) {}

    /**
     * Returns a failure if the node is too busy for another call. Call this before any other check, so that refusing a
     * call stays cheap.
     *
     * @param reached the port limit that the call has already exceeded, if any
     */
    public Optional<Failure.Busy> busy(MethodRule method, Optional<Limit> reached) {
        if (reached.isPresent()) {
            return Optional.of(Failure.Busy.of(reached.get()));
        }
        return switch (method.effect()) {
            case READS -> gateway.refusesRead();
            case WRITES -> gateway.refusesWrite();
            case OPERATES, ANSWERS -> Optional.empty();
        };
    }

    /**
     * Authenticates the caller and checks that the caller may use the method.
     *
     * @param metadata returns the value of a metadata key, or empty if the caller didn't send the key
     * @param flaw an error that the protocol layer found in the call; reported only after successful authentication
     */
    public Result<Admitted> admit(
            MethodRule method,
            Function<String, Optional<String>> metadata,
            CallerAddress from,
            Optional<Failure> flaw) {
        Optional<String> authorization = metadata.apply(AUTHORIZATION);
        return actor(method, authorization, from)
                .flatMap(actor -> Inputs.check(flaw)
                        .flatMap(fine -> CallTerms.read(metadata))
                        .flatMap(terms -> Inputs.check(mayCall(method, actor))
                                .map(fine ->
                                        new Admitted(actor, terms, revocation(method, actor.user(), authorization)))));
    }

    private static Optional<Failure> mayCall(MethodRule method, Actor actor) {
        boolean may = method.callers() != Callers.PERMITTED || !actor.rights().isNone();
        return may ? Optional.empty() : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }

    /** Watches for a sign-out during a stream. Other calls end too soon for that to matter. */
    private BooleanSupplier revocation(MethodRule method, UserId user, Optional<String> authorization) {
        if (method.time() != MethodRule.Time.ENDLESS) {
            return () -> false;
        }
        UserRoles roles = gateway.machine().roles();
        Optional<Instant> before = roles.signedOut(user);
        TokenStatus token = authorization.map(this::verify).orElseGet(TokenStatus.Invalid::new);
        return () -> !roles.signedOut(user).equals(before)
                || (token instanceof TokenStatus.Valid valid && sessions.isEndedIndividually(valid))
                || gateway.machine().accounts().isRemoved(user);
    }

    private Result<Actor> actor(MethodRule method, Optional<String> authorization, CallerAddress from) {
        if (method.callers() == Callers.ANYBODY) {
            return Result.ok(NOBODY);
        }
        if (authorization.isEmpty()) {
            return allowUnauthenticated ? Result.ok(ANYBODY) : unauthenticated(Failure.Credentials.TOKEN_REQUIRED);
        }
        return switch (verify(authorization.get())) {
            case TokenStatus.Valid valid
            when sessions.hasEnded(valid) ->
                method.callers() == Callers.SIGNED_IN_BEFORE
                        ? Result.ok(new Actor(
                                valid.actor().user(),
                                Role.STUDENT,
                                valid.actor().name()))
                        : unauthenticated(Failure.Credentials.TOKEN_EXPIRED);
            case TokenStatus.Valid valid -> {
                attempts.uses(valid.studentId(), from);
                gateway.machine().accounts().use(valid.actor().user());
                Rights rights = currentRights(valid.actor());
                yield isScreen(valid, rights) && method.effect() == MethodRule.Effect.WRITES
                        ? Result.failed(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()))
                        : Result.ok(valid.actor().with(method.applicable(rights)));
            }
            case TokenStatus.Expired expired -> unauthenticated(Failure.Credentials.TOKEN_EXPIRED);
            case TokenStatus.Invalid invalid -> unauthenticated(Failure.Credentials.TOKEN_INVALID);
            case TokenStatus.NoSecret none -> Result.failed(Failure.NO_TOKEN_SECRET);
        };
    }

    private TokenStatus verify(String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? tokens.verify(authorization.substring(BEARER.length()).strip())
                : new TokenStatus.Invalid();
    }

    /**
     * Returns whether the token belongs to a display screen. Screens have read-only access, because anybody may set up
     * a screen even if registration is disabled.
     */
    private static boolean isScreen(TokenStatus.Valid valid, Rights rights) {
        return rights.isNone() && OwnIds.isScreen(valid.studentId());
    }

    // The role in the token may be outdated. It counts only for user id 0, which has no account, and for a user whom
    // this node doesn't know yet.
    private Rights currentRights(Actor actor) {
        return actor.user().value() == 0
                ? actor.rights()
                : gateway.machine().rightsOf(actor.user()).orElse(actor.rights());
    }

    private static <T> Result<T> unauthenticated(Failure.Credentials why) {
        return Result.failed(new Failure.Unauthenticated(why));
    }
}
