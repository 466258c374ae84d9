package dlsms.core.model;

import dlsms.core.model.value.Proof;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values of the rule {@link BookingRule#PRESENCE}, from weakest to strongest. A stronger proof of presence than the
 * required one is also accepted.
 */
public enum PresenceRequirement {
    NONE,
    NETWORK,
    CODE,
    DESK;

    /** Returns the proof that the rules require, or {@link #NONE} if they don't set one. */
    public static PresenceRequirement of(BookingRules rules) {
        return rules.textValue(BookingRule.PRESENCE)
                .flatMap(PresenceRequirement::of)
                .orElse(NONE);
    }

    static Optional<PresenceRequirement> of(String text) {
        return Stream.of(values()).filter(each -> each.field().equals(text)).findFirst();
    }

    /** Returns the name used in the API and in files. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean accepts(Proof proof) {
        return switch (proof) {
            case NETWORK -> this == NONE || this == NETWORK;
            case CODE -> this != DESK;
            case DESK, GATE -> true;
        };
    }
}
