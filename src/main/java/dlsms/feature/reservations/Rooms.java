package dlsms.feature.reservations;

import dlsms.core.seat.Guest;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.RateLimiter;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Manages the guests of reservations and the approval of reservations by staff. Thread-safe. */
public final class Rooms {

    /** The name of the limit that is reported to a user who has named too many guests without an account. */
    static final String UNKNOWN_GUESTS_MAX = "unknownGuestsMax";

    private static final int UNKNOWN_AT_ONCE = 20;
    private static final Duration UNKNOWN_EACH = Duration.ofSeconds(30);
    private static final int ACCOUNTS_MAX = 100_000;
    private static final int PEOPLE_MAX = 1_000;
    private static final int INVITATIONS_SHOWN_MAX = 100;
    private static final int APPROVALS_SHOWN_MAX = 1_000;

    private final Gateway gateway;

    // Limits attempts with unknown guests, so that users cannot probe who has an account.
    private final RateLimiter<UserId> unknownGuests =
            new RateLimiter<>(System::nanoTime, UNKNOWN_AT_ONCE, UNKNOWN_EACH, ACCOUNTS_MAX);

    private final InvitationLimit invitations;

    public Rooms(Gateway gateway) {
        this.gateway = gateway;
        this.invitations = new InvitationLimit(gateway);
    }

    /**
     * Finds the accounts of guests.
     *
     * @param people the size of the party; 0 to count the host and the guests
     * @param named the guests' student IDs or email addresses
     */
    public CompletableFuture<Result<PartyWish>> wish(Call call, UserId host, int people, List<String> named) {
        return guests(call, host, people, named)
                .thenApply(result -> result.map(all -> {
                    var once = new LinkedHashMap<UserId, Guest>();
                    all.forEach(guest -> once.putIfAbsent(guest.user(), guest));
                    return new PartyWish(people, List.copyOf(once.values()));
                }));
    }

    /**
     * Like {@link #wish}, for a dry run, of which nobody is notified. Its result must not reveal that an ID and an
     * address belong to one person, so other accounts stand in for all guests.
     */
    public CompletableFuture<Result<PartyWish>> trial(Call call, UserId host, int people, List<String> named) {
        return guests(call, host, people, named)
                .thenCompose(result -> result.then(all -> all.isEmpty()
                        ? CompletableFuture.completedFuture(Result.ok(new PartyWish(people, all)))
                        : gateway.read(
                                call.here(result.index()),
                                state -> new PartyWish(
                                        people,
                                        state.users().stream()
                                                .filter(user -> !user.id().equals(host))
                                                .limit(all.size())
                                                .map(user -> Guest.invited(user.id(), false))
                                                .toList()))));
    }

    /** Returns the guests as the host entered them, without blanks and repetitions. */
    static List<String> entered(List<String> named) {
        var once = new LinkedHashMap<String, String>();
        named.stream()
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .forEach(each -> once.putIfAbsent(TypedText.key(each), each));
        return List.copyOf(once.values());
    }

    /** Runs a write that invites the party's guests, unless the host has invited one of them too often. */
    <T> CompletableFuture<Result<T>> inviting(
            Call call, UserId host, PartyWish party, Supplier<CompletableFuture<Result<T>>> write) {
        return invitations.limit(call, host, party.guests(), write);
    }

