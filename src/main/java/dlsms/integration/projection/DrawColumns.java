package dlsms.integration.projection;

import static dlsms.integration.projection.RecordColumn.flag;
import static dlsms.integration.projection.RecordColumn.number;
import static dlsms.integration.projection.RecordColumn.text;
import static dlsms.integration.projection.RecordColumn.time;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Defines the columns of the daily draw's tables. */
final class DrawColumns {

    static final List<RecordColumn<DrawEntry>> ENTRY_COLUMNS = List.of(
            number("user_id", entry -> entry.user().value()),
            text("branch", entry -> entry.area().branch()),
            time("starts_at", entry -> entry.criteria().slot().start()),
            time("ends_at", entry -> entry.criteria().slot().end()),
            text("preferences", entry -> entry.criteria().describePreferences()),
            number("people", entry -> entry.criteria().party().people()),
            text("weekdays", entry -> join(entry.weekdays().stream().map(DayOfWeek::getValue))),
            flag("stopped", entry -> !entry.isActive()),
            new RecordColumn<DrawEntry>(
                            "requested_from",
                            entry ->
                                    entry.requested().map(times -> times.start().toString()))
                    .auditedOnlyIfSet(),
            new RecordColumn<DrawEntry>(
                            "requested_until",
                            entry -> entry.requested().map(times -> times.end().toString()))
                    .auditedOnlyIfSet());

    static final List<RecordColumn<DrawResult>> RESULT_COLUMNS = List.of(
            text("branch", DrawResult::branch),
            text("day", result -> result.day().toString()),
            number("entries", DrawResult::entryCount),
            text("winners", result -> join(result.winners().stream())),
            number("without_seat", DrawResult::withoutSeat));

    private DrawColumns() {}

    private static String join(Stream<Integer> numbers) {
        return numbers.map(String::valueOf).collect(Collectors.joining(" "));
    }
}
