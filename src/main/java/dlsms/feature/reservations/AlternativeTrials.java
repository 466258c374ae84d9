package dlsms.feature.reservations;

import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.service.Blocking;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Decides which candidates the caller can have, by trying the command that would take each. */
record AlternativeTrials(Trials trials, WantedSeats wanted) {

    /** How many reservations one read decides on. Each may be tried in up to three ways. */
    private static final int RESERVATIONS_PER_READ = 8;

    /** How many items are turned into candidates at a time, because a search usually ends early. */
    private static final int ITEMS_PER_STEP = 16;

    /** Returns the first accepted candidate. The candidates are computed outside the main loop. */
    <T> Optional<Alternative> firstAccepted(List<T> items, Function<T, List<Alternative>> candidatesOf) {
        return items.stream()
                .gather(Gatherers.windowFixed(ITEMS_PER_STEP))
                .map(step -> Blocking.compute(() ->
                        step.stream().map(candidatesOf).flatMap(List::stream).toList()))
                .flatMap(this::accepted)
                .findFirst();
    }

    Stream<Alternative> accepted(List<Alternative> candidates) {
        return trials.inReads(candidates, candidatesPerRead(), this::tryToTake);
    }

    /** Like {@link #accepted}, but a seat at which the caller may only sit down counts too. */
    Stream<Alternative> acceptedOrWalkIn(List<Alternative> candidates) {
        return trials.inReads(
                candidates,
                candidatesPerRead(),
                (state, candidate) -> tryToTake(state, candidate).or(() -> tryToSitDown(state, candidate)));
    }

    private int candidatesPerRead() {
        return Math.max(1, RESERVATIONS_PER_READ / wanted.together());
    }

    private Optional<Alternative> tryToTake(LibraryState state, Alternative candidate) {
        if (wanted.moved().isPresent()) {
            return mayMove(state, wanted.moved().get(), candidate) ? Optional.of(candidate) : Optional.empty();
        }
        if (mayReserve(state, candidate, wanted.criteria().party())) {
            return Optional.of(candidate);
        }
        PartyRequest party = smallestParty(state, candidate);
        return !party.equals(wanted.criteria().party()) && mayReserve(state, candidate, party)
                ? Optional.of(candidate.with(Alternative.Condition.PARTY))
                : Optional.empty();
    }

    private boolean mayMove(LibraryState state, Reservation moved, Alternative candidate) {
        SeatId seat = candidate.firstSeat().id();
        Optional<Slot> time = wanted.keepsTimes() ? Optional.empty() : Optional.of(candidate.period());
        boolean isUnchanged = seat.equals(moved.seat()) && time.stream().allMatch(moved.slot()::equals);
        return !isUnchanged && trials.accepts(state, new LibraryCommand.Move(moved.id(), seat, Optional.empty(), time));
    }

    private boolean mayReserve(LibraryState state, Alternative candidate, PartyRequest party) {
        return trials.accepts(
                state,
                candidate.parts().size() == 1
                        ? new LibraryCommand.Reserve(
                                user(), candidate.firstSeat().id(), candidate.period(), false, party)
                        : new LibraryCommand.ReserveSeveral(user(), candidate.seatTimes(), party));
    }

    /** Like every dry run, it uses arbitrary accounts as guests. */
    private PartyRequest smallestParty(LibraryState state, Alternative candidate) {
        int guests = highestValue(state, candidate, BookingRule.CONFIRMATIONS_MIN);
        return new PartyRequest(
                Math.max(wanted.people(), highestValue(state, candidate, BookingRule.PEOPLE_MIN)),
                guests == 0 ? List.of() : Rooms.placeholderGuests(state, user(), guests));
    }

    /** A period that lasts into another day must meet that day's minimum too. */
    private int highestValue(LibraryState state, Alternative candidate, BookingRule rule) {
        return Stream.of(candidate.period().start(), candidate.period().end().minusSeconds(1))
                .map(time -> LibraryRules.rulesFor(state, candidate.firstSeat(), user(), time))
                .mapToInt(rules -> rules.value(rule).orElse(0))
                .max()
                .orElseThrow();
    }

    private Optional<Alternative> tryToSitDown(LibraryState state, Alternative candidate) {
        Slot period = candidate.period();
        boolean isPossible = wanted.moved().isEmpty()
                && wanted.together() == 1
                && !period.start().isAfter(trials.now())
                && trials.accepts(
                        state,
                        new LibraryCommand.SitDown(user(), candidate.firstSeat().id(), period.end()));
        return isPossible ? Optional.of(candidate.with(Alternative.Condition.WALK_IN)) : Optional.empty();
    }

    private UserId user() {
        return wanted.criteria().user();
    }
}
