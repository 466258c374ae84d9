package dlsms.feature.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.core.model.value.UserId;
import dlsms.feature.settings.ChangePreview;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.LoanPeriods;
import dlsms.service.RecipientCounter;
import dlsms.service.Recipients;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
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
    public record LoanView(
            Loan loan, LoanPlace place, Optional<User> holder, Instant now, boolean canExtendLate, boolean awaitsKey) {

        public static LoanView of(LibraryState state, Loan loan, Instant now) {
            return new LoanView(
                    loan,
                    state.loans().place(loan.place()).orElseThrow(),
                    state.user(loan.user()),
                    now,
                    state.canExtendLate(loan, now),
                    !loan.isOver(now) && state.awaitsKey(loan));
        }
    }

    /**
     * Selects the loans to list.
     *
     * @param after the loan number after which the list begins
     */
    public record Query(String branch, Filter filter, String searchText, int after, int max) {}

    /** A filter for lists of loans. The constants have the same meaning as in the API. */
    public enum Filter {
        OPEN,
        WITHOUT_KEY,
        OVERDUE,
        UNUSED,
        ALL;

        boolean matches(LoanBook book, Loan loan, Instant now) {
            return switch (this) {
                case OPEN -> loan.isOpen(now);
                case WITHOUT_KEY -> !loan.isOver(now) && !loan.key().isOut();
                case OVERDUE -> loan.isOverdue(now);
                case UNUSED ->
                    loan.isUnused(now)
                            && book.place(loan.place()).flatMap(LoanPlace::seat).isPresent();
                case ALL -> true;
            };
        }
    }

    /** The number of places that were added, and the number skipped because they already existed. */
    public record AddResult(int added, int skipped) {}

    public AddResult addPlaces(Call call, Scope scope, LoanPlace.Kind kind, String labelList, List<SeatId> seats) {
        boolean areSeats = kind == LoanPlace.Kind.SEAT;
        List<String> labels = LabelRanges.parse(labelList);
        Inputs.check(
                Inputs.required(TextRule.BRANCH, scope.branch()),
                areSeats ? Inputs.text(TextRule.AREA, scope.area()) : Inputs.required(TextRule.AREA, scope.area()),
                Inputs.require(
                        areSeats != seats.isEmpty(),
                        "seat_ids",
                        "seat_ids belongs to the kind SEAT, and that kind needs it"),
                Inputs.require(
                        areSeats == labels.isEmpty(),
                        "labels",
                        "lockers and carrels need labels, and seats have their own"),
                LoanInputs.checkLimit("allocationPlacesMax", seats.size(), LoanLimits.ALLOCATION_PLACES_MAX));
        var command = new LoanCommand.AddLoanPlaces(scope.branch(), scope.area(), kind, labels, seats);
        int added = gateway.propose(call, command, Outcome.Imported.class).added();
        return new AddResult(added, command.labels().size() + seats.size() - added);
    }

    public List<PlaceView> places(Call call, String branch) {
        Instant now = gateway.now();
        return gateway.readBranch(call, branch, (state, name) -> {
            LoanBook book = state.loans();
            List<Allocation> runningAllocations = book.unarchivedAllocations()
                    .filter(each -> each.isRunning(now))
                    .toList();
            return book.places().stream()
                    .filter(place -> place.branch().equals(name))
                    .map(place -> new PlaceView(
                            place,
                            book.loansAt(place.number())
                                    .filter(loan -> !loan.isOver(now))
                                    .map(Loan::number)
                                    .toList(),
                            runningAllocations.stream()
                                    .filter(each -> each.holdsPlace(place.number(), now))
                                    .map(Allocation::number)
                                    .toList()))
                    .toList();
        });
    }

    public LoanPlace setOutOfOrder(Call call, int place, boolean outOfOrder) {
        LoanPlace changed = gateway.change(call, new LoanCommand.SetOutOfOrder(place, outOfOrder), LoanPlace.class);
        LOG.info("event=loan-place-changed place={} out_of_order={}", place, outOfOrder);
        return changed;
    }

    public LoanPlace removePlace(Call call, int place) {
        return gateway.change(call, new LoanCommand.RemoveLoanPlace(place), LoanPlace.class);
    }

    public LoanView lend(Call call, LoanCommand.Lend command) {
        // The request must not give a reason if the loan cancels reservations. The reason is attached to every event of
        // the command, so the owners of those reservations would see why somebody else got the loan.
        boolean leaksReason =
                command.cancelReservations() && !call.actor().reason().isEmpty();
        Inputs.check(
                LoanPeriods.check(command.days(), command.extensionDays()),
                Inputs.require(
                        !leaksReason,
                        "reason",
                        "reason must be empty with cancel_reservations, because others would read it"));
        return write(call, command);
    }

    /** Previews the effect of {@link #lend} on reservations. */
    ChangePreview preview(Call call, LoanCommand.Lend command) {
        Inputs.check(LoanPeriods.check(command.days(), command.extensionDays()));
        return ChangePreview.of(gateway, call, command);
    }

    public LoanView issueKey(Call call, int loan, String key, boolean isCode) {
        Inputs.check(
                Inputs.text(TextRule.KEY, key),
                Inputs.require(!isCode || key.isBlank(), "key", "key must be empty for a code, which is never stored"));
        return write(call, new LoanCommand.HandOver(loan, TypedText.clean(key), isCode));
    }

    public LoanView returnKey(Call call, int loan, boolean isLost) {
        return write(call, new LoanCommand.TakeBack(loan, isLost));
    }

    public record Reminder(LoanView loan, Recipients recipients) {}

    public Reminder remind(Call call, int number) {
        Loan loan = gateway.change(call, new LoanCommand.Remind(number), Loan.class);
        List<LibraryEvent> events = List.of(LibraryEvent.Changed.updated(Cause.KEY_REMINDED, loan, loan));
        return gateway.read(call.withLocalRead(), state -> {
            Instant now = gateway.now();
            Recipients recipients = new RecipientCounter()
                    .addEvents(state, call.actor(), now, events)
                    .counts();
            return new Reminder(LoanView.of(state, loan, now), recipients);
        });
    }

    public LoanView extend(Call call, int loan, Optional<LocalDate> lastDay) {
        return write(call, new LoanCommand.ExtendLoan(loan, lastDay));
    }

    public LoanView end(Call call, int loan, boolean isAtDesk) {
        return write(call, new LoanCommand.EndLoan(loan, isAtDesk));
    }

    public LoanView recordUse(Call call, int loan) {
        return write(call, new LoanCommand.RecordUse(loan));
    }

    public LoanView reportOccupied(Call call, int loan) {
        return write(call, new LoanCommand.ReportOccupied(loan));
    }

    private LoanView write(Call call, LoanCommand command) {
        Loan loan = gateway.change(call, command, Loan.class);
        return gateway.read(call.withLocalRead(), state -> LoanView.of(state, loan, gateway.now()));
    }

    /** Lists the loans of a branch, ordered by number. */
    public List<LoanView> list(Call call, Query query) {
        Instant now = gateway.now();
        var search = new DeskSearch(query.searchText());
        return gateway.readBranch(
                call,
                query.branch(),
                (state, name) -> state.loans().loans().stream()
                        .filter(loan ->
                                loan.number() > query.after() && query.filter().matches(state.loans(), loan, now))
                        .map(loan -> LoanView.of(state, loan, now))
                        .filter(view -> view.place().branch().equals(name))
                        .filter(view -> search.matches(
                                view.holder(),
                                view.place().label(),
                                view.loan().key().name()))
                        .limit(query.max())
                        .toList());
    }

    /** Lists the loans of a user, newest first. */
    public List<LoanView> listForUser(Call call, UserId user) {
        Instant now = gateway.now();
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        return gateway.read(
                call,
                state -> state.loans()
                        .loansOf(user)
                        .map(loan -> LoanView.of(state, loan, now))
                        .filter(view -> call.actor().maySee(user, view.place().branch()))
                        .toList()
                        .reversed());
    }
}
