package dlsms.term.judge;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks the {@link Promise}s from the people's side. It reads the library's settings, what pages and messages show,
 * and the {@link Facts}, but knows nothing of how the rules decide.
 */
public final class Judge {

    private final Observations seen;
    private final PenaltyCheck penalties;
    private final Shares shares;
    private final List<Consumer<Step>> checks;

    public Judge(SeatState state, Facts facts) {
        seen = new Observations(state, facts);
        penalties = new PenaltyCheck(seen);
        shares = new Shares(seen);
        checks = List.of(
                penalties::check,
                new LossCheck(seen)::check,
                new LimitCheck(seen)::check,
                new EvasionCheck(seen)::check,
                new ChoiceCheck(seen)::check,
                new WasteCheck(seen)::check,
                shares::check,
                new RequestCheck(seen)::check,
                new MessageCheck(seen)::check);
    }

    /** Judges a command. Call it right after the command was applied. */
    public void observe(Step step) {
        seen.record(step);
        checks.forEach(check -> check.accept(step));
    }

    /** Judges an arrival at a seat where somebody already sits. */
    public void observeMeetingAtSeat(Reservation arriving, ReservationId sitting, Instant time) {
        penalties.checkHolders(arriving, sitting, time);
    }

    /** Judges what needs a whole term. */
    public void conclude() {
        shares.conclude();
    }

    public Shares shares() {
        return shares;
    }

    /** Returns the first finding of each kind, earliest first. */
    public List<Finding> findings() {
        return seen.findings.values().stream()
                .sorted(Comparator.comparing(Finding::time))
                .toList();
    }
}
