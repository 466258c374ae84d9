package dlsms.feature.overview;

import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.LinkedHashMap;

/** Caches the views of places until a seat, a setting or the date changes. Confined to the main loop's thread. */
final class PlaceViewCache {

    /** The maximum number of cached combinations of area and user group. */
    static final int CACHED_VIEWS_MAX = 256;

    // Weak, so that the old state can be garbage-collected after a snapshot is installed.
    private final WeakReference<LibraryState> sourceState;
    private final long version;
    private final PlaceCatalogue catalogue;
    private final LinkedHashMap<Scope, PlaceView> views = new LinkedHashMap<>();

    PlaceViewCache(LibraryState state) {
        sourceState = new WeakReference<>(state);
        version = state.catalogueVersion();
        catalogue = new PlaceCatalogue(state);
    }

    boolean isCurrent(LibraryState state) {
        return sourceState.refersTo(state) && version == state.catalogueVersion();
    }

    PlaceCatalogue catalogue() {
        return catalogue;
    }

    /** @param scope the area and the user group */
    PlaceView getOrCreate(LibraryState state, Scope scope, Instant now) {
        PlaceView view = views.get(scope);
        if (view == null || !view.isCurrent(state, now)) {
            view = PlaceView.of(state, catalogue, scope, now);
        }
        views.putLast(scope, view);
        if (views.size() > CACHED_VIEWS_MAX) {
            views.pollFirstEntry();
        }
        return view;
    }
}
