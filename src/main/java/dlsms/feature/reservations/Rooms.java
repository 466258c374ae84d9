package dlsms.feature.reservations;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.TextRule;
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
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the guests of reservations and the approval of reservations by staff. Thread-safe. */
public final class Rooms {

    private static final Logger LOG = LoggerFactory.getLogger(Rooms.class);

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

    /** A guest, and the student ID or address that the host entered. */
    private record Named(String typed, Guest guest) {}

    /**
     * What the host has entered for a new reservation.
     *
     * @param people the size of the party; 0 to count the host and the guests
     * @param guests the guests' student IDs or email addresses
     */
    record Form(int people, List<String> guests, String roomAnswer) {

        Form {
            roomAnswer = roomAnswer.strip();
        }

        PartyWish with(List<Guest> found) {
            return new PartyWish(people, found, roomAnswer);
        }
    }

    /** The party for a dry run, and its guests as the host entered them. */
    record Trial(PartyWish party, List<String> entered) {}

    /**
     * Finds the accounts of guests and runs a write that invites them, unless the host has invited one too often.
     *
     * @param show turns the outcome of an earlier attempt into the result; see {@link Gateway#orFirstOutcome}
     */
    <T> CompletableFuture<Result<T>> invite(
            Call call,
            UserId host,
            Form form,
            Function<PartyWish, CompletableFuture<Result<T>>> write,
            Function<Result<Outcome>, CompletableFuture<Result<T>>> show) {
        CompletableFuture<Result<T>> attempt = guests(call, host, form)
                .thenCompose(result -> result.map(found -> entries(found, Party.NONE))
                        .then(guests -> invitations.limit(call, host, guests, () -> write.apply(form.with(guests)))))
                .whenComplete((result, error) -> {
                    if (!form.roomAnswer().isEmpty() && result instanceof Result.Ok<T>) {
                        LOG.info("event=room-question-answered");
                    }
                });
        return gateway.orFirstOutcome(call, attempt, show);
    }

    /**
     * Finds the party for a dry run. Its result must not reveal at any level that an ID and an address belong to one
     * person, so other accounts stand in for all guests.
     */
    CompletableFuture<Result<Trial>> trial(Call call, UserId host, Form form) {
        return guests(call, host, form)
                .thenCompose(result -> result.then(all -> all.isEmpty()
                        ? CompletableFuture.completedFuture(Result.ok(new Trial(form.with(List.of()), List.of())))
                        : gateway.read(
                                call.here(result.index()),
                                state -> new Trial(
                                        form.with(standIns(state, host, all.size())),
                                        all.stream().map(Named::typed).toList()))));
    }

    private static List<Guest> standIns(SeatState state, UserId host, int count) {
        return state.users().stream()
                .filter(user -> !user.id().equals(host))
                .limit(count)
                .map(user -> Guest.invited(user, false))
                .toList();
    }

