package dlsms.core.rules.accounts;

import dlsms.core.model.Ownership;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.OneTimeCode;
import dlsms.core.model.value.TypedText;
import dlsms.core.rules.context.RuleContext;
import java.util.Optional;

/** Keeps somebody who has registered with another person's ID from getting that person's imported data. */
final class SelfRegistrationRules {

    private SelfRegistrationRules() {}

    /**
     * Returns the account to which an imported row may be applied. Whoever registered it keeps it only if they have
     * confirmed the imported email address. Otherwise it gets the code, like a new account.
     */
    static User verifyOwner(RuleContext context, User user, UserChange row, Optional<OneTimeCode> code) {
        if (!context.has(Behaviour.SELF_REGISTRATION_CHECK) || !user.isSelfRegistered()) {
            return user;
        }
        if (hasConfirmed(user, row.texts().getOrDefault(ProfileField.EMAIL, ""))) {
            return user.with(Ownership.VERIFIED);
        }
        // The email address goes too, because it can reset the password.
        UserChange removeEmail = UserChange.NONE.with(ProfileField.EMAIL, Optional.of(""));
        User secured = CredentialRules.withoutPassword(context, UserRules.applyChange(context, removeEmail, user));
        return secured.with(secured.details().with(code)).with(Ownership.VERIFIED);
    }

    /** An account from before level 7 doesn't record a confirmation, so its address counts as confirmed. */
    private static boolean hasConfirmed(User user, String email) {
        return user.security().ownership() != Ownership.CLAIMED
                && !email.isEmpty()
                && TypedText.areEquivalent(email, user.details().profile().get(ProfileField.EMAIL));
    }

    /** Records whether the person who registered the account has confirmed its current email address. */
    static User withEmailConfirmed(User user, boolean isConfirmed) {
        return user.security().ownership().isClaimed()
                ? user.with(isConfirmed ? Ownership.CLAIMED_WITH_EMAIL : Ownership.CLAIMED)
                : user;
    }
}
