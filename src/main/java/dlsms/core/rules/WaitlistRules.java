package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules for joining and leaving the waitlist. {@link OfferRules} decides who is notified of a free seat. */
final class WaitlistRules {

    private final Policy policy;

    WaitlistRules(Policy policy) {
        this.policy = policy;
    }

    Decision join(RuleContext context, SeatCommand.JoinWaitlist command) {
        Optional<Seat> seat = command.seat().flatMap(context.state()::seat);
        var entry = new WaitlistEntry(
                new WaitlistId(context.state().lastIds().waitlist() + 1),
                command.user(),
                command.seat(),
                seat.map(Seat::branch).orElseGet(() -> context.branch(command.branch())),
                command.desired(),
                command.end(),
                context.now(),
                Optional.empty(),
                Optional.empty(),
                command.seat().isPresent() || command.area().isEmpty() ? "" : context.area(command.area()));
        return joiningRefused(context, command, seat)
                .or(() -> noSuchArea(context.state(), entry))
                .or(() -> entry.span().flatMap(span -> spanRefused(context, entry, span)))
                .map(Decision::of)
                .orElseGet(() -> add(context, entry));
    }

    /** Adds an entry for a preference that the rules allow, but whose seats are all taken. */
    Decision join(RuleContext context, SeatWish wish, SeatPreference preference) {
        return add(
                context,
                new WaitlistEntry(
                        new WaitlistId(context.state().lastIds().waitlist() + 1),
                        wish.user(),
                        preference.seat(),
                        preference.place().branch(),
                        Optional.of(wish.slot().start()),
                        Optional.of(wish.slot().end()),
                        context.now(),
                        Optional.empty(),
                        Optional.empty(),
                        preference.seat().isPresent() ? "" : preference.place().area(),
                        Optional.of(Preferences.needs(context.state(), wish, preference))));
    }

    private Decision add(RuleContext context, WaitlistEntry entry) {
        return waitsAlready(context.state(), entry)
                .or(() -> full(context.state(), entry.user()))
                .map(Decision::of)
                .orElseGet(() -> joined(context, entry));
    }

    private Decision joined(RuleContext context, WaitlistEntry entry) {
        List<SeatEvent> events = new ArrayList<>();
        roomFor(context.state(), entry.user()).ifPresent(oldest -> events.addAll(left(context, oldest)));
        events.add(SeatEvent.Changed.added(Cause.WAITLIST_JOINED, entry));
        return new Decision(new Outcome.WaitlistJoined(entry), List.copyOf(events));
    }

    /** Returns the existing entry if the user joins again with the same request. */
    private static Optional<Outcome> waitsAlready(SeatState state, WaitlistEntry entry) {
        return !state.has(Behaviour.IDEMPOTENT_WAITLIST_JOIN)
                ? Optional.empty()
                : state.waitlistOf(entry.user()).stream()
                        .filter(other -> other.notified().isEmpty() && other.isLike(entry))
                        .findFirst()
                        .map(Outcome.WaitlistJoined::new);
    }

    private Optional<Outcome> joiningRefused(
            RuleContext context, SeatCommand.JoinWaitlist command, Optional<Seat> seat) {
        if (!context.actor().mayActFor(command.user())) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (!context.hasAccount(command.user())) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (command.seat().isPresent() && seat.isEmpty()) {
            return Optional.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (seat.filter(found -> found.details().retired()).isPresent()) {
            return Optional.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
        }
        if (command.seat().isEmpty() && command.branch().isBlank()) {
            return Optional.of(Refusal.SEAT_OR_BRANCH_NEEDED.rejected());
        }
        return Optional.empty();
    }

    private static Optional<Outcome> noSuchArea(SeatState state, WaitlistEntry entry) {
        return entry.area().isEmpty()
                        || SpanOffers.seats(state, entry).findAny().isPresent()
                ? Optional.empty()
                : Optional.of(Refusal.AREA_UNKNOWN.rejected());
    }

    /** Refuses an entry for a time at which the user could never reserve a seat. */
    static Optional<Outcome> spanRefused(RuleContext context, WaitlistEntry entry, Slot span) {
        List<Optional<Outcome.Rejected>> refusals = context.state()
                .seatIndex()
                .firstOfEachArea(SpanOffers.numbers(context.state(), entry))
                .map(seat -> Eligibility.refused(
                        context.by(entry.user()), seat, new SeatRequest(BookingPath.WAIT, entry.user(), span)))
                .toList();
        if (refusals.isEmpty()) {
            return Optional.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        return refusals.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : refusals.getFirst().map(refused -> refused);
    }

    private Optional<Outcome> full(SeatState state, UserId user) {
        // Waitlist numbers are never reused, so they can run out.
        if (state.lastIds().waitlist() == Integer.MAX_VALUE) {
            return Optional.of(Refusal.limitReached("waitlistNumbersMax", Integer.MAX_VALUE));
        }
        if (roomFor(state, user).isPresent()) {
            return Optional.empty();
        }
        if (state.waitlistOf(user).size() >= policy.waitlistEntriesPerUserMax()) {
            return Optional.of(Refusal.limitReached("waitlistEntriesPerUserMax", policy.waitlistEntriesPerUserMax()));
        }
        if (state.waitlistEntries() >= policy.waitlistEntriesMax()) {
            return Optional.of(Refusal.limitReached("waitlistEntriesMax", policy.waitlistEntriesMax()));
        }
        return Optional.empty();
    }

    /** Returns the user's oldest notified entry if it must be removed to make room for a new one. */
    private Optional<WaitlistEntry> roomFor(SeatState state, UserId user) {
        List<WaitlistEntry> entries = state.waitlistOf(user);
        boolean full = entries.size() >= policy.waitlistEntriesPerUserMax()
                || state.waitlistEntries() >= policy.waitlistEntriesMax();
        return full
                ? entries.stream().filter(entry -> entry.notified().isPresent()).findFirst()
                : Optional.empty();
    }

    Decision leave(RuleContext context, SeatCommand.LeaveWaitlist command) {
        Optional<WaitlistEntry> entry = context.state().waitlistEntry(command.entry());
        if (entry.isEmpty()) {
            return Decision.of(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected());
        }
        if (!context.actor().mayActFor(entry.get().user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return new Decision(new Outcome.WaitlistLeft(entry.get()), left(context, entry.get()));
    }

    /** Removes the waitlist entry, and passes its offer, if any, to the next waiting user. */
    private static List<SeatEvent> left(RuleContext context, WaitlistEntry entry) {
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.removed(Cause.WAITLIST_LEFT, entry));
        events.addAll(OfferRules.declined(context, entry, new DoneSoFar()));
        return List.copyOf(events);
    }

    /** Notifies the longest-waiting user that staff consider the seat free. The requested time is ignored. */
    Decision notify(RuleContext context, SeatCommand.Notify command) {
        Optional<Seat> seat = context.state().seat(command.seat());
        if (seat.isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        String message = command.message().isBlank() ? OfferRules.SEAT_AVAILABLE : command.message();
        return context.state()
                .waitlist()
                .oldest(seat.get())
                .map(entry -> notified(context, entry, seat.get(), message))
                .orElseGet(() -> Decision.of(new Outcome.NobodyWaits()));
    }

    private static Decision notified(RuleContext context, WaitlistEntry waiter, Seat seat, String message) {
        WaitlistEntry entry = waiter.notifiedAt(context.now());
        String studentId =
                context.state().user(entry.user()).map(User::studentId).orElse("");
        return Decision.of(
                new Outcome.Notified(entry, studentId, message),
                SeatEvent.WaiterNotified.of(waiter, entry, seat.id(), message));
    }
}
