package dlsms.core.rules.context;

import dlsms.core.model.value.Behaviour;
import java.util.List;
import java.util.Optional;

/**
 * A cell in one of the rules' tables, whose values can depend on the cluster's level. What a released level sees must
 * never change, so a correction adds {@link #changedBy} to its row.
 */
public final class Versioned<T> {

    private final List<T> values;
    private final Optional<Change<T>> change;

    private record Change<T>(Behaviour behaviour, Versioned<T> before) {}

    private Versioned(List<T> values, Optional<Change<T>> change) {
        this.values = values;
        this.change = change;
    }

    /** Returns a cell that has these values at every level. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <T> Versioned<T> always(T... values) {
        return new Versioned<>(List.of(values), Optional.empty());
    }

    /** Returns a cell that has these values with the behaviour, and none without it. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <T> Versioned<T> since(Behaviour behaviour, T... values) {
        return Versioned.<T>always().changedBy(behaviour, values);
    }

    /** Returns a cell that has the new values with the behaviour, and the values of this one without it. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public final Versioned<T> changedBy(Behaviour behaviour, T... newValues) {
        return new Versioned<>(List.of(newValues), Optional.of(new Change<>(behaviour, this)));
    }

    /** Returns whether the cell has the value at the cluster's level. */
    public boolean contains(RuleContext context, T value) {
        return change.isEmpty() || context.has(change.get().behaviour())
                ? values.contains(value)
                : change.get().before().contains(context, value);
    }
}
