package dlsms.feature.seats;

import dlsms.core.model.state.PlaceNames;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.integration.cache.CacheKey;
import dlsms.integration.cache.CachedAnswer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A cacheable multi-seat query. It also defines which changes invalidate its cached answer. */
sealed interface SeatQuery {

    /** The maximum length of a branch or area name in a cached query. No real name is longer. */
    int TEXT_CHARS_MAX = 200;

    /**
     * @param window the period to check; empty for now
     * @param includesTimes whether the answer includes each seat's {@link SeatTimes}
     */
    record Find(Seats.Filter filter, Optional<Slot> window, boolean includesTimes, Seats.Range range)
            implements SeatQuery {

        Find(Seats.Filter filter, Optional<Slot> window, boolean includesTimes) {
            this(filter, window, includesTimes, Seats.Range.ALL);
        }
    }

    record Branches() implements SeatQuery {}

    /**
     * Returns the query with ids for its place names. Queries from the original system's API are returned
     * unchanged, because that API requires the exact spelling.
     */
    default SeatQuery withStoredNames(PlaceNames names) {
        return this instanceof Find find && find.includesTimes()
                ? new Find(find.filter().withStoredNames(names), find.window(), true, find.range())
                : this;
    }

    /** Returns the cache scope, which determines the changes that invalidate the answer. */
    default String scope() {
        return switch (this) {
            case Find find ->
                find.filter().branch().isEmpty()
                        ? CacheKey.ALL_SCOPE
                        : CacheKey.branchScope(find.filter().branch());
            case Branches all -> CacheKey.CATALOGUE_SCOPE;
        };
    }

    /** Returns the index of the last log entry that invalidated the answer. Must be called on the main loop. */
    default long version(LibraryMachine machine) {
        return switch (this) {
            case Find find ->
                find.filter().branch().isEmpty()
                        ? machine.version()
                        : machine.version(find.filter().branch());
            case Branches all -> machine.catalogueVersion();
        };
    }

    /** Returns whether the answer may be cached. */
    default boolean isCacheable() {
        return switch (this) {
            case Find find ->
                find.filter().branch().length() <= TEXT_CHARS_MAX
                        && find.filter().area().length() <= TEXT_CHARS_MAX;
            case Branches all -> true;
        };
    }

    /** Returns the query's canonical string form, for use in the cache key. */
    default String text() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times, Seats.Range range) ->
                text(filter) + window.map(SeatQuery::text).orElse("") + (times ? "&times" : "") + text(range);
            case Branches all -> "branches";
        };
    }

    /** Computes the answer. It scans all seats, so it must not be called on the main loop. */
    default CachedAnswer<SeatList> answer(Timetable seats, SeatViews views, long version) {
        return switch (this) {
            case Find find -> views.find(seats, find, version);
            case Branches all -> SeatViews.listBranches(seats, version);
        };
    }

    private static String text(Seats.Filter filter) {
        return "seats?branch=" + urlEncode(filter.branch()) + "&area=" + urlEncode(filter.area()) + "&power="
                + text(filter.power()) + "&monitor=" + text(filter.monitor()) + "&free=" + filter.availableOnly()
                + (filter.features().isEmpty() ? "" : "&features=" + filter.features())
                + (filter.retired() ? "&retired" : "")
                + (filter.namedAreas().isEmpty()
                        ? ""
                        : "&areas=" + urlEncode(filter.namedAreas().toString()));
    }

    private static String text(Slot window) {
        return "&from=" + Micros.of(window.start()) + "&until=" + Micros.of(window.end());
    }

    private static String text(Seats.Range range) {
        return range.equals(Seats.Range.ALL) ? "" : "&after=" + range.afterId() + "&max=" + range.seatsMax();
    }

    private static String text(Optional<Boolean> wanted) {
        return wanted.map(value -> Boolean.toString(value)).orElse("any");
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
