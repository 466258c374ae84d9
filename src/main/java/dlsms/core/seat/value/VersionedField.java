package dlsms.core.seat.value;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A field that requires a minimum cluster level. */
public interface VersionedField extends NamedField {

    /** Returns the lowest level at which the field can be set. Nodes of lower levels don't know the field. */
    Level since();

    /** Returns the lowest level at which a cluster can store all of these fields. */
    static Level since(Collection<? extends VersionedField> fields) {
        return fields.stream()
                .map(VersionedField::since)
                .max(Comparator.naturalOrder())
                .orElse(Level.ONE);
    }

    /** Returns the fields that were added after level 1. */
    static <F extends VersionedField> List<F> added(F[] fields) {
        return Stream.of(fields)
                .filter(field -> field.since().compareTo(Level.ONE) > 0)
                .toList();
    }

    /** Returns only the values that a cluster at this level can store. */
    static <F extends VersionedField, V> SortedMap<F, V> storedAt(Level level, SortedMap<F, V> values) {
        var known = new TreeMap<>(values);
        known.keySet().removeIf(field -> field.since().compareTo(level) > 0);
        return known;
    }
}
