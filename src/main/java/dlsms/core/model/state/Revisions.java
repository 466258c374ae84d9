package dlsms.core.model.state;

import dlsms.core.model.BookingRules;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The revisions of settings, which a change can name as its precondition. A revision is derived from {@link StateHash},
 * so it isn't stored, and is the same on all nodes and in later releases.
 *
 * <p>All rules share one revision, and so do all opening hours, because a scope that is new has no record yet.
 */
public final class Revisions {

    private Revisions() {}

    public static String ofRules(Collection<BookingRules> all) {
        return format(StateHash.of(all, StateHash::add));
    }

    public static String ofHours(Collection<OpeningHours> all) {
        return format(StateHash.of(all, StateHash::add));
    }

    public static String ofTexts(LibraryState state, String language) {
        List<CustomTexts> texts = state.customTexts().stream()
                .filter(each -> each.language().equals(language))
                .toList();
        return format(StateHash.of(texts, StateHash::add));
    }

    public static String ofPlace(PlaceDetails details) {
        return ofPlace(Optional.of(details));
    }

    /** Empty details aren't stored, so they have the same revision as missing ones. */
    public static String ofPlace(Optional<PlaceDetails> details) {
        List<PlaceDetails> stored =
                details.filter(each -> !each.isEmpty()).stream().toList();
        return format(StateHash.of(stored, StateHash::add));
    }

    private static String format(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }
}
