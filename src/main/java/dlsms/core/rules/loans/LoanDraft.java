package dlsms.core.rules.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.seating.Displacement;
import dlsms.core.rules.waitlist.OfferWithdrawals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects one log entry's changes to loans and allocations, and returns records with these changes applied. The seats'
 * lent periods are derived from the final records.
 */
final class LoanDraft {

    /** The maximum number of past loan periods that a seat keeps for reports. */
    private static final int PAST_PERIODS_MAX = 50;

    private final RuleContext context;
    private final LoanBook loanBook;
    private final List<LibraryEvent> events = new ArrayList<>();
    private final SortedMap<Integer, Loan> loans = new TreeMap<>();
    private final SortedMap<Integer, Allocation> allocations = new TreeMap<>();
    private final SortedMap<Integer, Application> applications = new TreeMap<>();
    private final SortedMap<Integer, LoanPlace> newPlaces = new TreeMap<>();
    private final SortedSet<Integer> withdrawnLoans = new TreeSet<>();
    private final SortedSet<Integer> changedPlaces = new TreeSet<>();
    private final SortedMap<Integer, Boolean> outOfOrderByPlace = new TreeMap<>(); // places that broke or were repaired

    LoanDraft(RuleContext context) {
        this.context = context;
        this.loanBook = context.state().loans();
    }

    RuleContext context() {
        return context;
    }

    Instant now() {
        return context.now();
    }

    /** Returns the loan records as they were before this log entry. */
    LoanBook loanBook() {
        return loanBook;
    }

    Loan loan(int number) {
        return Optional.ofNullable(loans.get(number))
                .or(() -> loanBook.loan(number))
                .orElseThrow();
    }

    Allocation allocation(int number) {
        return Optional.ofNullable(allocations.get(number))
                .or(() -> loanBook.allocation(number))
                .orElseThrow();
    }

    Application currentVersion(Application known) {
        return applications.getOrDefault(known.number(), known);
    }

    <R extends LoanRecord> R add(Cause cause, R record) {
        events.add(LibraryEvent.Changed.added(cause, record));
        return track(record);
    }

    <R extends LoanRecord> R update(Cause cause, R before, R after) {
        events.add(LibraryEvent.Changed.updated(cause, before, after));
        return track(after);
    }

    void remove(Cause cause, LoanRecord record) {
        events.add(LibraryEvent.Changed.removed(cause, record));
    }

    /** Adds a loan place. Unlike marking a place as repaired, adding one never takes its seat out of maintenance. */
    LoanPlace addPlace(LoanPlace place) {
        events.add(LibraryEvent.Changed.added(Cause.LOAN_PLACE_ADDED, place));
        newPlaces.put(place.number(), place);
        return place.outOfOrder() ? track(place) : place;
    }

    /** Deletes a loan, even one that has not ended, and frees its place. */
    void withdraw(Loan loan) {
        remove(Cause.LOAN_WITHDRAWN, loan);
        withdrawnLoans.add(loan.number());
        markPlaceChanged(loan.place());
    }

    Stream<Loan> loansAt(int place) {
        return Stream.concat(
                loanBook.loansAt(place)
                        .filter(loan -> !loans.containsKey(loan.number()) && !withdrawnLoans.contains(loan.number())),
                loans.values().stream().filter(loan -> loan.place() == place));
    }

    private <R extends LoanRecord> R track(R record) {
        switch (record) {
            case Loan loan -> {
                loans.put(loan.number(), loan);
                markPlaceChanged(loan.place());
            }
            case Allocation allocation -> allocations.put(allocation.number(), allocation);
            case Application application -> applications.put(application.number(), application);
            case LoanPlace place -> {
                outOfOrderByPlace.put(place.number(), place.outOfOrder());
                markPlaceChanged(place.number());
            }
        }
        return record;
    }

    /** Records that an allocation has gained or lost the place. */
    void markPlaceChanged(int place) {
        changedPlaces.add(place);
    }

    /** Returns the periods in which loans and allocations hold the place. */
    Stream<Slot> committedPeriods(int place) {
        Stream<Allocation> currentAllocations = Stream.concat(
                loanBook.unarchivedAllocations().filter(each -> !allocations.containsKey(each.number())),
                allocations.values().stream());
        return Stream.concat(
                loansAt(place).flatMap(loan -> loan.heldPeriod().stream()),
                currentAllocations.filter(each -> each.holdsPlace(place, now())).map(Allocation::period));
    }

    /** Returns why the place can't be lent for the rest of the slot. Seat reservations are ignored. */
    Optional<Outcome.Rejected> checkLendable(LoanPlace place, Slot slot) {
        if (place.outOfOrder()
                || seat(place)
                        .filter(seat -> seat.isClosedIndefinitelyBefore(slot.end()))
                        .isPresent()) {
            return Optional.of(Refusal.PLACE_OUT_OF_ORDER.rejected(
                    "place", context.state().places().titleOf(place)));
        }
        return committedPeriods(place.number()).anyMatch(context.remainingSlot(slot)::overlaps)
                ? Optional.of(Refusal.PLACE_PROMISED.rejected(
                        "place", context.state().places().titleOf(place)))
                : Optional.empty();
    }

