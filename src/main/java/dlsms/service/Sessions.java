package dlsms.service;

import dlsms.core.seat.User;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/**
 * Checks, renews and revokes the sessions of valid tokens. Only revoking needs the main loop and a log entry.
 * Thread-safe.
 */
public final class Sessions {

    private final Gateway gateway;
    private final Tokens tokens;
    private final LongAdder renewals = new LongAdder();

    Sessions(Gateway gateway, Tokens tokens) {
        this.gateway = gateway;
        this.tokens = tokens;
    }

    /**
     * Returns the number of days for which people can stay signed in. It is 0 below level 3, because nodes of earlier
     * releases would accept the long tokens without checking the limit or the account's permissions.
     */
    public int stayDays() {
        return gateway.has(Behaviour.STAY_SIGNED_IN) ? (int) tokens.stayMax().toDays() : 0;
    }

    /** Returns whether all nodes have the route that completes a sign-out behind a proxy. */
    public boolean hasProxySignOutRoute() {
        return gateway.has(Behaviour.PROXY_SIGN_OUT_ROUTE);
    }

    /** Revokes the session that began at {@code signIn}. Below level 3, signs the user out everywhere instead. */
    public CompletableFuture<Result<User>> end(Call call, UserId user, Instant signIn) {
        SeatCommand command = gateway.has(Behaviour.INDIVIDUAL_REVOCATION)
                ? new PrivacyCommand.EndSession(user, signIn)
                : new SeatCommand.SignOut(user);
        return gateway.change(call, command, User.class);
    }

    /** Exchanges the token of a new session for one that stays signed in. Returns empty if the user may not stay. */
    public Optional<String> stay(User user, String token) {
        boolean may = stayDays() > 0 && !user.isPrivileged() && !OwnIds.isScreen(user.studentId());
        return may && tokens.verify(token) instanceof TokenStatus.Valid valid ? tokens.renew(valid) : Optional.empty();
    }

    /** Returns the next token if the session stays signed in and the given token is at least a day old. */
    public Optional<String> renewIfDue(String token) {
        return tokens.verify(token) instanceof TokenStatus.Valid valid
                        && valid.renewed().filter(tokens::isLifetimeOver).isPresent()
                ? renew(valid)
                : Optional.empty();
    }

    /** Returns the next token, or empty if the session has ended or doesn't stay signed in. */
    public Optional<String> renew(TokenStatus.Valid valid) {
        if (!valid.staysSignedIn() || hasEnded(valid)) {
            return Optional.empty();
        }
        renewals.increment();
        return tokens.renew(valid);
    }

    public long renewals() {
        return renewals.sum();
    }

    public boolean hasEnded(TokenStatus.Valid valid) {
        return isSignedOut(valid) || isEndedIndividually(valid) || isClosedToUniversity(valid) || needsNewSignIn(valid);
    }

    boolean isEndedIndividually(TokenStatus.Valid valid) {
        return !valid.staysSignedIn()
                && gateway.machine().roles().endedSessions(valid.actor().user()).contains(valid.made());
    }

    /**
     * Returns whether the token was revoked by a sign-out or by the removal of the account. Token times have a
     * precision of one second, so a token from the same second as the sign-out stays valid.
     */
    private boolean isSignedOut(TokenStatus.Valid valid) {
        return gateway.machine()
                        .roles()
                        .signedOut(valid.actor().user())
                        .filter(moment -> valid.made().isBefore(moment.truncatedTo(ChronoUnit.SECONDS)))
                        .isPresent()
                || gateway.machine().accounts().isRemoved(valid.actor().user());
    }

    /**
     * Returns whether the token came from a university sign-in and the account has since been given staff rights or a
     * password, which invalidates the token.
     */
    private boolean isClosedToUniversity(TokenStatus.Valid valid) {
        return valid.byUniversity()
                && gateway.machine().roles().hasPassword(valid.actor().user());
    }

    /**
     * Returns whether the account needs a sign-in within the last day. That applies to accounts with permissions, and
     * to those that staff have ended, because any use would keep the account of somebody who has left.
     */
    private boolean needsNewSignIn(TokenStatus.Valid valid) {
        if (!valid.staysSignedIn() || !tokens.isLifetimeOver(valid.made())) {
            return false;
        }
        UserId user = valid.actor().user();
        return gateway.machine().accounts().isEndedByStaff(user)
                || gateway.machine()
                        .rightsOf(user)
                        .filter(rights -> !rights.isNone())
                        .isPresent();
    }
}
