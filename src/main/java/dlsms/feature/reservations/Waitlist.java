package dlsms.feature.reservations;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The service layer for the waitlist. Thread-safe. */
public final class Waitlist {

    private static final Comparator<WaitlistEntry> NEWEST_FIRST = Comparator.comparing(WaitlistEntry::created)
            .thenComparing(WaitlistEntry::id)
            .reversed();

    /** The highest queue position that is counted. */
    private static final int PLACE_MAX = 1_000;

    private final Gateway gateway;

    public Waitlist(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The seat or place for which a user waits.
     *
     * @param branch empty to wait only for the seat
     * @param desiredTime empty for any time
     * @param endTime until when the seat is wanted; empty if it only needs to be free at the desired time
     * @param area an area of the branch; empty for any
     */
    public record Wish(Optional<SeatId> seat, String branch, String desiredTime, String endTime, String area) {

        public Wish(Optional<SeatId> seat, String branch, String desiredTime) {
            this(seat, branch, desiredTime, "", "");
        }
    }

    /** The waiting user who was notified of a free seat. */
    public record Told(UserId user, String studentId, String message) {}

    public CompletableFuture<Result<WaitlistEntry>> join(Call call, UserId user, Wish wish) {
        return Inputs.check(
                        Inputs.mayAskFor(call, user),
                        Inputs.text(TextRule.BRANCH, wish.branch()),
                        Inputs.text(TextRule.AREA, wish.area()),
                        seatOrBranch(wish))
                .flatMap(valid -> command(user, wish))
                .then(command ->
                        gateway.propose(call, command, Outcome.WaitlistJoined.class, Outcome.WaitlistJoined::entry));
    }

    /** Checks that the branch exists and the time has not passed. The original system's API skips this check. */
    public CompletableFuture<Result<Inputs.Success>> possible(Call call, Wish wish) {
        return gateway.read(
                        call, state -> wish.branch().isEmpty() || state.places().hasBranch(wish.branch()))
                .thenApply(result -> result.flatMap(known -> known
                        ? time("desired_time", wish.desiredTime()).flatMap(moment -> requireNotOver(wish, moment))
                        : Result.failed(new Failure.Rejected(Refusal.BRANCH_UNKNOWN.rejected()))));
    }

    /** Checks that the desired time has not passed. Requests with an end time are checked by the rules instead. */
    private Result<Inputs.Success> requireNotOver(Wish wish, Optional<Instant> moment) {
        boolean isOver = wish.endTime().isEmpty()
                && moment.filter(gateway.now()::isAfter).isPresent();
        return isOver
                ? Result.failed(new Failure.Rejected(Refusal.ALREADY_OVER.rejected()))
                : Result.ok(new Inputs.Success());
    }

    /**
     * A waitlist entry with its user and its position in the queue.
     *
     * @param place the position; 0 if the user is no longer waiting
     */
    public record Waiting(WaitlistEntry entry, User user, int place) {

        public static Waiting of(SeatState state, WaitlistEntry entry) {
            return new Waiting(entry, state.accounts().orErased(entry.user()), state.placeInQueue(entry, PLACE_MAX));
        }

        /** Returns the current state of a new entry, which may have been notified or removed since. */
        static Waiting ofJoined(SeatState state, WaitlistEntry entry) {
            return of(state, state.waitlistEntry(entry.id()).orElse(entry.notifiedAt(entry.created())));
        }
    }

    /**
     * Returns a branch's entries that are waiting or have an offer, oldest first, for staff.
     *
     * @param after only later entries are returned
     */
    public CompletableFuture<Result<List<Waiting>>> inBranch(Call call, String typed, WaitlistId after, int max) {
        return gateway.readBranch(
                call,
                typed,
                (state, branch) -> state.waitlistIn(branch, after, max).stream()
                        .map(entry -> Waiting.of(state, entry))
                        .toList());
    }

    /** Returns the view of an entry that was just removed from the waitlist. */
    public CompletableFuture<Result<Waiting>> left(Call call, Result<WaitlistEntry> left) {
        return gateway.readAfter(
                call,
                left,
                (state, entry) -> new Waiting(entry, state.accounts().orErased(entry.user()), 0));
    }

    /** Adds the user and the queue position to an entry that was just created. */
    public CompletableFuture<Result<Waiting>> placed(Call call, Result<WaitlistEntry> joined) {
        return gateway.readAfter(call, joined, Waiting::ofJoined);
    }

    /** Returns a user's entries with their queue positions, newest first, including those already notified. */
    public CompletableFuture<Result<List<Waiting>>> placesOf(Call call, UserId user) {
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(
                        call,
                        state -> visible(state, call.actor(), user)
                                .map(entry -> Waiting.of(state, entry))
                                .toList()));
    }

