package dlsms.feature.account;

import dlsms.core.model.User;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A means of signing in to an account. The API uses the constants' names. */
enum Credential {
    PASSWORD,
    SECOND_FACTOR,
    UNIVERSITY_LINK,
    SIGN_IN_CODE,
    KEYS;

    /** Returns the credentials that an account lost in a change. Both records must include their secrets. */
    static List<Credential> removedBetween(User before, User after, Instant now) {
        return Stream.of(values())
                .filter(each -> each.isHeldBy(before, now) && !each.isHeldBy(after, now))
                .toList();
    }

    private boolean isHeldBy(User user, Instant now) {
        return switch (this) {
            case PASSWORD -> !user.passwordHash().isEmpty();
            case SECOND_FACTOR -> user.security().secondFactor().isPresent();
            case UNIVERSITY_LINK -> !user.details().identities().isEmpty();
            case SIGN_IN_CODE ->
                user.details()
                        .signInCode()
                        .filter(code -> now.isBefore(code.expiresAt()))
                        .isPresent();
            case KEYS -> !user.security().validKeysAt(now).isEmpty();
        };
    }
}
