package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress of an allocation's draw. Two members of staff must enter the same public number before the draw takes
 * place.
 *
 * @param entries the latest number entered by each member of staff, while no two of them agree
 * @param mismatches how often an entered number differed from a colleague's
 * @param drawn the number on which two members of staff agreed
 * @param rounds how often the places have been assigned
 */
public record DrawProgress(
        Optional<Freeze> freeze, List<Entry> entries, int mismatches, Optional<Drawn> drawn, int rounds) {

    public static final DrawProgress NONE = new DrawProgress(Optional.empty(), List.of(), 0, Optional.empty(), 0);

    public DrawProgress {
        entries = List.copyOf(entries);
    }

    /**
     * Records that the ticket list was frozen.
     *
     * @param sha256 the hash of {@link FrozenTicketList#format}
     */
    public record Freeze(Instant time, String sha256, int tickets) {}

    /** A public number as entered by one member of staff. */
    public record Entry(UserId by, String number, Instant time) {}

    /** The public number that decides the draw, entered identically by two members of staff. */
    public record Drawn(String number, Instant time) {}

    /** Returns the number that decided the draw or, before the draw, the most recently entered number. */
    public Optional<String> drawnOrLatestNumber() {
        return drawn.map(Drawn::number)
                .or(() -> entries.reversed().stream().map(Entry::number).findFirst());
    }

    public DrawProgress withFreeze(Freeze next) {
        return new DrawProgress(Optional.of(next), entries, mismatches, drawn, rounds);
    }

    public DrawProgress withEntries(List<Entry> next, boolean isMismatch) {
        return new DrawProgress(freeze, next, mismatches + (isMismatch ? 1 : 0), drawn, rounds);
    }

    public DrawProgress withDrawn(Drawn next) {
        return new DrawProgress(freeze, List.of(), mismatches, Optional.of(next), rounds);
    }

    public DrawProgress withRoundCompleted() {
        return new DrawProgress(freeze, entries, mismatches, drawn, rounds + 1);
    }
}
