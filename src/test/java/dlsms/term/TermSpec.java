package dlsms.term;

import dlsms.core.model.value.Level;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The parameters that fully determine a term.
 *
 * @param firstDay the day on which people begin to act, from 0
 * @param days the day before which the term ends
 * @param excluded the names of the people, staff actions and mishaps that don't take part
 */
public record TermSpec(long seed, Level level, int firstDay, int days, SortedSet<String> excluded, Defect defect) {

    static final int WHOLE_TERM_DAYS = 14 * 7;

    /** Returns a term in which everybody takes part, under the correct rules. */
    public static TermSpec of(long seed, Level level, int days) {
        return new TermSpec(seed, level, 0, days, new TreeSet<>(), Defect.NONE);
    }

    TermSpec during(int first, int end) {
        return new TermSpec(seed, level, first, end, excluded, defect);
    }

    TermSpec without(Collection<String> names) {
        var all = new TreeSet<>(excluded);
        all.addAll(names);
        return new TermSpec(seed, level, firstDay, days, all, defect);
    }

    TermSpec with(Defect planted) {
        return new TermSpec(seed, level, firstDay, days, excluded, planted);
    }
}
