package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Erases a user's personal data. The user's number and the past reservations under that number remain. */
final class EraseRules {

    private final Policy policy;

    EraseRules(Policy policy) {
        this.policy = policy;
    }

    Decision erase(RuleContext context, SeatCommand.EraseUser command) {
        if (context.actor().user().equals(command.user())) {
            return Decision.of(Refusal.OWN_ACCOUNT.rejected());
        }
        Optional<User> user = context.state().user(command.user());
        List<Reservation> open = context.state().reservationsOf(command.user()).stream()
                .filter(each -> each.status().isOpen())
                .toList();
        if (user.isEmpty()) {
            return Decision.of(Refusal.ACCOUNT_UNKNOWN.rejected());
        }
        if (open.size() > policy.duePerTickMax()) {
            return Decision.of(Refusal.limitReached("duePerTickMax", policy.duePerTickMax()));
        }
        List<SeatEvent> events = leaves(context, open, context.state().waitlistOf(command.user()));
        // Only clusters from level 2 on have guests, loans and messages.
        events.addAll(LoanRules.erased(context, command.user()));
        events.addAll(uninvited(context, command.user()));
        events.addAll(roomAnswersErased(context, command.user()));
        MessageRules.withdrawn(context, command.user()::equals).ifPresent(events::add);
        SeatEvent.Changed erased = erased(user.get(), context.now());
        events.add(erased);
        return new Decision(new Outcome.Changed(erased.record()), List.copyOf(events));
    }

    private static List<SeatEvent> leaves(RuleContext context, List<Reservation> open, List<WaitlistEntry> waiting) {
        var done = new DoneSoFar();
        List<SeatEvent> events = new ArrayList<>();
        waiting.forEach(entry -> {
            done.hadTurn(entry); // prevents offers to the erased user
            events.add(SeatEvent.Changed.removed(Cause.WAITLIST_LEFT, entry));
        });
        waiting.forEach(entry -> events.addAll(OfferRules.declined(context, entry, done)));
        for (Reservation reservation : open) {
            Cause cause = reservation.status() == Reservation.Status.CHECKED_IN ? Cause.ENDED : Cause.CANCELLED;
            events.add(SeatEvent.Changed.updated(
                    cause, reservation, ChangeRules.left(context, reservation).withoutRoomAnswer()));
            events.addAll(OfferRules.seatFreed(context, reservation, done));
        }
        return events;
    }

    /** Removes the user from all guest lists. The hosts keep their rooms, even if too few guests remain. */
    private List<SeatEvent> uninvited(RuleContext context, UserId user) {
        return context.state().parties().invitationsOf(user).stream()
                .limit(policy.duePerTickMax())
                .<SeatEvent>map(room -> SeatEvent.Changed.updated(
                        Cause.PARTY_CHANGED,
                        room,
                        room.with(room.details().with(room.party().without(user)))))
                .toList();
    }

    /**
     * Removes the answers from the user's completed reservations that are still in memory. The state machine removes
     * those in the history when it applies {@link Cause#USER_ERASED}.
     */
    static List<SeatEvent> roomAnswersErased(RuleContext context, UserId user) {
        return context.state().reservationsOf(user).stream()
                .filter(each -> !each.status().isOpen() && each.hasRoomAnswer())
                .<SeatEvent>map(room -> SeatEvent.Changed.updated(Cause.PARTY_CHANGED, room, room.withoutRoomAnswer()))
                .toList();
    }

    /** Returns the event that erases an account. The event itself contains no personal data. */
    static SeatEvent.Changed erased(User user, Instant now) {
        User nobody = User.nobody(user.id(), user.created(), now);
        return SeatEvent.Changed.updated(Cause.USER_ERASED, nobody, nobody);
    }
}
