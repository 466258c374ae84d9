package dlsms.core.seat.state;

import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Scope;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What staff have set, for each place. Immutable: any thread. */
public final class PlaceTable<R extends PlaceRecord> {

    private final TreeMap<Integer, R> byNumber;
    private final TreeMap<Scope, R> byScope;

    private PlaceTable(TreeMap<Integer, R> byNumber) {
        this.byNumber = byNumber;
        this.byScope = new TreeMap<>();
        byNumber.values().forEach(each -> byScope.put(each.scope(), each));
    }

    static <R extends PlaceRecord> PlaceTable<R> none() {
        return new PlaceTable<>(new TreeMap<>());
    }

    PlaceTable<R> with(R set) {
        var next = new TreeMap<>(byNumber);
        next.put(set.number(), set);
        return new PlaceTable<>(next);
    }

    PlaceTable<R> without(int number) {
        var next = new TreeMap<>(byNumber);
        next.remove(number);
        return new PlaceTable<>(next);
    }

    /** By number. */
    public Collection<R> all() {
        return Collections.unmodifiableCollection(byNumber.values());
    }

    /** Empty: nothing is set for exactly this place. */
    public Optional<R> get(Scope scope) {
        return Optional.ofNullable(byScope.get(scope));
    }

    /** What counts there: set for the place itself, then for the wider ones. */
    List<R> nearestFirst(Scope scope) {
        return scope.nearestFirst().stream().flatMap(each -> get(each).stream()).toList();
    }

    /** The one that the place has, or one for a place that has none yet; empty: there are as many as there can be. */
    public Optional<Integer> numberFor(Scope scope) {
        return get(scope).map(PlaceRecord::number).or(() -> freeNumber(byNumber.keySet()));
    }

    /** @param given in order */
    static Optional<Integer> freeNumber(Collection<Integer> given) {
        int number = 1;
        for (int taken : given) {
            if (taken != number) {
                break;
            }
            number += 1;
        }
        return number <= PlaceRecord.NUMBERS_MAX ? Optional.of(number) : Optional.empty();
    }
}
