package dlsms.sim;

import dlsms.core.model.command.LibraryCommand;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts commands by class. Every class that {@link LibraryCommand} permits has a count, even if it is zero. */
final class CommandCounts {

    private static final List<String> NAMES =
            leaves(LibraryCommand.class).distinct().map(Class::getSimpleName).toList();

    private final SortedMap<String, Long> counts = new TreeMap<>();

    CommandCounts() {
        NAMES.forEach(name -> {
            if (counts.put(name, 0L) != null) {
                throw new IllegalStateException("two commands are named " + name);
            }
        });
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(CommandCounts::leaves)
                : Stream.of(type);
    }

    void add(LibraryCommand command) {
        counts.merge(command.getClass().getSimpleName(), 1L, Long::sum);
    }

    void addAll(SortedMap<String, Long> other) {
        other.forEach((name, count) -> counts.merge(name, count, Long::sum));
    }

    SortedMap<String, Long> byName() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    /** Returns the names of the commands whose count is zero. */
    List<String> missing() {
        return counts.keySet().stream().filter(name -> counts.get(name) == 0).toList();
    }
}
