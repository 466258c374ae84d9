package dlsms.integration.projection;

import dlsms.core.seat.StateRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A column of a {@link RecordTable}.
 *
 * @param value extracts the column's value: an Integer, a String, a Boolean or an Instant
 * @param isAudited whether the audit log includes the column for a record
 */
record Column<R>(String name, boolean isTime, Function<R, Optional<?>> value, Predicate<R> isAudited) {

    Column(String name, Function<R, Optional<?>> value) {
        this(name, false, value, record -> true);
    }

    Column<StateRecord> of(Class<R> type) {
        return new Column<>(
                name, isTime, record -> value.apply(type.cast(record)), record -> isAudited.test(type.cast(record)));
    }

    /**
     * Includes the column only in the audit rows of matching records, so that other rows get the same seals as in
     * earlier releases.
     */
    Column<R> auditedOnlyIf(Predicate<R> condition) {
        return new Column<>(name, isTime, value, condition);
    }

    Column<R> auditedOnlyIfSet() {
        return auditedOnlyIf(record -> value.apply(record).isPresent());
    }

    static <R> Column<R> number(String name, Function<R, Integer> value) {
        return new Column<>(name, record -> Optional.of(value.apply(record)));
    }

    static <R> Column<R> text(String name, Function<R, String> value) {
        return new Column<>(name, record -> Optional.of(Cells.text(value.apply(record))));
    }

    static <R> Column<R> flag(String name, Function<R, Boolean> value) {
        return new Column<>(name, record -> Optional.of(value.apply(record)));
    }

    static <R> Column<R> time(String name, Function<R, Instant> value) {
        return optionalTime(name, value.andThen(Optional::of));
    }

    static <R> Column<R> optionalTime(String name, Function<R, Optional<Instant>> value) {
        return new Column<>(name, true, record -> value.apply(record).map(Cells::moment), record -> true);
    }
}