    /** Returns the entries of the new guest list. Below level 3 a user has only one, which keeps its identifier. */
    private List<Guest> entries(List<Named> found, Party before) {
        List<Guest> guests = found.stream().map(Named::guest).toList();
        return gateway.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER)
                ? guests
                : distinct(guests, Guest::user).stream()
                        .map(guest -> before.guest(guest.user()).orElse(guest).unanswered())
                        .toList();
    }

    private static <T, K> List<T> distinct(List<T> all, Function<T, K> key) {
        var once = new LinkedHashMap<K, T>();
        all.forEach(each -> once.putIfAbsent(key.apply(each), each));
        return List.copyOf(once.values());
    }

    /** Returns what the host sees, and can enter again, in place of an ID or address that has changed. */
    static String placeholder(Party party, Guest guest) {
        return "#" + (party.guests().indexOf(guest) + 1);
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

    private CompletableFuture<Result<List<Named>>> guests(Call call, UserId host, Form form) {
        return Inputs.check(
                        Inputs.text(TextRule.ROOM_ANSWER, form.roomAnswer()),
                        form.roomAnswer().isEmpty() ? Optional.empty() : gateway.tooNew(Behaviour.ROOM_QUESTIONS))
                .then(valid -> guests(call, host, form.people(), form.guests(), Party.NONE));
    }

    private CompletableFuture<Result<List<Named>>> guests(
            Call call, UserId host, int people, List<String> named, Party before) {
        List<String> typed = named.stream()
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
        return Inputs.check(validate(people, typed))
                .then(valid -> typed.isEmpty()
                        ? CompletableFuture.completedFuture(Result.ok(List.of()))
                        : find(call, host, typed, before));
    }

    private CompletableFuture<Result<List<Named>>> find(Call call, UserId host, List<String> typed, Party before) {
        long waitMillis = unknownGuests.waitMillis(call.actor().user());
        if (waitMillis > 0) {
            return CompletableFuture.completedFuture(Result.failed(new Failure.Busy(UNKNOWN_GUESTS_MAX, waitMillis)));
        }
        return gateway.read(call, state -> Result.each(typed, each -> guest(call, state, host, each, before)))
                .thenApply(result -> result.flatMap(found -> found).map(all -> distinct(all, Named::guest)));
    }

    private Result<Named> guest(Call call, SeatState state, UserId host, String typed, Party before) {
        Optional<Guest> guest = byPlaceholder(state, before, typed).or(() -> byIdentifier(state, host, typed));
        if (guest.isEmpty()) {
            unknownGuests.spend(call.actor().user());
        }
        return guest.map(found -> Result.ok(new Named(typed, found)))
                .orElseGet(() -> Result.failed(new Failure.Rejected(Refusal.GUEST_UNKNOWN.rejected("guest", typed))));
    }

    private static Optional<Guest> byPlaceholder(SeatState state, Party party, String typed) {
        return party.guests().stream()
                .filter(guest -> placeholder(party, guest).equals(typed))
                .filter(guest -> guest.identifier(state.accounts().orErased(guest.user()))
                        .isEmpty())
                .map(Guest::unanswered)
                .findFirst();
    }

    private static Optional<Guest> byIdentifier(SeatState state, UserId host, String typed) {
        Optional<User> byId = state.userByStudentId(typed);
        return byId.or(() -> state.userWith(ProfileField.EMAIL, typed))
                .filter(user -> !user.id().equals(host) && !user.isErased())
                .filter(user -> !OwnIds.isProgram(user.studentId()) && !OwnIds.isScreen(user.studentId()))
                .map(user -> Guest.invited(user, byId.isEmpty()));
    }

    public CompletableFuture<Result<Reservation>> change(Call call, ReservationId id, int people, List<String> named) {
        return gateway.orFirstOutcome(
                call,
                resolveAndChange(call, id, people, named),
                first -> CompletableFuture.completedFuture(
                        first.map(outcome -> (Reservation) ((Outcome.Changed) outcome).record())));
    }

    private CompletableFuture<Result<Reservation>> resolveAndChange(
            Call call, ReservationId id, int people, List<String> named) {
        return gateway.read(call, state -> state.reservation(id))
                .thenCompose(read -> read.then(room -> {
                    UserId host =
                            room.map(Reservation::user).orElse(call.actor().user());
                    Party before = room.map(Reservation::party).orElse(Party.NONE);
                    return Inputs.check(Inputs.mayAskFor(call, host))
                            .then(valid -> guests(call, host, people, named, before))
                            .thenCompose(result -> result.then(found -> {
                                List<Guest> guests = entries(found, before);
                                List<Guest> added = guests.stream()
                                        .filter(guest -> before.entry(guest).isEmpty())
                                        .toList();
                                var command = new PartyCommand.ChangeParty(id, withDeclines(people, guests, before));
                                return invitations.limit(
                                        call, host, added, () -> gateway.change(call, command, Reservation.class));
                            }));
                }));
    }

    /**
     * Keeps the guests who have declined, so that they don't count towards the number of people and can't be invited
     * again. Those whom the host leaves out are dropped only if the list is full.
     */
    private static PartyWish withDeclines(int people, List<Guest> named, Party before) {
        var all = new LinkedHashMap<Guest, Guest>();
        named.forEach(guest -> all.put(guest.unanswered(), guest));
        before.guests().stream()
                .filter(guest -> guest.hasDeclined()
                        && (all.containsKey(guest.unanswered()) || all.size() < PartyWish.GUESTS_MAX))
                .forEach(guest -> all.put(guest.unanswered(), guest));
        return new PartyWish(people, List.copyOf(all.values()));
    }

    /** Returns the open reservations to which a user is invited, ordered by start. */
    public CompletableFuture<Result<List<Reservations.Detail>>> invitations(Call call, UserId guest) {
        return Inputs.check(Inputs.mayAskFor(call, guest))
                .then(valid -> gateway.read(call, state -> invitations(state, call.actor(), guest)));
    }

    /** Returns the guest's earliest invitations that the actor may see. */
    public static List<Reservations.Detail> invitations(SeatState state, Actor actor, UserId guest) {
        return state.parties().invitationsOf(guest).stream()
                .sorted(Comparator.comparing(Reservation::slot, Slot.ORDER))
                .map(each -> Reservations.detail(state, each))
                .filter(each -> actor.maySee(guest, each.seat().branch()))
                .limit(INVITATIONS_SHOWN_MAX)
                .toList();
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
