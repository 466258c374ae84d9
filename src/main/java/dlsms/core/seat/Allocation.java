package dlsms.core.seat;

import dlsms.core.lot.PublicNumber;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Places are given by lot for one period.
 *
 * @param period has the days of the loans as moments
 * @param changes lists what staff have done to its places, oldest first
 * @param archived is true once its tickets are being deleted
 */
public record Allocation(
        int number,
        AllocationTerms terms,
        Slot period,
        Instant announced,
        DrawProgress draw,
        List<PlaceChange> changes,
        Optional<Cancellation> cancelled,
        boolean archived)
        implements LoanRecord {

    public Allocation {
        changes = List.copyOf(changes);
    }

    /** Staff have taken a place out or put it back. @param afterRound is the number of rounds before that */
    public record PlaceChange(Kind kind, int place, int afterRound, Instant time, String reason) {

        /** The names stand on disk and in the API. */
        public enum Kind {
            OUT_OF_ORDER,
            TAKEN_OUT,
            PUT_BACK
        }
    }

    /** Staff have stopped the allocation. Loans that it has given go on. */
    public record Cancellation(Instant time, String reason) {}

    public boolean isDrawn() {
        return draw.drawn().isPresent();
    }

    public boolean takesApplications(Instant now) {
        return cancelled.isEmpty() && draw.freeze().isEmpty() && now.isBefore(terms.applyUntil());
    }

    /** Whether it is neither cancelled nor over. */
    public boolean isRunning(Instant now) {
        return cancelled.isEmpty() && !archived && now.isBefore(period.end());
    }

    /** Whether somebody who got an offer now could answer before the period ends. */
    public boolean makesOffers(Instant now) {
        return isRunning(now.plus(terms.answerTime()));
    }

    /** Whether the list was frozen when the number existed already, as after a long outage. It proves nothing then. */
    public boolean isFrozenAfter(PublicNumber source) {
        return draw.freeze()
                .filter(freeze -> !freeze.time().isBefore(source.time()))
                .isPresent();
    }

    /** Whether the substitute counts at this moment. Staff never have a choice between the two numbers. */
    public boolean isSubstituted(Instant moment) {
        return terms.isSubstituted(moment) || isFrozenAfter(terms.number());
    }

    public PublicNumber numberAt(Instant moment) {
        return isSubstituted(moment) ? terms.substitute() : terms.number();
    }

    /** Returns the entries of the number that counts at this moment. */
    public List<DrawProgress.Entry> entriesAt(Instant now) {
        return draw.entries().stream()
                .filter(entry -> terms.isSubstituted(entry.time()) == terms.isSubstituted(now))
                .toList();
    }

    /** Returns when nothing depends on the allocation any more. */
    public Instant end() {
        return cancelled.filter(any -> !isDrawn()).map(Cancellation::time).orElse(period.end());
    }

    /** Returns why one of its places is out of it, if it is. */
    public Optional<PlaceChange.Kind> whyOut(int place) {
        return changes.reversed().stream()
                .filter(change -> change.place() == place)
                .findFirst()
                .map(PlaceChange::kind)
                .filter(kind -> kind != PlaceChange.Kind.PUT_BACK);
    }

    /** Returns the places that are out of the allocation. */
    public SortedSet<Integer> placesOut() {
        var out = new TreeSet<Integer>();
        for (PlaceChange change : changes) {
            if (change.kind() == PlaceChange.Kind.PUT_BACK) {
                out.remove(change.place());
            } else {
                out.add(change.place());
            }
        }
        return out;
    }

    /** Whether the place is set aside for this allocation. */
    public boolean holds(int place, Instant now) {
        return isRunning(now) && terms.has(place) && whyOut(place).isEmpty();
    }

    public Allocation with(DrawProgress next) {
        return new Allocation(number, terms, period, announced, next, changes, cancelled, archived);
    }

    public Allocation with(PlaceChange change) {
        List<PlaceChange> all =
                Stream.concat(changes.stream(), Stream.of(change)).toList();
        return new Allocation(number, terms, period, announced, draw, all, cancelled, archived);
    }

    public Allocation with(Cancellation cancellation) {
        return new Allocation(number, terms, period, announced, draw, changes, Optional.of(cancellation), archived);
    }

    public Allocation asArchived() {
        return new Allocation(number, terms, period, announced, draw, List.of(), cancelled, true);
    }
}
