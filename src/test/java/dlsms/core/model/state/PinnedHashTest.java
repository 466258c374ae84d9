package dlsms.core.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.StateRecord;
import dlsms.core.model.value.StableHash;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that nodes of different releases report the same hash for the same state. */
class PinnedHashTest {

    /** Release 1.2.0 computes this value. A released level's hash must never change. */
    @Test
    void levelSixHasItsPinnedHash() {
        assertThat(Long.toHexString(PinnedState.atLevelSix().hash())).isEqualTo("ba08da2e6956b6c7");
    }

    @Test
    void pinnedStateContainsEveryRecordKind() {
        assertThat(PinnedState.allRecords().stream().<Class<?>>map(Object::getClass))
                .containsAll(kinds(StateRecord.class).toList());
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(PinnedHashTest::kinds)
                : Stream.of(type);
    }

    /** Fails when a field is added to a loan record but not to {@link LoanHash}. */
    @Test
    void eachLoanRecordFieldChangesTheHash() {
        for (LoanRecord pinned : PinnedState.fullLoanRecords()) {
            LoanRecord record = pinned instanceof Loan ? PinnedLevelSeven.usedLoan() : pinned;
            assertThat(variants(record))
                    .isNotEmpty()
                    .allSatisfy(
                            variant -> assertThat(hash((LoanRecord) variant)).isNotEqualTo(hash(record)));
        }
    }

    private static long hash(LoanRecord record) {
        var hash = new StableHash();
        new LoanHash(hash).add(record);
        return hash.value();
    }

    /** Returns copies of the value that each differ from it in one field, at any nesting depth. */
    private static List<?> variants(Object value) {
        return switch (value) {
            case Integer number -> List.of(number + 10);
            case Boolean flag -> List.of(!flag);
            case String text -> List.of(text + "x");
            case Instant time -> List.of(time.plusNanos(1_000));
            case LocalDate day -> List.of(day.plusDays(1));
            case Enum<?> constant ->
                Stream.of(constant.getDeclaringClass().getEnumConstants())
                        .filter(other -> other != constant)
                        .toList();
            case Optional<?> present ->
                variants(present.orElseThrow()).stream().map(Optional::of).toList();
            case List<?> list ->
                variants(list.getLast()).stream()
                        .map(last -> Stream.concat(list.stream().limit(list.size() - 1), Stream.of(last))
                                .toList())
                        .toList();
            case SortedMap<?, ?> map -> variantsOfMap(map);
            default -> variantsOfRecord((Record) value);
        };
    }

    private static List<?> variantsOfMap(SortedMap<?, ?> map) {
        Map.Entry<?, ?> last = map.lastEntry();
        var otherKey = new TreeMap<Object, Object>(map);
        otherKey.put(variants(last.getKey()).getFirst(), otherKey.remove(last.getKey()));
        var otherValue = new TreeMap<Object, Object>(map);
        otherValue.put(last.getKey(), variants(last.getValue()).getFirst());
        return List.of(otherKey, otherValue);
    }

    private static List<?> variantsOfRecord(Record record) {
        RecordComponent[] fields = record.getClass().getRecordComponents();
        try {
            var constructor = record.getClass()
                    .getConstructor(
                            Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            var values = new Object[fields.length];
            for (int at = 0; at < fields.length; at++) {
                values[at] = fields[at].getAccessor().invoke(record);
            }
            var variants = new ArrayList<Object>();
            for (int at = 0; at < fields.length; at++) {
                for (Object other : variants(values[at])) {
                    Object[] changed = values.clone();
                    changed[at] = other;
                    variants.add(constructor.newInstance(changed));
                }
            }
            return variants;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
