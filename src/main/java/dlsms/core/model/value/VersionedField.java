package dlsms.core.model.value;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A field that requires a minimum cluster level. */
public interface VersionedField extends NamedField {

    /** Returns the behaviour that introduces the field. Nodes of lower levels don't know the field. */
    Behaviour behaviour();

    /** Returns the lowest level at which a cluster has the {@code base} behaviour and can store all of the fields. */
    static Level requiredLevel(Behaviour base, Collection<? extends VersionedField> fields) {
        return Stream.concat(Stream.of(base), fields.stream().map(VersionedField::behaviour))
                .map(Behaviour::level)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the fields that were added at a later level than the {@code base} behaviour. */
    static <F extends VersionedField> List<F> addedAfter(Behaviour base, F[] fields) {
        return Stream.of(fields)
                .filter(field -> !base.level().has(field.behaviour()))
                .toList();
    }

    /** Returns only the values that a cluster at this level can store. */
    static <F extends VersionedField, V> SortedMap<F, V> supportedAt(Level level, SortedMap<F, V> values) {
        var supportedValues = new TreeMap<>(values);
        supportedValues.keySet().removeIf(field -> !level.has(field.behaviour()));
        return supportedValues;
    }
}