    private static Optional<Failure> validate(int people, List<String> typed) {
        if (people < 0 || people > PEOPLE_MAX) {
            return Optional.of(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "people", "people is 1 to " + PEOPLE_MAX));
        }
        if (typed.size() > PartyWish.GUESTS_MAX) {
            return Optional.of(new Failure.Rejected(Refusal.limitReached("guestsMax", PartyWish.GUESTS_MAX)));
        }
        return typed.stream()
                .flatMap(each -> Inputs.text(TextRule.GUEST, each).stream())
                .findFirst();
    }

    private CompletableFuture<Result<List<Guest>>> guests(Call call, UserId host, int people, List<String> named) {
        List<String> typed = entered(named);
        return Inputs.check(validate(people, typed))
                .then(valid -> typed.isEmpty()
                        ? CompletableFuture.completedFuture(Result.ok(List.of()))
                        : find(call, host, typed));
    }

    private CompletableFuture<Result<List<Guest>>> find(Call call, UserId host, List<String> typed) {
        long waitMillis = unknownGuests.waitMillis(call.actor().user());
        if (waitMillis > 0) {
            return CompletableFuture.completedFuture(Result.failed(new Failure.Busy(UNKNOWN_GUESTS_MAX, waitMillis)));
        }
        return gateway.read(call, state -> Result.each(typed, each -> guest(call, state, host, each)))
                .thenApply(result -> result.flatMap(found -> found));
    }

    private Result<Guest> guest(Call call, SeatState state, UserId host, String typed) {
        Optional<User> byId = state.userByStudentId(typed);
        Optional<Guest> guest = byId.or(() -> state.userWith(ProfileField.EMAIL, typed))
                .filter(user -> !user.id().equals(host) && !user.isErased())
                .filter(user -> !OwnIds.isProgram(user.studentId()) && !OwnIds.isScreen(user.studentId()))
                .map(user -> Guest.invited(user.id(), byId.isEmpty()));
        if (guest.isEmpty()) {
            unknownGuests.spend(call.actor().user());
        }
        return guest.map(Result::ok)
                .orElseGet(() -> Result.failed(new Failure.Rejected(Refusal.GUEST_UNKNOWN.rejected("guest", typed))));
    }

    public CompletableFuture<Result<Reservation>> change(Call call, ReservationId id, int people, List<String> named) {
        return gateway.read(call, state -> state.reservation(id))
                .thenCompose(read -> read.then(room -> {
                    UserId host =
                            room.map(Reservation::user).orElse(call.actor().user());
                    Party before = room.map(Reservation::party).orElse(Party.NONE);
                    return Inputs.check(Inputs.mayAskFor(call, host))
                            .then(valid -> wish(call, host, people, named))
                            .thenCompose(result -> result.then(wish -> invitations.limit(
                                    call,
                                    host,
                                    wish.guests().stream()
                                            .filter(guest ->
                                                    before.guest(guest.user()).isEmpty())
                                            .toList(),
                                    () -> gateway.change(
                                            call,
                                            new PartyCommand.ChangeParty(
                                                    id, withDeclines(people, wish.guests(), before)),
                                            Reservation.class))));
                }));
    }

    /**
     * Keeps the guests who have declined, so that they don't count towards the number of people and can't be invited
     * again. Those whom the host leaves out are dropped only if the list is full.
     */
    private static PartyWish withDeclines(int people, List<Guest> named, Party before) {
        var all = new LinkedHashMap<UserId, Guest>();
        named.forEach(guest -> all.put(guest.user(), guest));
        before.guests().stream()
                .filter(guest ->
                        guest.hasDeclined() && (all.containsKey(guest.user()) || all.size() < PartyWish.GUESTS_MAX))
                .forEach(guest -> all.put(guest.user(), guest));
        return new PartyWish(people, List.copyOf(all.values()));
    }

    /** Returns the open reservations to which a user is invited, ordered by start. */
    public CompletableFuture<Result<List<Reservations.Detail>>> invitations(Call call, UserId guest) {
        return Inputs.check(Inputs.mayAskFor(call, guest))
                .then(valid -> gateway.read(
                        call,
                        state -> state.parties().invitationsOf(guest).stream()
                                .sorted(Comparator.comparing(Reservation::slot, Slot.ORDER))
                                .map(each -> Reservations.detail(state, each))
                                .filter(each ->
                                        call.actor().maySee(guest, each.seat().branch()))
                                .limit(INVITATIONS_SHOWN_MAX)
                                .toList()));
    }

    public CompletableFuture<Result<Reservation>> answer(
            Call call, ReservationId id, UserId guest, boolean accepts, boolean wholeSeries) {
        return gateway.change(
                call, new PartyCommand.AnswerInvitation(id, guest, accepts, wholeSeries), Reservation.class);
    }

    /** Returns the reservations of a branch that await approval, ordered by deadline. */
    public CompletableFuture<Result<List<Reservations.Detail>>> approvals(Call call, String branch) {
        return gateway.readBranch(
                call,
                branch,
                (state, name) -> state.parties()
                        .awaitingApproval()
                        .map(each -> Reservations.detail(state, each))
                        .filter(each -> each.seat().branch().equals(name))
                        .limit(APPROVALS_SHOWN_MAX)
                        .toList());
    }

    public CompletableFuture<Result<Reservation>> decide(
            Call call, ReservationId id, boolean approves, boolean wholeSeries) {
        return gateway.change(call, new PartyCommand.DecideApproval(id, approves, wholeSeries), Reservation.class);
    }
}
