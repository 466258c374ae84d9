package dlsms.feature.account;

import dlsms.core.model.User;
import dlsms.core.model.value.TextRule;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emails a code to users who have forgotten their password. {@link SignInFlow#redeemCode} accepts it. Thread-safe.
 *
 * <p>The emails count towards {@code --mail-per-hour}, and a failed one isn't retried.
 */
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

    /** Returns the reason why password resets are unavailable, or empty if they are available. */
    Optional<Failure> checkAvailable() {
        PasswordSignInScope passwords = access.logIns().signInMethods().passwords();
        if (passwords == PasswordSignInScope.NOBODY || passwords == PasswordSignInScope.STAFF) {
            return Optional.of(new Failure.FeatureDisabled(Failure.Feature.PASSWORDS));
        }
        return sender.isEmpty() ? Optional.of(new Failure.FeatureDisabled(Failure.Feature.MAIL)) : Optional.empty();
    }

    /**
     * Emails a reset code if the account is eligible. To reveal nothing about the account, the result is the same
     * whether or not an email is sent, and is returned without waiting for the email.
     */
    void request(Call call, CallOrigin origin, String studentId) {
        Inputs.check(
                Inputs.required(studentId.contains("@") ? TextRule.EMAIL : TextRule.STUDENT_ID, studentId),
                checkAvailable());
        Inputs.check(checkRateLimit(studentId, origin)); // counts the request, so only after it is known to be valid
        send(access.accounts().findByIdOrEmail(call, studentId), origin);
    }

    private Optional<Failure> checkRateLimit(String studentId, CallOrigin origin) {
        return access.attempts()
                .requestReset(studentId, origin.address())
                .map(refused -> new Failure.Busy(refused.limit().apiName(), refused.retryMillis()));
    }

    private void send(Optional<User> user, CallOrigin origin) {
        Optional<User> recipient = user.filter(access.logIns()::mayResetByEmail);
        LOG.info(
                "event=password-reset-requested user={} eligible={} {}",
                user.map(User::number).orElse(0),
                recipient.isPresent(),
                origin);
        recipient.ifPresent(each ->
                sender.orElseThrow().accept(each, access.accounts().resetCodes().create(each, gateway.now())));
    }
}
