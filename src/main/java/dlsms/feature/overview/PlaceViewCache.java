package dlsms.feature.overview;

import dlsms.core.model.PublicNotice;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;

/** Caches the views of places until a seat, a setting or the date changes. Confined to the main loop's thread. */
final class PlaceViewCache {

    /** The maximum number of cached combinations of area and user group. */
    static final int CACHED_VIEWS_MAX = 256;

    // Weak, so that the old state can be garbage-collected after a snapshot is installed.
    private final WeakReference<LibraryState> sourceState;
    private final long version;
    private final PlaceCatalogue catalogue;
    private final List<PublicNotice> notices;
    private final LinkedHashMap<Scope, PlaceView> views = new LinkedHashMap<>();
    private final LinkedHashMap<RangeKey, DayRange> ranges = new LinkedHashMap<>();

    private record RangeKey(Scope scope, LocalDate first, LocalDate last, LocalDate today) {}

    PlaceViewCache(LibraryState state) {
        sourceState = new WeakReference<>(state);
        version = state.catalogueVersion();
        catalogue = new PlaceCatalogue(state);
        notices = PublicNotice.shownAt(Instant.MIN, catalogue.details().values());
    }

    boolean isCurrent(LibraryState state) {
        return sourceState.refersTo(state) && version == state.catalogueVersion();
    }

    PlaceCatalogue catalogue() {
        return catalogue;
    }

    List<PublicNotice> noticesAt(Instant now) {
        return notices.stream().filter(each -> each.isShownAt(now)).toList();
    }

    /** @param scope the area and the user group */
    PlaceView getOrCreate(LibraryState state, Scope scope, Instant now) {
        PlaceView view = views.get(scope);
        if (view == null || !view.isCurrent(state, now)) {
            view = PlaceView.of(state, catalogue, scope, now);
        }
        return remember(views, scope, view);
    }

    /** @param scope the area and the user group */
    DayRange days(LibraryState state, Scope scope, LocalDate first, LocalDate last, Instant now) {
        var key = new RangeKey(
                scope, first, last, state.calendars().at(scope.of("")).day(now));
        DayRange known = ranges.get(key);
        return remember(ranges, key, known == null ? DayRange.of(state, scope, first, last, now) : known);
    }

    private static <K, V> V remember(LinkedHashMap<K, V> cache, K key, V value) {
        cache.putLast(key, value);
        if (cache.size() > CACHED_VIEWS_MAX) {
            cache.pollFirstEntry();
        }
        return value;
    }
}
