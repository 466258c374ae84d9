package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SecondFactor;
import dlsms.core.seat.User;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.value.UserId;
import java.util.Optional;
import java.util.function.Function;

/** Adds, checks and removes second factors. Used codes and failures are part of the state, so all nodes count them. */
final class SecondFactorRules {

    private SecondFactorRules() {}

    static Decision add(RuleContext context, CredentialCommand.AddSecondFactor command) {
        return ofOwnAccount(context, command, user -> {
            if (user.passwordHash().isEmpty()) {
                return Decision.of(Refusal.NO_LOCAL_PASSWORD.rejected());
            }
            if (user.security().secondFactor().isPresent()) {
                return Decision.of(Refusal.SECOND_FACTOR_EXISTS.rejected());
            }
            var factor = SecondFactor.usedAt(command.seed(), command.step());
            return UserRules.changed(
                    context, user.id(), Cause.SECOND_FACTOR_ADDED, before -> context.signedOut(with(before, factor)));
        });
    }

    static Decision use(RuleContext context, CredentialCommand.UseSecondFactor command) {
        return ofOwnAccount(
                context,
                command,
                user -> user.security()
                        .secondFactor()
                        .filter(factor -> factor.seed().equals(command.seed()))
                        .map(factor -> use(context, user, factor, command.step()))
                        .orElseGet(() -> Decision.of(Refusal.SECOND_FACTOR_WRONG.rejected())));
    }

    private static Decision use(RuleContext context, User user, SecondFactor factor, long step) {
        if (context.now().isBefore(factor.lockedUntil())) {
            return Decision.of(Refusal.SECOND_FACTOR_LOCKED.rejected().from(factor.lockedUntil()));
        }
        return step > factor.lastStep()
                ? UserRules.changed(
                        context,
                        user.id(),
                        Cause.SECOND_FACTOR_USED,
                        before -> with(before, SecondFactor.usedAt(factor.seed(), step)))
                : Decision.of(
                        Refusal.SECOND_FACTOR_WRONG.rejected(),
                        SeatEvent.Changed.updated(
                                Cause.SECOND_FACTOR_FAILED, user, with(user, factor.failedAt(context.now()))));
    }

    /** Removes a second factor. Administrators can set passwords, so they must not be able to remove it as well. */
    static Decision remove(RuleContext context, UserId id) {
        if (!context.actor().user().equals(id)
                && (!context.actor().operates() || CredentialRules.isByAdministrator(context))) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return context.state()
                .user(id)
                .filter(user -> user.security().secondFactor().isEmpty())
                .map(same -> Decision.of(new Outcome.Changed(same.withoutHash())))
                .orElseGet(() -> UserRules.changed(
                        context,
                        id,
                        Cause.SECOND_FACTOR_REMOVED,
                        user -> context.signedOut(user.with(user.security().withSecondFactor(Optional.empty())))));
    }

    private static Decision ofOwnAccount(
            RuleContext context, CredentialCommand command, Function<User, Decision> decide) {
        return context.state()
                .user(command.user())
                .filter(user -> user.id().equals(context.actor().user()))
                .map(decide)
                .orElseGet(() -> Decision.of(Refusal.NOT_ALLOWED.rejected()));
    }

    private static User with(User user, SecondFactor factor) {
        return user.with(user.security().withSecondFactor(Optional.of(factor)));
    }
}
