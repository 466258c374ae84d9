package dlsms.core.model.state;

import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Scope;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One kind of settings, indexed by scope and by record number. Immutable and thread-safe. */
public final class PlaceTable<R extends PlaceRecord> {

    private final TreeMap<Integer, R> byNumber;
    private final TreeMap<Scope, R> byScope;

    private PlaceTable(TreeMap<Integer, R> byNumber) {
        this.byNumber = byNumber;
        this.byScope = new TreeMap<>();
        byNumber.values().forEach(each -> byScope.put(each.scope(), each));
    }

    static <R extends PlaceRecord> PlaceTable<R> empty() {
        return new PlaceTable<>(new TreeMap<>());
    }

    PlaceTable<R> with(R settings) {
        var copy = new TreeMap<>(byNumber);
        copy.put(settings.number(), settings);
        return new PlaceTable<>(copy);
    }

    PlaceTable<R> without(int number) {
        var copy = new TreeMap<>(byNumber);
        copy.remove(number);
        return new PlaceTable<>(copy);
    }

    /** Returns all records, ordered by number. */
    public Collection<R> all() {
        return Collections.unmodifiableCollection(byNumber.values());
    }

    /** Returns the record for exactly this scope, ignoring enclosing scopes. */
    public Optional<R> get(Scope scope) {
        return Optional.ofNullable(byScope.get(scope));
    }

    /** Returns the records that apply to the scope: its own first, then those of the enclosing scopes. */
    List<R> applicableRecords(Scope scope) {
        return scope.selfAndEnclosingScopes().stream()
                .flatMap(each -> get(each).stream())
                .toList();
    }

    /** Returns the scope's record number, or an unused one if it has no record. Empty if the table is full. */
    public Optional<Integer> numberFor(Scope scope) {
        return get(scope).map(PlaceRecord::number).or(() -> findUnusedNumber(byNumber.keySet()));
    }

    /** Returns the unused record numbers, in ascending order. */
    public IntStream unusedNumbers() {
        return IntStream.rangeClosed(1, PlaceRecord.RECORD_NUMBER_MAX).filter(number -> !byNumber.containsKey(number));
    }

    /**
     * Returns the lowest unused record number, if any.
     *
     * @param usedNumbers the numbers in use, in ascending order
     */
    static Optional<Integer> findUnusedNumber(Collection<Integer> usedNumbers) {
        int number = 1;
        for (int usedNumber : usedNumbers) {
            if (usedNumber != number) {
                break;
            }
            number += 1;
        }
        return number <= PlaceRecord.RECORD_NUMBER_MAX ? Optional.of(number) : Optional.empty();
    }
}
