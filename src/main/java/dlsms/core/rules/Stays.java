package dlsms.core.rules;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Stay;
import dlsms.core.seat.value.Level;
import java.time.Instant;
import java.util.Optional;

/** Links the reservations of a {@link Stay}. Below level 3 they are linked only by their origin. */
final class Stays {

    private Stays() {}

    /** Marks a reservation that another one replaces. */
    static Reservation continued(RuleContext context, Reservation old) {
        return with(context, old, new Stay(old.details().stay().start(), Optional.empty(), true));
    }

    /** Returns {@code next} as the continuation of {@code old}, with its guests, approval and proof of presence. */
    static Reservation continuing(RuleContext context, Reservation old, Reservation next) {
        Optional<Instant> start = Optional.of(old.staySlot().start()).filter(context.now()::isAfter);
        return with(context, next.with(ReservationDetails.movedFrom(old)), new Stay(start, Optional.empty(), false));
    }

    /** Returns {@code over} with the right to undo its end, unless somebody else has ended it. */
    static Reservation givenBack(RuleContext context, Reservation before, Reservation over) {
        var resumable = new Stay(
                before.details().stay().start(), Optional.of(before.slot().end()), false);
        return context.actor().user().equals(before.user()) ? with(context, over, resumable) : over;
    }

    private static Reservation with(RuleContext context, Reservation reservation, Stay stay) {
        return context.isFrom(Level.THREE)
                ? reservation.with(reservation.details().with(stay))
                : reservation;
    }
}
