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

/** What can be asked about many seats at once, and of what the answer depends. */
sealed interface SeatQuery {

    /** Longer texts are no names that a branch or an area can have: what asks for them is not worth being kept. */
    int TEXT_CHARS_MAX = 200;

    /** @param window absent: now @param times whether the answer has them */
    record Find(Seats.Filter filter, Optional<Slot> window, boolean times) implements SeatQuery {}

    record Branches() implements SeatQuery {}

    /** The same with the names that the places have, however they were typed. The original's lists compare exactly. */
    default SeatQuery with(PlaceNames names) {
        return this instanceof Find find && find.times()
                ? new Find(find.filter().with(names), find.window(), true)
                : this;
    }

    /** Which changes can change the answer. */
    default String scope() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().isEmpty() ? CacheKey.ALL : CacheKey.branch(filter.branch());
            case Branches all -> CacheKey.CATALOGUE;
        };
    }

    /** Index of the last entry that made such a change. The loop's thread only. */
    default long version(SeatMachine machine) {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().isEmpty() ? machine.version() : machine.version(filter.branch());
            case Branches all -> machine.catalogueVersion();
        };
    }

    /** Whether the answer may be kept at all. */
    default boolean keepable() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                filter.branch().length() <= TEXT_CHARS_MAX && filter.area().length() <= TEXT_CHARS_MAX;
            case Branches all -> true;
        };
    }

    /** Equal texts, equal queries, however the caller wrote them. */
    default String text() {
        return switch (this) {
            case Find(Seats.Filter filter, Optional<Slot> window, boolean times) ->
                text(filter) + window.map(SeatQuery::text).orElse("") + (times ? "&times" : "");
            case Branches all -> "branches";
        };
    }

    /** The answer at a moment. Looks at all seats: not for the loop's thread. */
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
