package dlsms.feature.loans;

import dlsms.core.seat.Allocation;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.LoanPeriods;
import dlsms.service.Result;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service layer for loans and loan places. Thread-safe. */
public final class Loans {

    private static final Logger LOG = LoggerFactory.getLogger(Loans.class);

    private final Gateway gateway;

    public Loans(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A loan place with its current and future loans and the allocations that include it. */
    public record PlaceView(LoanPlace place, List<Integer> loans, List<Integer> allocations) {}

    /**
     * A view of a loan as of {@code now}.
     *
     * @param holder empty if the account or the name was removed
     */
    public record LoanView(Loan loan, LoanPlace place, Optional<User> holder, Instant now, boolean canExtendLate) {

        public static LoanView of(SeatState state, Loan loan, Instant now) {
            return new LoanView(
                    loan,
                    state.loans().place(loan.place()).orElseThrow(),
                    state.user(loan.user()),
                    now,
                    state.canExtendLate(loan, now));
        }
    }

    /**
     * Selects the loans to list.
     *
     * @param after the loan number after which the list begins
     */
    public record Query(String branch, Filter filter, String typed, int after, int max) {}

    /** A filter for lists of loans. The constants have the same meaning as in the API. */
    public enum Filter {
        OPEN,
        WITHOUT_KEY,
        OVERDUE,
        ALL;

        boolean has(Loan loan, Instant now) {
            return switch (this) {
                case OPEN -> loan.isOpen(now);
                case WITHOUT_KEY -> !loan.isOver(now) && !loan.key().isOut();
                case OVERDUE -> loan.isOverdue(now);
                case ALL -> true;
            };
        }
    }

    /** The number of places that were added, and the number skipped because they already existed. */
    public record Added(int added, int skipped) {}

    public CompletableFuture<Result<Added>> addPlaces(
            Call call, Scope where, LoanPlace.Kind kind, String typed, List<SeatId> seats) {
        boolean areSeats = kind == LoanPlace.Kind.SEAT;
        return LabelRanges.read(typed)
                .flatMap(labels -> Inputs.check(
                                Inputs.required(TextRule.BRANCH, where.branch()),
                                areSeats
                                        ? Inputs.text(TextRule.AREA, where.area())
                                        : Inputs.required(TextRule.AREA, where.area()),
                                Inputs.unless(
                                        areSeats != seats.isEmpty(),
                                        "seat_ids",
                                        "seat_ids belongs to the kind SEAT, and that kind needs it"),
                                Inputs.unless(
                                        areSeats == labels.isEmpty(),
                                        "labels",
                                        "lockers and carrels need labels, and seats have their own"),
                                LoanInputs.limit("allocationPlacesMax", seats.size(), LoanLimits.ALLOCATION_PLACES_MAX))
                        .map(valid -> new LoanCommand.AddLoanPlaces(where.branch(), where.area(), kind, labels, seats)))
                .then(command -> gateway.propose(
                        call,
                        command,
                        Outcome.Imported.class,
                        done -> new Added(done.added(), command.labels().size() + seats.size() - done.added())));
    }

    public CompletableFuture<Result<List<PlaceView>>> places(Call call, String branch) {
        Instant now = gateway.now();
        return gateway.readBranch(call, branch, (state, name) -> {
            LoanBook book = state.loans();
            List<Allocation> running =
                    book.recentAllocations().filter(each -> each.isRunning(now)).toList();
            return book.places().stream()
                    .filter(place -> place.branch().equals(name))
                    .map(place -> new PlaceView(
                            place,
                            book.loansAt(place.number())
                                    .filter(loan -> !loan.isOver(now))
                                    .map(Loan::number)
                                    .toList(),
                            running.stream()
                                    .filter(each -> each.holds(place.number(), now))
                                    .map(Allocation::number)
                                    .toList()))
                    .toList();
        });
    }

    public CompletableFuture<Result<LoanPlace>> setOutOfOrder(Call call, int place, boolean outOfOrder) {
        return gateway.change(call, new LoanCommand.SetOutOfOrder(place, outOfOrder), LoanPlace.class)
                .thenApply(result -> result.map(changed -> {
                    LOG.info("event=loan-place-changed place={} out_of_order={}", place, outOfOrder);
                    return changed;
                }));
    }

    public CompletableFuture<Result<LoanPlace>> removePlace(Call call, int place) {
        return gateway.change(call, new LoanCommand.RemoveLoanPlace(place), LoanPlace.class);
    }

    public CompletableFuture<Result<LoanView>> lend(Call call, LoanCommand.Lend command) {
        // The reason is attached to every event of the command, so users whose reservations are cancelled would see it.
        boolean leaksReason =
                command.cancelReservations() && !call.actor().reason().isEmpty();
        return Inputs.check(
                        LoanPeriods.check(command.days(), command.extensionDays()),
                        Inputs.unless(
                                !leaksReason,
                                "reason",
                                "reason must be empty with cancel_reservations, because others would read it"))
                .then(valid -> write(call, command));
    }

    public CompletableFuture<Result<LoanView>> handOver(Call call, int loan, String key, boolean isCode) {
        return Inputs.check(
                        Inputs.text(TextRule.KEY, key),
                        Inputs.unless(
                                !isCode || key.isBlank(), "key", "key must be empty for a code, which is never stored"))
                .then(valid -> write(call, new LoanCommand.HandOver(loan, TypedText.clean(key), isCode)));
    }

    public CompletableFuture<Result<LoanView>> takeBack(Call call, int loan, boolean lost) {
        return write(call, new LoanCommand.TakeBack(loan, lost));
    }

    public CompletableFuture<Result<LoanView>> remind(Call call, int loan) {
        return write(call, new LoanCommand.Remind(loan));
    }

    public CompletableFuture<Result<LoanView>> extend(Call call, int loan, Optional<LocalDate> last) {
        return write(call, new LoanCommand.ExtendLoan(loan, last));
    }

    public CompletableFuture<Result<LoanView>> end(Call call, int loan, boolean atDesk) {
        return write(call, new LoanCommand.EndLoan(loan, atDesk));
    }

    private CompletableFuture<Result<LoanView>> write(Call call, LoanCommand command) {
        return gateway.change(call, command, Loan.class)
                .thenCompose(written ->
                        gateway.readAfter(call, written, (state, loan) -> LoanView.of(state, loan, gateway.now())));
    }

    /** Lists the loans of a branch, ordered by number. */
    public CompletableFuture<Result<List<LoanView>>> list(Call call, Query query) {
        Instant now = gateway.now();
        var search = new DeskSearch(query.typed());
        return gateway.readBranch(
                call,
                query.branch(),
                (state, name) -> state.loans().loans().stream()
                        .filter(loan ->
                                loan.number() > query.after() && query.filter().has(loan, now))
                        .map(loan -> LoanView.of(state, loan, now))
                        .filter(view -> view.place().branch().equals(name))
                        .filter(view -> search.finds(
                                view.holder(),
                                view.place().label(),
                                view.loan().key().name()))
                        .limit(query.max())
                        .toList());
    }

    /** Lists the loans of a user, newest first. */
    public CompletableFuture<Result<List<LoanView>>> of(Call call, UserId user) {
        Instant now = gateway.now();
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(
                        call,
                        state -> state.loans()
                                .loansOf(user)
                                .map(loan -> LoanView.of(state, loan, now))
                                .filter(view ->
                                        call.actor().maySee(user, view.place().branch()))
                                .toList()
                                .reversed()));
    }
}
