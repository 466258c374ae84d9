package dlsms.core.model;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An allocation of lockers, carrels or seats by lottery, for one loan period.
 *
 * @param period the loan period, converted from local days to a start and an end instant
 * @param changes the changes that staff have made to the set of places, oldest first
 * @param archived true once the deletion of the tickets has begun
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

    /**
     * Records that staff removed a place from the allocation or put it back.
     *
     * @param afterRound the number of rounds computed before the change
     */
    public record PlaceChange(Kind kind, int place, int afterRound, Instant time, String reason) {

        /** The kind of change. The constant names are stored on disk and appear in the API. */
        public enum Kind {
            OUT_OF_ORDER,
            TAKEN_OUT,
            PUT_BACK
        }
    }

    /** Records that staff cancelled the allocation. Loans that it has already granted continue. */
    public record Cancellation(Instant time, String reason) {}

    public boolean isDrawn() {
        return draw.drawn().isPresent();
    }

    public boolean acceptsApplications(Instant now) {
        return cancelled.isEmpty() && draw.freeze().isEmpty() && now.isBefore(terms.applyUntil());
    }

    /** Returns whether the allocation is neither cancelled nor over. */
    public boolean isRunning(Instant now) {
        return cancelled.isEmpty() && !archived && now.isBefore(period.end());
    }

    /** Returns whether an offer made now could be answered before the loan period ends. */
    public boolean canMakeOffers(Instant now) {
        return isRunning(now.plus(terms.offerDuration()));
    }

    /**
     * Returns whether the ticket list was frozen after the draw's public number was published, as can happen after a
     * long outage. Such a draw would not be provably fair.
     */
    public boolean isFrozenAfter(PublicNumber source) {
        return draw.freeze()
                .filter(freeze -> !freeze.time().isBefore(source.time()))
                .isPresent();
    }

    /**
     * Returns whether a draw at the given time would use the fallback number instead of the primary public number. Only
     * one of the two numbers is valid at any time, so staff can't pick the result that they prefer.
     */
    public boolean usesFallbackNumber(Instant moment) {
        return terms.usesFallbackNumber(moment) || isFrozenAfter(terms.number());
    }

    public PublicNumber publicNumberAt(Instant moment) {
        return usesFallbackNumber(moment) ? terms.substitute() : terms.number();
    }

    /**
     * Returns the values that staff have entered for the public number that would decide a draw now, which is either
     * the primary or the fallback number.
     */
    public List<DrawProgress.Entry> enteredNumbersAt(Instant now) {
        return draw.entries().stream()
                .filter(entry -> terms.usesFallbackNumber(entry.time()) == terms.usesFallbackNumber(now))
                .toList();
    }

    /**
     * Returns the end of the loan period, or the time of cancellation if the allocation was cancelled before the draw.
     */
    public Instant end() {
        return cancelled.isPresent() && !isDrawn() ? cancelled.get().time() : period.end();
    }

    /** Returns why the place was removed from the allocation, or empty if it was not removed. */
    public Optional<PlaceChange.Kind> removalReason(int place) {
        return changes.reversed().stream()
                .filter(change -> change.place() == place)
                .findFirst()
                .map(PlaceChange::kind)
                .filter(kind -> kind != PlaceChange.Kind.PUT_BACK);
    }

    /** Returns the places that have been removed from the allocation. */
    public SortedSet<Integer> removedPlaces() {
        var removed = new TreeSet<Integer>();
        for (PlaceChange change : changes) {
            if (change.kind() == PlaceChange.Kind.PUT_BACK) {
                removed.remove(change.place());
            } else {
                removed.add(change.place());
            }
        }
        return removed;
    }

    /** Returns whether the place is set aside for this allocation. */
    public boolean holdsPlace(int place, Instant now) {
        return isRunning(now) && terms.hasPlace(place) && removalReason(place).isEmpty();
    }

    public Allocation withPeriod(Slot next) {
        return new Allocation(number, terms, next, announced, draw, changes, cancelled, archived);
    }

    public Allocation with(DrawProgress progress) {
        return new Allocation(number, terms, period, announced, progress, changes, cancelled, archived);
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
