package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.LimitPeriod;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What reservations of the past would have met under other rules. No-shows and blocked accounts are not looked at. One
 * thread.
 */
public final class RuleTrial {

    /** No rule for a day or a week counts what ended longer ago. */
    private static final Duration COUNTED = Duration.ofDays(8);

    private final SeatState state;
    private final boolean countsMonths;
    private final SortedMap<UserId, List<Reservation>> accepted = new TreeMap<>();

    /** @param state with the rules that are to be tried, and without reservations */
    public RuleTrial(SeatState state) {
        this.state = state;
        this.countsMonths = state.rules().all().stream()
                .anyMatch(rules -> LimitPeriod.MONTH.isLimitedBy(rules) || LimitPeriod.TERM.isLimitedBy(rules));
    }

    /** Returns the last reservation of a stay as if it had been made for the whole stay in the first place. */
    public static Reservation asWholeStay(Reservation last) {
        if (last.details().stay().start().isEmpty()) {
            return last;
        }
        Instant created = ReservationDetails.Origin.of(last).created();
        Slot stay = last.staySlot();
        return new Reservation(
                last.id(),
                last.user(),
                last.seat(),
                stay,
                last.status(),
                created,
                last.checkedIn().map(any -> stay.start()),
                Optional.empty(),
                last.details());
    }

    /** Why it would not have been made. To be asked in the order in which they were made. */
    public Optional<Outcome.Rejected> refused(Reservation made) {
        List<Reservation> before = accepted.computeIfAbsent(made.user(), user -> new ArrayList<>());
        if (!countsMonths) {
            before.removeIf(each -> each.slot().end().plus(COUNTED).isBefore(made.created()));
        }
        var context = new RuleContext(state, new Actor(made.user(), Role.STUDENT, ""), made.created());
        boolean satDown = made.checkedIn().equals(Optional.of(made.created()));
        var request = new SeatRequest(satDown ? BookingPath.SIT_DOWN : BookingPath.RESERVE, made.user(), made.slot())
                .after(before);
        Optional<Outcome.Rejected> refused =
                state.seat(made.seat()).flatMap(seat -> Eligibility.refusedByRules(context, seat, request));
        if (refused.isEmpty()) {
            boolean isUncounted = request.isUncounted(context.rules(made));
            before.add(made.confirmed().with(ReservationDetails.USUAL.withUncounted(isUncounted)));
        }
        return refused;
    }
}
