package dlsms.core.rules.penalties;

import static dlsms.core.rules.penalties.Consequence.CANCELLATION_DEADLINE;
import static dlsms.core.rules.penalties.Consequence.DRAW_PRIORITY;
import static dlsms.core.rules.penalties.Consequence.LATE_CANCELLATION;
import static dlsms.core.rules.penalties.Consequence.LATE_RETURN;
import static dlsms.core.rules.penalties.Consequence.NO_SHOW;
import static dlsms.core.rules.penalties.Consequence.QUOTA;
import static dlsms.core.rules.penalties.Consequence.WAITLIST_POSITION;

import dlsms.core.model.value.Behaviour;
import dlsms.core.rules.context.Interruptions;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.Optional;

/**
 * The table of excuses: which reason waives which {@link Consequence}, and since when. {@link Excuses} finds the
 * reasons that apply. A released waiver never changes, so add another one with a new {@link Behaviour}.
 */
enum Excuse {
    /** The library or a fault took a part of the stay away; see {@link Interruptions}. */
    INTERRUPTED(
            waives(QUOTA, DRAW_PRIORITY),
            waives(NO_SHOW, LATE_RETURN, LATE_CANCELLATION, CANCELLATION_DEADLINE)
                    .since(Behaviour.INTERRUPTED_STAYS_EXCUSED)),
    /** The area's screens were off while the user needed a code to check in or return. */
    SCREENS_OFFLINE(waives(NO_SHOW, LATE_RETURN, LATE_CANCELLATION)),
    /** The seat has had an open report, by anybody, since the reservation's start. */
    SEAT_REPORTED(waives(NO_SHOW)),
    /** The user reported a problem with the seat during this reservation. */
    OWN_SEAT_REPORT(waives(LATE_RETURN).since(Behaviour.SEAT_REPORTS)),
    /** The room still awaits confirmations or approval. */
    PENDING(waives(LATE_CANCELLATION, CANCELLATION_DEADLINE)),
    /** The last guest confirmed so late that the host had less than the usual time to check in. */
    CONFIRMED_LATE(waives(NO_SHOW, LATE_CANCELLATION)),
    /** The host left before the guests, who can't check out. */
    LEFT_TO_GUESTS(waives(LATE_RETURN)),
    /** The reservation needed no check-in, so the user may never have come. */
    NO_CHECK_IN_NEEDED(waives(LATE_RETURN).since(Behaviour.LATE_RETURN_NEEDS_CHECK_IN)),
    /** The reservation was made after its own check-in deadline. */
    MADE_AFTER_CHECK_IN_DEADLINE(waives(NO_SHOW).since(Behaviour.LATE_RESERVATIONS_REFUSED)),
    /** The reservation was made after its own cancellation deadline. */
    MADE_AFTER_CANCELLATION_DEADLINE(waives(CANCELLATION_DEADLINE)),
    /** Staff or a closure cancelled the reservation. */
    CANCELLED_BY_LIBRARY(waives(DRAW_PRIORITY)),
    /** Staff refused the approval, or didn't decide in time. */
    NOT_APPROVED(waives(DRAW_PRIORITY)),
    /** An outage or a closure left no full check-in window. */
    CHECK_IN_IMPOSSIBLE(waives(DRAW_PRIORITY)),
    /** The seat was released although the user had come, and this became known before the reservation's end. */
    RELEASED_BY_MISTAKE(waives(DRAW_PRIORITY)),
    /** The offer was withdrawn before it expired, because the user could no longer take it. */
    OFFER_WITHDRAWN(waives(WAITLIST_POSITION));

    private record Waiver(List<Consequence> consequences, Optional<Behaviour> behaviour) {

        Waiver since(Behaviour introducedBy) {
            return new Waiver(consequences, Optional.of(introducedBy));
        }
    }

    private final List<Waiver> waivers;

    Excuse(Waiver... waivers) {
        this.waivers = List.of(waivers);
    }

    private static Waiver waives(Consequence... consequences) {
        return new Waiver(List.of(consequences), Optional.empty());
    }

    /** Returns whether this reason waives the consequence at the cluster's level. */
    boolean waives(RuleContext context, Consequence consequence) {
        for (Waiver waiver : waivers) {
            if (waiver.consequences().contains(consequence)) {
                return waiver.behaviour().map(context::has).orElse(true);
            }
        }
        return false;
    }
}
