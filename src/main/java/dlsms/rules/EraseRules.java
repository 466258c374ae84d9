package dlsms.rules;

import dlsms.seat.AccountFlag;
import dlsms.seat.AccountHistory;
import dlsms.seat.AccountStanding;
import dlsms.seat.Cause;
import dlsms.seat.Outcome;
import dlsms.seat.Policy;
import dlsms.seat.Profile;
import dlsms.seat.Refusal;
import dlsms.seat.Reservation;
import dlsms.seat.Role;
import dlsms.seat.SeatCommand;
import dlsms.seat.SeatEvent;
import dlsms.seat.User;
import dlsms.seat.WaitlistEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Erasing what is known of a person. Their number stays, and so does what was reserved under it. */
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
        MessageRules.withdrawn(context, command.user()).ifPresent(events::add);
        User nobody = nobody(user.get(), context.now());
        // The event must not say who it was either.
        events.add(SeatEvent.Changed.updated(Cause.USER_ERASED, nobody, nobody));
        return new Decision(new Outcome.Changed(nobody), List.copyOf(events));
    }

    private static List<SeatEvent> leaves(RuleContext context, List<Reservation> open, List<WaitlistEntry> waiting) {
        var done = new DoneSoFar();
        List<SeatEvent> events = new ArrayList<>();
        waiting.forEach(entry -> {
            done.hadTurn(entry); // they are told of nothing any more
            events.add(SeatEvent.Changed.removed(Cause.WAITLIST_LEFT, entry));
        });
        waiting.forEach(entry -> events.addAll(OfferRules.declined(context, entry, done)));
        for (Reservation reservation : open) {
            Cause cause = reservation.status() == Reservation.Status.CHECKED_IN ? Cause.ENDED : Cause.CANCELLED;
            events.add(SeatEvent.Changed.updated(cause, reservation, ChangeRules.left(context, reservation)));
            events.addAll(OfferRules.seatFreed(context, reservation, done));
        }
        return events;
    }

    /** An account without a name that nobody can sign in to. */
    static User nobody(User user, Instant now) {
        var standing = new AccountStanding(
                Profile.EMPTY,
                List.of(AccountFlag.BLOCKED),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(now),
                List.of(),
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(user.id(), User.ERASED + user.number(), "", "", Role.STUDENT, user.created(), standing);
    }
}
