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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The changes that follow from a decision's events and need the state that these leave, from level 4 on. */
final class FollowUps {

    /** A stay that was interrupted sooner than this after its start returns its draw priority. */
    private static final Duration HARDLY_USED = Duration.ofMinutes(30);

    /** More reservations than a seat has in a day. */
    private static final int GAPS_MAX = 100;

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
            } else {
                follow(changed.cause(), (Reservation) changed.before().get(), after);
            }
        } else if (changed.record() instanceof User user) {
            if (user.standing().blocked()) {
                withdrawIfBlocked(user.id());
            }
        } else if (changed.cause() == Cause.SEAT_REPORT_ENDED) {
            offerReportedTime((Seat) changed.before().orElseThrow());
        }
    }

    private void follow(Cause cause, Reservation before, Reservation after) {
        if (before.status().isOpen() != after.status().isOpen() || cause == Cause.NO_SHOW_WITHDRAWN) {
            settleDrawPriority(cause, after, after.user());
            after.party().guests().forEach(guest -> settleDrawPriority(cause, after, guest.user()));
        }
        if (!before.status().isOpen() || !context.has(Behaviour.PARTY_PRESENCE)) {
            return;
        }
        if (cause == Cause.COMPLETED) {
            PartyPresence.staysOn(context, before).ifPresent(this::apply);
        } else if (cause == Cause.NO_SHOW) {
            after.party().confirmedGuests().forEach(guest -> rememberMissed(after, guest));
        } else if (cause == Cause.REPORTED_EMPTY && !before.isAway()) {
            inUse(after)
                    .flatMap(room -> PartyPresence.reportedEmpty(context, room))
                    .ifPresent(this::apply);
        } else if (!before.party().confirmedGuests().equals(after.party().confirmedGuests())) {
            context.state()
                    .reservation(after.id())
                    .flatMap(room -> RemovedGuests.removed(context, before, room))
                    .ifPresent(this::apply);
            inUse(after)
                    .flatMap(room -> PartyPresence.membersChanged(context, before, room))
                    .ifPresent(this::apply);
        }
    }

    /** Returns the reservation as it is after all events, if it is checked in. */
    private Optional<Reservation> inUse(Reservation changed) {
        return context.state().reservation(changed.id()).filter(room -> room.status() == Reservation.Status.CHECKED_IN);
    }

    /** Offers the seat from now, and after each of its reservations that ends within the ended report's period. */
    private void offerReportedTime(Seat reported) {
        Seat seat = context.state().seat(reported.id()).orElseThrow();
        Instant end = reported.details().report().orElseThrow().period().end();
        Stream<Instant> later =
                context.state().schedule(seat.id()).orElseThrow().after(context.now(), GAPS_MAX).stream()
                        .map(each -> each.slot().end())
                        .filter(end::isAfter);
        Stream.concat(Stream.of(context.now()), later)
                .toList()
                .forEach(from -> ClosingRules.offerFreeTime(context, seat, from).forEach(this::apply));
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
        } else if (cause != Cause.NO_SHOW
                && (!mayResume || over.checkedIn().isPresent())) { // otherwise it may be undone or withdrawn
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
    private boolean wasTakenAway(Cause cause, Reservation over) {
        boolean isByLibrary = switch (cause) {
            case CANCELLED -> over.details().stay().resumableUntil().isEmpty();
            case APPROVAL_REFUSED, NOT_APPROVED, CHECK_IN_IMPOSSIBLE -> true;
            case NO_SHOW_WITHDRAWN -> context.now().isBefore(over.slot().end());
            default -> false;
        };
        Reservation used = over.asUsed();
        return (isByLibrary || over.details().interrupted())
                && (!used.status().blocks() || used.staySlot().length().compareTo(HARDLY_USED) < 0);
    }

    private void apply(SeatEvent event) {
        happens.accept(event);
        applied.add(event);
    }
}
