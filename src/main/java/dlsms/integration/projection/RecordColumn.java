package dlsms.integration.projection;

import dlsms.core.model.StateRecord;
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
record RecordColumn<R>(String name, boolean isTimestamp, Function<R, Optional<?>> value, Predicate<R> isAudited) {

    RecordColumn(String name, Function<R, Optional<?>> value) {
        this(name, false, value, record -> true);
    }

    RecordColumn<StateRecord> forRecordType(Class<R> type) {
        return new RecordColumn<>(
                name,
                isTimestamp,
                record -> value.apply(type.cast(record)),
                record -> isAudited.test(type.cast(record)));
    }

    /**
     * Returns a copy of this column that is included in the audit log only for records that meet the condition. A
     * column can thus be added without changing the audit rows of other records or their HMACs.
     */
    RecordColumn<R> auditedOnlyIf(Predicate<R> condition) {
        return new RecordColumn<>(name, isTimestamp, value, condition);
    }

    RecordColumn<R> auditedOnlyIfSet() {
        return auditedOnlyIf(record -> value.apply(record).isPresent());
    }

    static <R> RecordColumn<R> number(String name, Function<R, Integer> value) {
        return new RecordColumn<>(name, record -> Optional.of(value.apply(record)));
    }

    static <R> RecordColumn<R> text(String name, Function<R, String> value) {
        return new RecordColumn<>(name, record -> Optional.of(SqlValues.sanitize(value.apply(record))));
    }

    static <R> RecordColumn<R> flag(String name, Function<R, Boolean> value) {
        return new RecordColumn<>(name, record -> Optional.of(value.apply(record)));
    }

    static <R> RecordColumn<R> time(String name, Function<R, Instant> value) {
        return optionalTime(name, value.andThen(Optional::of));
    }

    static <R> RecordColumn<R> optionalTime(String name, Function<R, Optional<Instant>> value) {
        return new RecordColumn<>(name, true, record -> value.apply(record).map(SqlValues::clamp), record -> true);
    }
}
