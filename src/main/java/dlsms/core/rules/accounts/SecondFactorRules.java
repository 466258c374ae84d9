package dlsms.core.rules.accounts;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.SecondFactor;
import dlsms.core.model.User;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.Optional;
import java.util.function.Function;

/** Adds, checks and removes second factors. Used codes and failures are part of the state, so all nodes count them. */
public final class SecondFactorRules {

    private SecondFactorRules() {}

    public static Decision add(RuleContext context, CredentialCommand.AddSecondFactor command) {
        return withOwnAccount(context, command, user -> {
            if (user.passwordHash().isEmpty()) {
                return Decision.of(Refusal.NO_LOCAL_PASSWORD.rejected());
            }
            if (user.security().secondFactor().isPresent()) {
                return Decision.of(Refusal.SECOND_FACTOR_EXISTS.rejected());
            }
            var factor = SecondFactor.usedAt(command.seed(), command.step());
            return UserRules.updateUser(
                    context,
                    user.id(),
                    Cause.SECOND_FACTOR_ADDED,
                    before -> context.signOutEverywhere(withFactor(before, factor)));
        });
    }

    public static Decision checkCode(RuleContext context, CredentialCommand.UseSecondFactor command) {
        return withOwnAccount(
                context,
                command,
                user -> user.security()
                        .secondFactor()
                        .filter(factor -> factor.seed().equals(command.seed()))
                        .map(factor -> checkCode(context, user, factor, command.step()))
                        .orElseGet(() -> Decision.of(Refusal.SECOND_FACTOR_WRONG.rejected())));
    }

    private static Decision checkCode(RuleContext context, User user, SecondFactor factor, long timeStep) {
        if (context.now().isBefore(factor.lockedUntil())) {
            return Decision.of(Refusal.SECOND_FACTOR_LOCKED.rejected().retryableFrom(factor.lockedUntil()));
        }
        return timeStep > factor.lastStep()
                ? UserRules.updateUser(
                        context,
                        user.id(),
                        Cause.SECOND_FACTOR_USED,
                        before -> withFactor(before, SecondFactor.usedAt(factor.seed(), timeStep)))
                : Decision.of(
                        Refusal.SECOND_FACTOR_WRONG.rejected(),
                        LibraryEvent.Changed.updated(
                                Cause.SECOND_FACTOR_FAILED,
                                user,
                                withFactor(user, factor.withFailureAt(context.now()))));
    }

    /**
     * Removes a second factor. Administrators may not remove another user's factor: they can also set passwords, so
     * they could take over the account.
     */
    public static Decision remove(RuleContext context, UserId id) {
        if (!context.actor().user().equals(id)
                && (!context.actor().mayOperate() || CredentialRules.isByAdministrator(context))) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return context.state()
                .user(id)
                .filter(user -> user.security().secondFactor().isEmpty())
                .map(same -> Decision.of(new Outcome.Changed(same.withoutSecrets())))
                .orElseGet(() -> UserRules.updateUser(
                        context,
                        id,
                        Cause.SECOND_FACTOR_REMOVED,
                        user -> context.signOutEverywhere(
                                user.with(user.security().withSecondFactor(Optional.empty())))));
    }

    private static Decision withOwnAccount(
            RuleContext context, CredentialCommand command, Function<User, Decision> decide) {
        return context.state()
                .user(command.user())
                .filter(user -> user.id().equals(context.actor().user()))
                .map(decide)
                .orElseGet(() -> Decision.of(Refusal.NOT_ALLOWED.rejected()));
    }

    private static User withFactor(User user, SecondFactor factor) {
        return user.with(user.security().withSecondFactor(Optional.of(factor)));
    }
}
