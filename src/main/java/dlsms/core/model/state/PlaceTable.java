package dlsms.core.model.state;

import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Scope;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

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
        var next = new TreeMap<>(byNumber);
        next.put(settings.number(), settings);
        return new PlaceTable<>(next);
    }

    PlaceTable<R> without(int number) {
        var next = new TreeMap<>(byNumber);
        next.remove(number);
        return new PlaceTable<>(next);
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
    List<R> narrowestFirst(Scope scope) {
        return scope.narrowestFirst().stream()
                .flatMap(each -> get(each).stream())
                .toList();
    }

    /** Returns the scope's record number, or an unused one if it has no record. Empty if the table is full. */
    public Optional<Integer> numberFor(Scope scope) {
        return get(scope).map(PlaceRecord::number).or(() -> freeNumber(byNumber.keySet()));
    }

    /**
     * Returns the lowest unused record number, if any.
     *
     * @param usedNumbers the numbers in use, in ascending order
     */
    static Optional<Integer> freeNumber(Collection<Integer> usedNumbers) {
        int number = 1;
        for (int taken : usedNumbers) {
            if (taken != number) {
                break;
            }
            number += 1;
        }
        return number <= PlaceRecord.NUMBERS_MAX ? Optional.of(number) : Optional.empty();
    }
}
