package dlsms.integration.projection;

import static dlsms.integration.projection.Column.flag;
import static dlsms.integration.projection.Column.number;
import static dlsms.integration.projection.Column.text;
import static dlsms.integration.projection.Column.time;

import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Defines the columns of the daily draw's tables. */
final class DrawColumns {

    static final List<Column<DrawEntry>> ENTRY = List.of(
            number("user_id", entry -> entry.user().value()),
            text("branch", entry -> entry.area().branch()),
            time("starts_at", entry -> entry.wish().slot().start()),
            time("ends_at", entry -> entry.wish().slot().end()),
            text("preferences", entry -> entry.wish().preferencesText()),
            number("people", entry -> entry.wish().party().people()),
            text("weekdays", entry -> joined(entry.weekdays().stream().map(DayOfWeek::getValue))),
            flag("stopped", entry -> !entry.isActive()),
            new Column<DrawEntry>(
                            "requested_from",
                            entry ->
                                    entry.requested().map(times -> times.start().toString()))
                    .auditedOnlyIfSet(),
            new Column<DrawEntry>(
                            "requested_until",
                            entry -> entry.requested().map(times -> times.end().toString()))
                    .auditedOnlyIfSet());

    static final List<Column<DrawResult>> RESULT = List.of(
            text("branch", DrawResult::branch),
            text("day", result -> result.day().toString()),
            number("entries", DrawResult::entries),
            text("winners", result -> joined(result.winners().stream())),
            number("without_seat", DrawResult::withoutSeat));

    private DrawColumns() {}

    private static String joined(Stream<Integer> numbers) {
        return numbers.map(String::valueOf).collect(Collectors.joining(" "));
    }
}
