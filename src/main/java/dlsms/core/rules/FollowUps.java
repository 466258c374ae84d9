package dlsms.core.rules;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawPriority;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The changes that follow from a decision's events and need the state that these leave, from level 4 on. */
final class FollowUps {

    /** A stay that was interrupted sooner than this after its start returns its draw priority. */
    private static final Duration HARDLY_USED = Duration.ofMinutes(30);

    private final RuleContext context;
    private final Consumer<SeatEvent> happens;
    private final List<SeatEvent> applied = new ArrayList<>();

    private FollowUps(RuleContext context, Consumer<SeatEvent> happens) {
        this.context = context;
        this.happens = happens;
    }

    /**
     * Applies the changes that follow from events.
     *
     * @param events the decision's events, which have already been applied
     * @param happens applies an event to the state
     * @return the further events that were applied
     */
    static List<SeatEvent> apply(RuleContext context, List<SeatEvent> events, Consumer<SeatEvent> happens) {
        var followUps = new FollowUps(context, happens);
        for (SeatEvent event : events) {
            if (event instanceof SeatEvent.Changed changed) {
                followUps.follow(changed);
            }
        }
        return followUps.applied;
    }

    private void follow(SeatEvent.Changed changed) {
        if (changed.record() instanceof Reservation after) {
            if (changed.before().isEmpty()) {
                after.party().confirmedGuests().forEach(this::withdrawIfBlocked);
                if (changed.cause() == Cause.UNDONE) {
                    spendAgain(after, after.user());
                    after.party().guests().forEach(guest -> spendAgain(after, guest.user()));
                }
            } else if (changed.before().get() instanceof Reservation before
                    && before.status().isOpen()
                    && !after.status().isOpen()) {
                settleDrawPriority(changed.cause(), after, after.user());
                after.party().guests().forEach(guest -> settleDrawPriority(changed.cause(), after, guest.user()));
                if (changed.cause() == Cause.COMPLETED) {
                    PartyPresence.staysOn(context, before).ifPresent(this::apply);
                } else if (changed.cause() == Cause.NO_SHOW && context.has(Behaviour.PARTY_PRESENCE)) {
                    after.party().confirmedGuests().forEach(guest -> rememberMissed(after, guest));
                }
            }
        } else if (changed.record() instanceof User user) {
            if (user.standing().blocked()) {
                withdrawIfBlocked(user.id());
            }
        } else if (changed.cause() == Cause.SEAT_REPORT_ENDED) {
            ClosingRules.offerFreeTime(context, (Seat) changed.record()).forEach(this::apply);
        }
    }

    private void rememberMissed(Reservation room, UserId guest) {
        var missed = new AccountHistory.MissedMeeting(room.id(), room.slot().end());
        context.state()
                .user(guest)
                .filter(user -> !user.isErased())
                .ifPresent(user -> apply(SeatEvent.Changed.updated(
                        Cause.USE_COUNTED,
                        user,
                        user.with(user.standing().history().with(missed)))));
    }

    /** Withdraws a blocked guest's confirmations. Rooms that are in use keep them. */
    private void withdrawIfBlocked(UserId guest) {
        if (GuestChecks.isBlocked(context, guest)) {
            context.state()
                    .parties()
                    .confirmedBy(guest)
                    .filter(room -> room.status() == Reservation.Status.CONFIRMED)
                    .toList()
                    .forEach(room -> apply(PartyRules.declined(context, room, guest)));
        }
    }

    private void settleDrawPriority(Cause cause, Reservation over, UserId member) {
        Optional<User> user = context.state().user(member);
        if (user.isEmpty()
                || over.isContinued()
                || user.get().standing().history().drawPriority().spent().isEmpty()) {
            return;
        }
        DrawPriority priority = user.get().standing().history().drawPriority();
        boolean mayResume = over.details().stay().resumableUntil().isPresent();
        if (wasTakenAway(cause, over)) {
            setPriority(user.get(), priority.returned(over.stayId(), mayResume));
        } else if (!mayResume || over.checkedIn().isPresent()) {
            setPriority(user.get(), priority.settled(over.stayId()));
        }
    }

    private void spendAgain(Reservation resumed, UserId member) {
        context.state()
                .user(member)
                .ifPresent(user -> setPriority(
                        user, user.standing().history().drawPriority().resumed(resumed.stayId())));
    }

    private void setPriority(User user, DrawPriority priority) {
        AccountHistory history = user.standing().history();
        if (!priority.equals(history.drawPriority())) {
            apply(SeatEvent.Changed.updated(Cause.DRAW_LOSSES_COUNTED, user, user.with(history.with(priority))));
        }
    }

    /** Returns whether the library or a fault ended the stay before it was of use. */
    private static boolean wasTakenAway(Cause cause, Reservation over) {
        if (over.details().interrupted()) {
            return !over.status().blocks() || over.staySlot().length().compareTo(HARDLY_USED) < 0;
        }
        boolean isByStaff = cause == Cause.CANCELLED
                && over.details().stay().resumableUntil().isEmpty();
        return over.checkedIn().isEmpty()
                && (isByStaff
                        || cause == Cause.APPROVAL_REFUSED
                        || cause == Cause.NOT_APPROVED
                        || cause == Cause.CHECK_IN_IMPOSSIBLE);
    }

    private void apply(SeatEvent event) {
        happens.accept(event);
        applied.add(event);
    }
}
