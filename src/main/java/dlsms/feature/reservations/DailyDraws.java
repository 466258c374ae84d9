package dlsms.feature.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.state.DrawBook;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatIndex;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.draw.DrawExclusions;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Lists and removes entries in the daily draws, and reports the draws' status. Thread-safe. */
public final class DailyDraws {

    private static final SeatRequirements ANY_SEAT = new SeatRequirements(List.of(), 1, true);

    private final Gateway gateway;

    public DailyDraws(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * An entry with the time of its draw, and its guests as the user entered them.
     *
     * @param requestedSlot the period that the user asked for, if it differs from the entry's current period
     */
    public record EntryView(
            DrawEntry entry, Instant drawTime, List<String> guests, Optional<Slot> requestedSlot, boolean isExcluded) {

        public static EntryView of(LibraryState state, DrawEntry entry) {
            return new EntryView(
                    entry,
                    state.draws().dueTime(entry.area(), entry.day()),
                    entry.criteria().party().guests().stream()
                            .flatMap(guest ->
                                    guest.enteredIdentifier(state.accounts().getOrPlaceholder(guest.user())).stream())
                            .toList(),
                    entry.requested()
                            .map(drawTimes -> drawTimes.toSlot(
                                    state.calendars().at(entry.area()).zone()))
                            .filter(slot -> !slot.equals(entry.criteria().slot())),
                    DrawExclusions.isExcluded(state, entry));
        }
    }

    /** A user's active entries, and the number of draws lost since the last win. */
    public record UserEntries(List<EntryView> entries, int losses) {}

    /** The state of a draw. The constant names appear in the API. */
    enum State {
        NONE,
        OPEN,
        UNDER_WAY,
        DONE
    }

    /**
     * The draw of one branch and day.
     *
     * @param waiting the number of entries that have not been served yet
     */
    record Draw(State state, Optional<Instant> time, int seats, int waiting, DrawResult result) {}

    EntryView leave(Call call, int entry) {
        Outcome outcome =
                gateway.propose(call, new DrawCommand.LeaveDraw(entry)).outcome();
        return toEntryView(call, outcome);
    }

    EntryView toEntryView(Call call, Outcome outcome) {
        var entry = (DrawEntry) ((Outcome.Changed) outcome).record();
        return gateway.read(call.withLocalRead(), state -> EntryView.of(state, entry));
    }

    UserEntries listForUser(Call call, UserId user) {
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        return gateway.read(call, state -> userEntries(state, call.actor(), user));
    }

    public static UserEntries userEntries(LibraryState state, Actor reader, UserId user) {
        return new UserEntries(
                state.draws().entriesOf(user).stream()
                        .filter(entry -> entry.isActive()
                                && reader.maySee(user, entry.area().branch()))
                        .map(entry -> EntryView.of(state, entry))
                        .toList(),
                state.accounts().getOrPlaceholder(user).details().history().drawLosses());
    }

    Draw find(Call call, Scope input, LocalDate day) {
        return gateway.read(call, state -> state.places().find(input).map(place -> describeDraw(state, place, day)))
                .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
    }

    /** Returns a branch's draws that have entries or results, latest day first, for staff. */
    List<Draw> listForBranch(Call call, String input) {
        return gateway.readBranch(
                call,
                input,
                (state, branch) -> state.draws().drawDays(branch).reversed().stream()
                        .map(day -> describeDraw(state, new Scope(branch, ""), day))
                        .toList());
    }

    /**
     * Returns the draw for a place and a day. If the place's areas have different draw times, the draw counts as open
     * until the latest of these times.
     */
    private Draw describeDraw(LibraryState state, Scope place, LocalDate day) {
        DrawBook book = state.draws();
        SeatIndex index = state.seatIndex();
        BitSet seats = index.seatsIn(new Scope(place.branch(), ""), ANY_SEAT);
        var drawTimes = new TreeSet<Instant>();
        for (Seat first : index.firstOfEachArea(seats).toList()) {
            Optional<Instant> time = book.drawTime(Scope.of(first), day);
            if (time.isEmpty()) {
                seats.andNot(index.seatsInAreaOf(first));
            } else if (place.contains(first)) {
                drawTimes.add(time.get());
            }
        }
        Instant now = gateway.now();
        Optional<Instant> nextDrawTime = Optional.ofNullable(drawTimes.higher(now));
        DrawResult result = book.result(place.branch(), day);
        State drawState;
        if (book.isInProgress(place.branch(), day, now)) {
            drawState = State.UNDER_WAY;
        } else if (nextDrawTime.isPresent()) {
            drawState = State.OPEN;
        } else {
            drawState = drawTimes.isEmpty() && result.entryCount() == 0 ? State.NONE : State.DONE;
        }
        return new Draw(
                drawState,
                nextDrawTime.or(() -> Optional.ofNullable(drawTimes.floor(now))),
                seats.cardinality(),
                book.countWaiting(place.branch(), day),
                result);
    }
}
