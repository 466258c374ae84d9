package dlsms.feature.account;

import dlsms.core.seat.User;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.TextRule;
import dlsms.integration.auth.PasswordUse;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emails a code to users who have forgotten their password. {@link LogIns#redeem} accepts it. Thread-safe. */
public final class PasswordResets {

    private static final Logger LOG = LoggerFactory.getLogger(PasswordResets.class);

    private final Gateway gateway;
    private final Access access;
    private final Optional<BiConsumer<User, String>> sender;

    /** @param sender emails a code in the background; empty if the library sends no emails */
    public PasswordResets(Gateway gateway, Access access, Optional<BiConsumer<User, String>> sender) {
        this.gateway = gateway;
        this.access = access;
        this.sender = sender;
    }

    /** Returns why resets are unavailable, if they are. They need level 3, because older nodes reject the codes. */
    Optional<Failure> unavailable() {
        PasswordUse passwords = access.logIns().signInMethods().passwords();
        if (passwords == PasswordUse.NOBODY || passwords == PasswordUse.STAFF) {
            return Optional.of(new Failure.SwitchedOff(Failure.Feature.PASSWORDS));
        }
        return sender.isEmpty()
                ? Optional.of(new Failure.SwitchedOff(Failure.Feature.MAIL))
                : gateway.tooNew(Behaviour.PASSWORD_RESETS);
    }

    /** Sends a code if the account can have one. The result doesn't depend on the account or wait for the email. */
    CompletableFuture<Result<Inputs.Success>> request(Call call, CallOrigin from, String studentId) {
        return Inputs.check(
                        Inputs.required(studentId.contains("@") ? TextRule.EMAIL : TextRule.STUDENT_ID, studentId),
                        unavailable())
                .flatMap(valid -> Inputs.check(rateLimited(studentId, from)))
                .then(allowed -> access.accounts().byIdOrEmail(call, studentId))
                .thenApply(result -> result.map(user -> {
                    send(user, from);
                    return new Inputs.Success();
                }));
    }

    private Optional<Failure> rateLimited(String studentId, CallOrigin from) {
        return access.attempts()
                .requestReset(studentId, from.address())
                .map(refused -> new Failure.Busy(refused.limit().text(), refused.retryMillis()));
    }

    private void send(Optional<User> user, CallOrigin from) {
        Optional<User> recipient = user.filter(access.logIns()::mayResetByEmail);
        LOG.info(
                "event=password-reset-requested user={} eligible={} {}",
                user.map(User::number).orElse(0),
                recipient.isPresent(),
                from);
        recipient.ifPresent(each ->
                sender.orElseThrow().accept(each, access.accounts().resetCodes().code(each, gateway.now())));
    }
}
