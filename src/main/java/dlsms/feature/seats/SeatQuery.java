package dlsms.feature.seats;

import dlsms.core.seat.state.PlaceNames;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import dlsms.core.statemachine.SeatMachine;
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
     * @param times whether the answer includes each seat's {@link SeatTimes}
     */
    record Find(Seats.Filter filter, Optional<Slot> window, boolean times) implements SeatQuery {}

    record Branches() implements SeatQuery {}

    /** Returns the query with place names in their stored spelling. The original system's queries match exactly. */
    default SeatQuery with(PlaceNames names) {
        return this instanceof Find find && find.times()
                ? new Find(find.filter().with(names), find.window(), true)
                : this;
    }

    /** Returns the cache scope, which determines the changes that invalidate the answer. */
    default String scope() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().isEmpty() ? CacheKey.ALL : CacheKey.branch(filter.branch());
            case Branches all -> CacheKey.CATALOGUE;
        };
    }

    /** Returns the index of the last log entry that invalidated the answer. Must be called on the main loop. */
    default long version(SeatMachine machine) {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().isEmpty() ? machine.version() : machine.version(filter.branch());
            case Branches all -> machine.catalogueVersion();
        };
    }

    /** Returns whether the answer may be cached. */
    default boolean keepable() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().length() <= TEXT_CHARS_MAX && filter.area().length() <= TEXT_CHARS_MAX;
            case Branches all -> true;
        };
    }

    /** Returns the query's canonical string form, for use in the cache key. */
    default String text() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                text(filter) + window.map(SeatQuery::text).orElse("") + (times ? "&times" : "");
            case Branches all -> "branches";
        };
    }

    /** Computes the answer. It scans all seats, so it must not be called on the main loop. */
    default CachedAnswer<SeatList> answer(Timetable seats, SeatViews views, long version) {
        return switch (this) {
            case Find find -> views.find(seats, find, version);
            case Branches all -> SeatViews.branches(seats, version);
        };
    }

    private static String text(Seats.Filter filter) {
        return "seats?branch=" + encoded(filter.branch()) + "&area=" + encoded(filter.area()) + "&power="
                + text(filter.power()) + "&monitor=" + text(filter.monitor()) + "&free=" + filter.availableOnly()
                + (filter.features().isEmpty() ? "" : "&features=" + filter.features())
                + (filter.retired() ? "&retired" : "");
    }

    private static String text(Slot window) {
        return "&from=" + Micros.of(window.start()) + "&until=" + Micros.of(window.end());
    }

    private static String text(Optional<Boolean> wanted) {
        return wanted.map(value -> Boolean.toString(value)).orElse("any");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