    /** Like {@link #checkLendable}, but also refuses a seat that is reserved. */
    Optional<Outcome.Rejected> checkLendableAndUnreserved(LoanPlace place, Slot slot) {
        return checkLendable(place, slot)
                .or(() -> seat(place)
                        .filter(seat -> new Displacement(context)
                                        .addSeatChange(seat, seat.withLentPeriods(List.of(slot)))
                                        .affectedCount()
                                > 0)
                        .map(seat -> Refusal.PLACE_PROMISED.rejected(
                                "place", context.state().places().titleOf(place))));
    }

    Optional<Seat> seat(LoanPlace place) {
        return place.seat().flatMap(context.state()::seat);
    }

    /** Returns the decision of a command that can't affect reservations, or whose caller handles them. */
    Decision toDecision(LoanRecord record) {
        return new Decision(new Outcome.Changed(record), events());
    }

    /** Returns the events of changes that can't affect reservations. */
    List<LibraryEvent> events() {
        return withSeatEvents(seatChangeEvents());
    }

    /** Returns the decision of a command that may move, shorten or cancel reservations. */
    Decision toDecision(LoanRecord record, boolean cancelReservations, Policy policy) {
        List<LibraryEvent.Changed> seats = seatChangeEvents();
        var displacement = new Displacement(context);
        seats.forEach(each -> displacement.addSeatChange((Seat) each.before().orElseThrow(), (Seat) each.record()));
        if (!cancelReservations) {
            // The reason is meant for the loan's holder, but those who move would read it too.
            int blockingCount =
                    context.actor().reason().isEmpty() ? displacement.losses().size() : displacement.affectedCount();
            if (blockingCount > 0) {
                return Decision.of(Refusal.SEAT_HAS_RESERVATIONS.rejected(blockingCount));
            }
        }
        if (displacement.affectedCount() > policy.duePerTickMax()) {
            return Decision.of(Refusal.limitReached("duePerTickMax", policy.duePerTickMax()));
        }
        events.addAll(displacement.createEvents());
        return new Decision(new Outcome.Changed(record), withSeatEvents(seats));
    }

    private List<LibraryEvent> withSeatEvents(List<LibraryEvent.Changed> seats) {
        List<LibraryEvent> allEvents = new ArrayList<>(events);
        for (LibraryEvent.Changed seat : seats) {
            allEvents.add(seat);
            allEvents.addAll(OfferWithdrawals.withdrawOffers(context, (Seat) seat.record()));
        }
        return List.copyOf(allEvents);
    }

    private List<LibraryEvent.Changed> seatChangeEvents() {
        return changedPlaces.stream()
                .flatMap(place -> loanBook
                        .place(place)
                        .or(() -> Optional.ofNullable(newPlaces.get(place)))
                        .flatMap(this::seat)
                        .map(seat -> seatChange(seat, place))
                        .stream())
                .filter(changed -> !changed.before().equals(changed.after()))
                .toList();
    }

    /**
     * Returns the event that updates a seat to match its loan place. While the place is out of order, the seat is in
     * maintenance, so that nobody reserves a broken desk.
     */
    private LibraryEvent.Changed seatChange(Seat seat, int place) {
        Seat after = seat.withLentPeriods(lentPeriods(seat, place));
        if (context.has(Behaviour.WAITLIST_TIMERS) && isLentNow(seat) && !isLentNow(after)) {
            after = after.withLoanEnded(now()); // this event leads to the offer, so no tick has to
        }
        return outOfOrderByPlace.containsKey(place)
                ? LibraryEvent.Changed.updated(
                        Cause.SEAT_CHANGED,
                        seat,
                        SeatChange.builder()
                                .maintenance(outOfOrderByPlace.get(place))
                                .build()
                                .applyTo(after))
                : LibraryEvent.Changed.updated(Cause.SEAT_LENT, seat, after);
    }

    private boolean isLentNow(Seat seat) {
        return seat.details().lent().stream().anyMatch(period -> period.contains(now()));
    }

    /**
     * Returns the seat's lent periods: its stored past ones, and the future ones derived from loans and allocations.
     */
    private List<Slot> lentPeriods(Seat seat, int place) {
        var future = new Slot(now(), Instant.MAX);
        List<Slot> mergedPeriods = new ArrayList<>();
        Stream.concat(
                        seat.details().lent().stream().flatMap(slot -> slot.without(future)),
                        committedPeriods(place).filter(future::overlaps).map(future::intersection))
                .sorted(Slot.ORDER)
                .forEach(slot -> {
                    boolean touchesPrevious = !mergedPeriods.isEmpty()
                            && !slot.start().isAfter(mergedPeriods.getLast().end());
                    mergedPeriods.add(
                            touchesPrevious ? mergedPeriods.removeLast().union(slot) : slot);
                });
        int pastCount = (int)
                mergedPeriods.stream().filter(slot -> !future.overlaps(slot)).count();
        return mergedPeriods.subList(Math.max(0, pastCount - PAST_PERIODS_MAX), mergedPeriods.size());
    }
}
