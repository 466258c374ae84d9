package dlsms.feature.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.Application;
import dlsms.core.seat.DrawProgress;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service layer for allocations. Thread-safe. */
public final class Allocations {

    private static final Logger LOG = LoggerFactory.getLogger(Allocations.class);

    /** The maximum length of a pasted number: enough for a complete response of the drand randomness service. */
    private static final int PASTED_CHARS_MAX = 2_000;

    private final Gateway gateway;
    private final SecureRandom random = new SecureRandom();
    private final DrawRecords draws = new DrawRecords();

    public Allocations(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Selects the applications to list.
     *
     * @param afterRank the rank after which the list begins
     */
    public record Query(int allocation, Optional<Application.Status> status, String typed, int afterRank, int max) {}

    /** The staff members' entries of the draw's current public number. */
    public record Entries(boolean drawn, List<Entry> entries) {}

    /** @param number the entered number; empty unless the caller made the entry */
    public record Entry(String name, Instant time, String number) {}

    public CompletableFuture<Result<AllocationView>> announce(
            Call call, AllocationTerms terms, boolean cancelReservations) {
        return LoanInputs.check(terms)
                .then(valid -> gateway.read(call, state -> state.places().namedBranch(terms.branch())))
                .thenCompose(read -> read.flatMap(branch -> Result.of(branch, Refusal.BRANCH_UNKNOWN))
                        .then(branch ->
                                change(call, new AllocationCommand.Announce(terms.in(branch), cancelReservations))));
    }

    public CompletableFuture<Result<AllocationView>> takeOut(Call call, int allocation, int place, boolean out) {
        return change(call, new AllocationCommand.TakeOut(allocation, place, out));
    }

    public CompletableFuture<Result<AllocationView>> cancel(Call call, int allocation) {
        return change(call, new AllocationCommand.CancelAllocation(allocation));
    }

    private CompletableFuture<Result<AllocationView>> change(Call call, AllocationCommand command) {
        return gateway.change(call, command, Allocation.class)
                .thenCompose(written -> gateway.readAfter(
                        call, written, (state, changed) -> AllocationView.of(state, changed, gateway.now(), true)));
    }

    /** Lists the allocations that are not archived, newest first. */
    public CompletableFuture<Result<List<AllocationView>>> list(Call call) {
        Instant now = gateway.now();
        return gateway.read(
                call,
                state -> state.loans()
                        .recentAllocations()
                        .map(each -> AllocationView.of(state, each, now, false))
                        .toList()
                        .reversed());
    }

    public CompletableFuture<Result<AllocationView>> get(Call call, int allocation) {
        return read(call, allocation, (state, found) -> AllocationView.of(state, found, gateway.now(), true));
    }

    /** Returns the public record of a draw. The same instance is returned until the allocation changes. */
    public CompletableFuture<Result<DrawRecords.Draw>> draw(Call call, int allocation) {
        return read(call, allocation, (state, found) -> draws.of(state, found, gateway.now()));
    }

    private <R> CompletableFuture<Result<R>> read(
            Call call, int allocation, BiFunction<SeatState, Allocation, R> query) {
        return gateway.read(call, state -> state.loans().allocation(allocation).map(found -> query.apply(state, found)))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.ALLOCATION_UNKNOWN)));
    }

    /** Runs a query about an allocation, if the caller's rights apply to its branch. */
    private <R> CompletableFuture<Result<R>> readAsStaff(
            Call call, int allocation, BiFunction<SeatState, Allocation, R> query) {
        return read(
                        call,
                        allocation,
                        (state, found) -> Inputs.check(
                                        Inputs.worksAt(call, found.terms().branch()))
                                .map(valid -> query.apply(state, found)))
                .thenApply(result -> result.flatMap(found -> found));
    }

    public CompletableFuture<Result<ApplicationView>> apply(
            Call call, int allocation, List<Integer> wishes, boolean anyOther) {
        byte[] bytes = new byte[Ticket.CODE_BYTES];
        random.nextBytes(bytes);
        return LoanInputs.check(wishes, anyOther)
                .then(valid ->
                        write(call, new AllocationCommand.Apply(allocation, Ticket.code(bytes), wishes, anyOther)));
    }

    public CompletableFuture<Result<ApplicationView>> withdraw(Call call, int allocation) {
        return write(call, new AllocationCommand.Withdraw(allocation));
    }

    public CompletableFuture<Result<ApplicationView>> accept(Call call, AllocationCommand.Accept command) {
        return write(call, command);
    }

    public CompletableFuture<Result<ApplicationView>> removeTicket(Call call, int allocation, String code) {
        return write(call, new AllocationCommand.RemoveTicket(allocation, TypedText.key(code)));
    }

    private CompletableFuture<Result<ApplicationView>> write(Call call, AllocationCommand command) {
        return gateway.change(call, command, Application.class)
                .thenCompose(written -> gateway.readAfter(
                        call, written, (state, changed) -> ApplicationView.of(state, changed, gateway.now())));
    }

    /** Lists a user's applications, newest first. Before the draw, only the applicant can see an application. */
    public CompletableFuture<Result<List<ApplicationView>>> of(Call call, UserId user) {
        Instant now = gateway.now();
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(
                        call,
                        state -> visible(state, call.actor(), user)
                                .map(each -> ApplicationView.of(state, each, now))
                                .toList()
                                .reversed()));
    }

    /** Returns the applications of a user that the reader may see. */
    public static Stream<Application> visible(SeatState state, Actor reader, UserId user) {
        return state.loans()
                .applicationsOf(user)
                .filter(each -> state.loans()
                        .allocation(each.allocation())
                        .filter(allocation -> !allocation.archived()
                                && (allocation.isDrawn() || reader.user().equals(user))
                                && reader.maySee(user, allocation.terms().branch()))
                        .isPresent());
    }

    /** Lists applications in the order of the draw. */
    public CompletableFuture<Result<List<ApplicationView>>> list(Call call, Query query) {
        return readAsStaff(
                        call,
                        query.allocation(),
                        (state, found) ->
                                Optional.of(found).filter(Allocation::isDrawn).map(drawn -> list(state, drawn, query)))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.NOT_DRAWN_YET)));
    }

    private List<ApplicationView> list(SeatState state, Allocation allocation, Query query) {
        Instant now = gateway.now();
        var search = new DeskSearch(query.typed());
        List<ApplicationView> found = new ArrayList<>();
        ApplicationView.Rank rank = ApplicationView.Rank.FIRST;
        for (Application each : ApplicationView.inOrder(state, allocation.number())) {
            if (rank.rank() > query.afterRank()
                    && found.size() < query.max()
                    && query.status().stream().allMatch(ApplicationView.status(allocation, each, now)::equals)
                    && search.finds(state.user(each.user()), each.ticket().code())) {
                found.add(ApplicationView.of(state, each, rank, now));
            }
            rank = rank.after(each);
        }
        return found;
    }

    public CompletableFuture<Result<Entries>> enterNumber(
            Call call, int allocation, String pasted, boolean substitute) {
        return Inputs.check(Inputs.unless(
                        pasted.length() <= PASTED_CHARS_MAX,
                        "number",
                        "number is longer than " + PASTED_CHARS_MAX + " characters"))
                .then(valid -> gateway.change(
                        call, new AllocationCommand.EnterNumber(allocation, pasted, substitute), Allocation.class))
                .thenApply(result -> result.map(Allocations::logged))
                .thenCompose(
                        written -> gateway.readAfter(call, written, (state, changed) -> entries(call, state, changed)));
    }

    private static Allocation logged(Allocation entered) {
        DrawProgress draw = entered.draw();
        if (entered.isDrawn()) {
            LOG.info(
                    "event=allocation-drawn allocation={} tickets={} number={}",
                    entered.number(),
                    draw.freeze().orElseThrow().tickets(),
                    draw.drawn().orElseThrow().number());
        } else if (draw.entries().size() > 1) {
            LOG.warn(
                    "event=allocation-numbers-differ allocation={} entries={}",
                    entered.number(),
                    draw.entries().size());
        }
        return entered;
    }

    public CompletableFuture<Result<Entries>> entries(Call call, int allocation) {
        return readAsStaff(call, allocation, (state, found) -> entries(call, state, found));
    }

    private Entries entries(Call call, SeatState state, Allocation allocation) {
        return new Entries(
                allocation.isDrawn(),
                allocation.entriesAt(gateway.now()).stream()
                        .map(entry -> new Entry(
                                state.user(entry.by()).map(User::name).orElse(""),
                                entry.time(),
                                entry.by().equals(call.actor().user()) ? entry.number() : ""))
                        .toList());
    }
}
