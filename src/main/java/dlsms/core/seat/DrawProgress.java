package dlsms.core.seat;

import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Says how far the draw of an allocation has come.
 *
 * @param entries has the last number that each member of staff has entered, until two agree
 * @param mismatches counts the entries that differed from those of other people
 * @param drawn has the number on which two people agreed
 * @param rounds counts how often the places were computed
 */
public record DrawProgress(
        Optional<Freeze> freeze, List<Entry> entries, int mismatches, Optional<Drawn> drawn, int rounds) {

    public static final DrawProgress NONE = new DrawProgress(Optional.empty(), List.of(), 0, Optional.empty(), 0);

    public DrawProgress {
        entries = List.copyOf(entries);
    }

    /** The list is frozen. @param sha256 is the hash of {@link FrozenList#text} */
    public record Freeze(Instant time, String sha256, int tickets) {}

    /** A member of staff has entered a number. */
    public record Entry(UserId by, String number, Instant time) {}

    /** Two people have entered this number. */
    public record Drawn(String number, Instant time) {}

    /** Returns the number that has decided, or else the one that was entered last. */
    public Optional<String> likelyNumber() {
        return drawn.map(Drawn::number)
                .or(() -> entries.reversed().stream().map(Entry::number).findFirst());
    }

    public DrawProgress frozen(Freeze next) {
        return new DrawProgress(Optional.of(next), entries, mismatches, drawn, rounds);
    }

    public DrawProgress entered(List<Entry> next, boolean differs) {
        return new DrawProgress(freeze, next, mismatches + (differs ? 1 : 0), drawn, rounds);
    }

    public DrawProgress drawnBy(Drawn next) {
        return new DrawProgress(freeze, List.of(), mismatches, Optional.of(next), rounds);
    }

    public DrawProgress afterRound() {
        return new DrawProgress(freeze, entries, mismatches, drawn, rounds + 1);
    }
}
