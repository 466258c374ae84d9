package dlsms.core.model;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.StableHash;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's priority in the daily draw.
 *
 * @param losses the number of draws lost since the last win
 * @param accessibleLosses the number of draws lost by entries that accepted only accessible desks. These losses count
 *     only for accessible desks, so that nobody can gain priority for other desks by losing on purpose
 * @param spent the priority that recent wins have used up, oldest first
 */
public record DrawPriority(int losses, int accessibleLosses, List<Spent> spent) {

    public static final DrawPriority NONE = new DrawPriority(0, 0, List.of());

    /** The maximum number of recent wins whose priority can be refunded. */
    private static final int REFUNDABLE_WINS_MAX = 20;

    /**
     * The priority that a user spent to win a stay in the draw. The priority is refunded if the library takes the seat
     * away.
     *
     * @param isRefunded true if the priority has been refunded. The record is kept after a refund, because the user may
     *     still resume the stay, which reverses the refund
     */
    public record Spent(ReservationId stay, int losses, int accessibleLosses, boolean isRefunded) {}

    public DrawPriority {
        spent = List.copyOf(spent);
    }

    /** Returns the priority for accessible desks, which includes all losses. */
    public int totalLosses() {
        return losses + accessibleLosses;
    }

    public DrawPriority withLoss() {
        return new DrawPriority(losses + 1, accessibleLosses, spent);
    }

    public DrawPriority withAccessibleLoss() {
        return new DrawPriority(losses, accessibleLosses + 1, spent);
    }

    public DrawPriority reset() {
        return new DrawPriority(0, 0, spent);
    }

    /** Resets the priority after a win, and records the amount spent on the stay. */
    public DrawPriority spendOn(ReservationId stay) {
        return totalLosses() == 0 ? this : reset().withSpent(new Spent(stay, losses, accessibleLosses, false));
    }

    /** Removes the record of the priority spent on a stay that has ended. */
    public DrawPriority withoutSpent(ReservationId stay) {
        return new DrawPriority(
                losses,
                accessibleLosses,
                spent.stream().filter(each -> !each.stay().equals(stay)).toList());
    }

    /**
     * Refunds the priority that was spent on a stay.
     *
     * @param mayResume whether the user can still resume the stay. If so, the amount is remembered so that the refund
     *     can be reversed
     */
    public DrawPriority refund(ReservationId stay, boolean mayResume) {
        return findSpent(stay, false)
                .map(spending -> {
                    var refundedPriority = new DrawPriority(
                            losses + spending.losses(),
                            accessibleLosses + spending.accessibleLosses(),
                            withoutSpent(stay).spent);
                    return mayResume
                            ? refundedPriority.withSpent(
                                    new Spent(stay, spending.losses(), spending.accessibleLosses(), true))
                            : refundedPriority;
                })
                .orElse(this);
    }

    /** Reverses the refund for a stay that is resumed. Priority gained since the refund is kept. */
    public DrawPriority withRefundReversed(ReservationId stay) {
        return findSpent(stay, true)
                .map(spending -> {
                    var deducted = new Spent(
                            stay,
                            Math.min(losses, spending.losses()),
                            Math.min(accessibleLosses, spending.accessibleLosses()),
                            false);
                    return new DrawPriority(
                                    losses - deducted.losses(),
                                    accessibleLosses - deducted.accessibleLosses(),
                                    withoutSpent(stay).spent)
                            .withSpent(deducted);
                })
                .orElse(this);
    }

    private Optional<Spent> findSpent(ReservationId stay, boolean wasRefunded) {
        return spent.stream()
                .filter(each -> each.stay().equals(stay) && each.isRefunded() == wasRefunded)
                .findFirst();
    }

    private DrawPriority withSpent(Spent newest) {
        Stream<Spent> earlier = spent.stream().skip(Math.max(0, spent.size() + 1 - REFUNDABLE_WINS_MAX));
        return new DrawPriority(
                losses,
                accessibleLosses,
                Stream.concat(earlier, Stream.of(newest)).toList());
    }

    /** Adds this record to the hash. Unset fields are skipped. */
    void hashInto(StableHash hash) {
        if (losses > 0) {
            hash.add("losses").add(losses);
        }
        if (accessibleLosses > 0) {
            hash.add("accessible losses").add(accessibleLosses);
        }
        spent.forEach(each -> hash.add(each.stay().value())
                .add(each.losses())
                .add(each.accessibleLosses())
                .add(each.isRefunded()));
    }
}
