package dlsms.core.seat;

import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.StableHash;
import java.util.List;
import java.util.stream.Stream;

/**
 * A user's priority in the daily draw.
 *
 * @param losses the number of draws lost since the last win
 * @param accessibleLosses the same for entries that accepted only accessible desks. They count only for such desks, so
 *     that nobody can gain priority for others by losing on purpose. Needs level 4
 * @param spent the priority that recent wins have used up, oldest first. Needs level 4
 */
public record DrawPriority(int losses, int accessibleLosses, List<Spent> spent) {

    public static final DrawPriority NONE = new DrawPriority(0, 0, List.of());

    /** The number of wins whose priority can be returned. */
    private static final int SPENT_MAX = 20;

    /** The priority with which a stay was won. It is returned if the library takes the seat away. */
    public record Spent(ReservationId stay, int losses, int accessibleLosses) {}

    public DrawPriority {
        spent = List.copyOf(spent);
    }

    /** Returns the priority for accessible desks, which includes all losses. */
    public int total() {
        return losses + accessibleLosses;
    }

    public DrawPriority plusLoss() {
        return new DrawPriority(losses + 1, accessibleLosses, spent);
    }

    public DrawPriority plusAccessibleLoss() {
        return new DrawPriority(losses, accessibleLosses + 1, spent);
    }

    public DrawPriority reset() {
        return new DrawPriority(0, 0, spent);
    }

    /** Resets the priority, and remembers it for the stay that was won with it. */
    public DrawPriority spentOn(ReservationId stay) {
        if (total() == 0) {
            return this;
        }
        Stream<Spent> earlier = spent.stream().skip(Math.max(0, spent.size() + 1 - SPENT_MAX));
        return new DrawPriority(
                0,
                0,
                Stream.concat(earlier, Stream.of(new Spent(stay, losses, accessibleLosses)))
                        .toList());
    }

    /**
     * Forgets what was spent on a stay that has ended.
     *
     * @param isReturned true to add it to the current priority
     */
    public DrawPriority settled(ReservationId stay, boolean isReturned) {
        List<Spent> others =
                spent.stream().filter(each -> !each.stay().equals(stay)).toList();
        return spent.stream()
                .filter(each -> isReturned && each.stay().equals(stay))
                .findFirst()
                .map(back ->
                        new DrawPriority(losses + back.losses(), accessibleLosses + back.accessibleLosses(), others))
                .orElse(new DrawPriority(losses, accessibleLosses, others));
    }

    /** Remembers a stay whose priority was returned, but which its user can still resume. */
    public DrawPriority watching(ReservationId stay) {
        return new DrawPriority(
                losses,
                accessibleLosses,
                Stream.concat(spent.stream(), Stream.of(new Spent(stay, 0, 0))).toList());
    }

    /** Spends the priority again, if it was returned for a stay that is now resumed. */
    public DrawPriority resumed(ReservationId stay) {
        return spent.contains(new Spent(stay, 0, 0)) ? settled(stay, false).spentOn(stay) : this;
    }

    /** Hashes only the fields that are set, because older releases must compute the same hash. */
    void hashInto(StableHash hash) {
        if (losses > 0) {
            hash.add("losses").add(losses);
        }
        if (accessibleLosses > 0) {
            hash.add("accessible losses").add(accessibleLosses);
        }
        spent.forEach(each -> hash.add(each.stay().value()).add(each.losses()).add(each.accessibleLosses()));
    }
}
