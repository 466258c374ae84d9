package dlsms.core.rules.seating;

import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses a replacement seat without {@link Behaviour#UNIFIED_SEAT_RANKING}. Logs of released versions still need it;
 * today's rule is {@link SeatChooser#findReplacement}.
 */
public final class LegacyReplacements {

    /** Seats store no reports, so a seat is not used as a replacement for this long after the reporter has left it. */
    private static final Duration REPORT_DURATION = Duration.ofHours(1);

    private LegacyReplacements() {}

    /** Returns the seat that replaces a closed one. */
    public static Optional<Seat> afterClosure(RuleContext context, Seat closed, Predicate<Seat> isFree) {
        return equivalentSeats(context.state(), closed).stream().filter(isFree).findFirst();
    }

    /** Returns the seat that replaces one with a problem: the nearest on the floor plan that wasn't reported itself. */
    public static Optional<Seat> afterReport(RuleContext context, Seat reported, Predicate<Seat> isFree) {
        return equivalentSeats(context.state(), reported).stream()
                .sorted(Comparator.comparing((Seat seat) -> !reported.canReplace(seat))
                        .thenComparingLong(seat -> squaredDistance(reported, seat)))
                .filter(seat -> isFree.test(seat) && !wasReported(context, seat))
                .findFirst();
    }

    /** Returns the area's other seats with the same features, nearest number first. */
    private static List<Seat> equivalentSeats(LibraryState state, Seat closed) {
        return state.seats().stream()
                .filter(seat -> seat.branch().equals(closed.branch())
                        && seat.area().equals(closed.area())
                        && !seat.id().equals(closed.id())
                        && seat.canReplace(closed))
                .sorted(Comparator.comparingInt(seat -> Math.abs(seat.number() - closed.number())))
                .toList();
    }

    /** Returns the squared distance on the floor plan. Seats without a position come last. */
    private static long squaredDistance(Seat one, Seat replacementSeat) {
        return one.details()
                .position()
                .flatMap(from -> replacementSeat
                        .details()
                        .position()
                        .map(to -> square(from.x() - to.x()) + square(from.y() - to.y())))
                .orElse(Long.MAX_VALUE);
    }

    private static long square(long value) {
        return value * value;
    }

    private static boolean wasReported(RuleContext context, Seat seat) {
        return context
                .state()
                .schedule(seat.id())
                .orElseThrow()
                .reservationsEndingAfter(context.now().minus(REPORT_DURATION), Integer.MAX_VALUE)
                .stream()
                .anyMatch(each -> each.details().problem().isPresent());
    }
}
