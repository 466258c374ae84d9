package dlsms.feature.account;

import dlsms.core.seat.IssuedKey;
import dlsms.core.seat.User;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.Tokens;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Creates API keys for programs. Each program has an account, so it has rights, appears by name in the audit log and
 * can be signed out, just like a person. Thread-safe.
 */
public final class ApiKeys {

    private static final int DAYS_DEFAULT = 365;
    private static final int DAYS_MAX = 1_000;

    private final Accounts accounts;
    private final Tokens tokens;

    public ApiKeys(Access access) {

        this.accounts = access.accounts();
        this.tokens = access.tokens();
    }

    /** A newly created API key. Its token cannot be retrieved later. */
    public record ApiKey(User user, String token, Instant until) {

        @Override
        public String toString() {
            return "ApiKey(" + user.studentId() + ")";
        }
    }

    /**
     * Creates a key. The role and the assignment replace those of an existing program, also for its earlier keys.
     *
     * @param issuer the person who creates the key, directly or with another key
     * @param assignment empty to leave it unchanged, which scripts that renew a key rely on
     * @param days the key's lifetime in days; 0 for one year
     */
    public CompletableFuture<Result<ApiKey>> create(
            Call call, UserId issuer, String name, Role role, Optional<Assignment> assignment, int days) {
        UserChange change = UserChange.described(Optional.of(name), Optional.of(role), Optional.empty());
        return accounts.validated(call, assignment.orElse(Assignment.NONE))
                .thenCompose(result ->
                        result.then(valid -> put(call, name, change.assigned(assignment.map(any -> valid)), days)))
                .thenCompose(result -> recorded(call, result, IssuedKey.API, issuer, days))
                .thenApply(result -> result.flatMap(user -> signed(call, user, issuer, days)));
    }

    /** The key of a retried call ends with the record that the first attempt made. */
    private Result<ApiKey> signed(Call call, User program, UserId issuer, int days) {
        Duration lifetime = program.security().keys().reversed().stream()
                .findFirst()
                .map(record -> Duration.between(tokens.now(), record.until()))
                .filter(left -> left.compareTo(lifetime(days)) < 0)
                .orElse(lifetime(days));
        boolean byAdministrator = accounts.has(Behaviour.CREDENTIAL_ORIGINS)
                && !call.actor().rights().has(Permission.FULL);
        return tokens.issueKey(program, lifetime, issuer, byAdministrator)
                .map(key -> Result.ok(new ApiKey(program, key.text(), key.until())))
                .orElseGet(() -> Result.failed(Failure.NO_TOKEN_SECRET));
    }

    /** @param days the lifetime in days; 0 for one year */
    public static Duration lifetime(int days) {
        return Duration.ofDays(days == 0 ? DAYS_DEFAULT : days);
    }

    /** Finds or creates the account of a device that gets a key for the given number of days. Its rights stay. */
    public CompletableFuture<Result<User>> account(Call call, UserId issuer, String name, String kind, int days) {
        return put(call, name, UserChange.described(Optional.of(name), Optional.empty(), Optional.empty()), days)
                .thenCompose(result -> recorded(call, result, kind, issuer, days));
    }

    private CompletableFuture<Result<User>> recorded(
            Call call, Result<User> program, String kind, UserId issuer, int days) {
        return program.then(user -> accounts.recordKey(
                call, user, kind, issuer, (int) lifetime(days).toDays()));
    }

    private CompletableFuture<Result<User>> put(Call call, String name, UserChange change, int days) {
        return Inputs.check(
                        Inputs.required(TextRule.NAME, name),
                        Inputs.required(TextRule.STUDENT_ID, OwnIds.PROGRAM + name),
                        days < 0 || days > DAYS_MAX
                                ? Optional.of(Failure.Invalid.of(
                                        Failure.Flaw.BAD_VALUE, "days", "days must be 1 to " + DAYS_MAX))
                                : Optional.empty())
                .then(valid -> accounts.put(call, OwnIds.PROGRAM + name, change));
    }
}