    /** Returns a user's entries, newest first, including those already notified. */
    public CompletableFuture<Result<List<WaitlistEntry>>> ofUser(Call call, UserId user) {
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(
                        call, state -> visible(state, call.actor(), user).toList()));
    }

    /** Returns the entries of a user that the reader may see, newest first. */
    public static Stream<WaitlistEntry> visible(SeatState state, Actor reader, UserId user) {
        return state.waitlistOf(user).stream()
                .filter(entry -> reader.maySee(
                        user,
                        entry.seat().flatMap(state::seat).map(Seat::branch).orElse(entry.branch())))
                .sorted(NEWEST_FIRST);
    }

    public CompletableFuture<Result<WaitlistEntry>> leave(Call call, WaitlistId id) {
        return gateway.propose(
                call, new SeatCommand.LeaveWaitlist(id), Outcome.WaitlistLeft.class, Outcome.WaitlistLeft::entry);
    }

    /**
     * Notifies the user who has waited longest for the seat or its branch.
     *
     * @param message the text to send; empty for the default
     * @return the notified user, or empty if nobody is waiting
     */
    public CompletableFuture<Result<Optional<Told>>> tell(Call call, SeatId seat, String message) {
        return Inputs.check(Inputs.text(TextRule.MESSAGE, message))
                .then(valid ->
                        gateway.propose(call, new SeatCommand.Notify(seat, message), Outcome.class, Waitlist::told));
    }

    private static Optional<Told> told(Outcome outcome) {
        return outcome instanceof Outcome.Notified notified
                ? Optional.of(new Told(notified.entry().user(), notified.studentId(), notified.message()))
                : Optional.empty();
    }

    private static Optional<Failure> seatOrBranch(Wish wish) {
        return wish.seat().isEmpty() && wish.branch().isBlank()
                ? Optional.of(new Failure.Rejected(Refusal.SEAT_OR_BRANCH_NEEDED.rejected()))
                : Optional.empty();
    }

    /** Builds the command to join the waitlist. An end time requires a desired time. */
    private Result<SeatCommand.JoinWaitlist> command(UserId user, Wish wish) {
        if (wish.desiredTime().isEmpty() && !wish.endTime().isEmpty()) {
            return Result.failed(Failure.Invalid.of(
                    Failure.Flaw.BAD_VALUE, "desired_time", "desired_time must be given where desired_end_time is"));
        }
        // Until the upgrade to level 2 is complete, ignore the area and wait for the whole branch.
        String area = gateway.has(Behaviour.WAITLIST_FOR_AREAS) ? wish.area() : "";
        return time("desired_time", wish.desiredTime())
                .flatMap(from -> time("desired_end_time", wish.endTime())
                        .map(to -> new SeatCommand.JoinWaitlist(user, wish.seat(), wish.branch(), from, to, area)));
    }

    private static Result<Optional<Instant>> time(String field, String text) {
        return text.isEmpty()
                ? Result.ok(Optional.empty())
                : Inputs.time(field, text).map(Optional::of);
    }
}
