package dlsms.core.rules.seating;

import dlsms.core.model.Actor;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.TurnoverChecks;
import java.time.Instant;
import java.util.List;

/** Lists the seats among which {@link SeatChooser} would choose. The booking rules are not checked. */
public final class MatchingFreeSeats {

    private MatchingFreeSeats() {}

    /** @param criteria only its first preference is used, which must name a known place */
    public static List<Seat> of(LibraryState state, SeatCriteria criteria, Instant now) {
        RuleContext context = new RuleContext(state, Actor.SYSTEM, now).forSlot(criteria.slot());
        SeatFilter keepsTurnovers =
                SeatFilter.of(seat -> TurnoverChecks.allows(context, criteria.user(), seat, criteria.slot()));
        return new SeatSearch(context, criteria, criteria.preferences().getFirst(), false, keepsTurnovers).freeSeats();
    }
}
