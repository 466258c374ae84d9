package dlsms.feature.reservations;

import dlsms.core.seat.Actor;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.state.DrawBook;
import dlsms.core.seat.state.SeatIndex;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Enters, leaves and shows the daily draws. Thread-safe. */
public final class DailyDraws {

    private static final SeatNeeds ANY_SEAT = new SeatNeeds(List.of(), 1, true);

    private final Gateway gateway;

    public DailyDraws(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * An entry with the time of its draw, and its guests as the user entered them.
     *
     * @param requested the period that the user asked for, if the entry has another one
     */
    public record Entered(DrawEntry entry, Instant drawTime, List<String> guests, Optional<Slot> requested) {

        public static Entered of(SeatState state, DrawEntry entry) {
            return new Entered(
                    entry,
                    state.draws().servedAt(entry.area(), entry.day()),
                    entry.wish().party().guests().stream()
                            .flatMap(guest -> guest.identifier(state.accounts().orErased(guest.user())).stream())
                            .toList(),
                    entry.requested()
                            .map(times ->
                                    times.in(state.calendars().at(entry.area()).zone()))
                            .filter(slot -> !slot.equals(entry.wish().slot())));
        }
    }

    /** A user's active entries, and the number of draws lost since the last win. */
    public record Own(List<Entered> entries, int losses) {}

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

    CompletableFuture<Result<Entered>> enter(Call call, DrawCommand.EnterDraw command) {
        return Inputs.check(Inputs.mayAskFor(call, command.wish().user())).then(valid -> change(call, command));
    }

    CompletableFuture<Result<Entered>> leave(Call call, int entry) {
        return change(call, new DrawCommand.LeaveDraw(entry));
    }

    private CompletableFuture<Result<Entered>> change(Call call, DrawCommand command) {
        return gateway.propose(call, command, SeatAnswer::outcome).thenCompose(written -> entered(call, written));
    }

    CompletableFuture<Result<Entered>> entered(Call call, Result<Outcome> written) {
        return gateway.readAfter(
                call, written.map(outcome -> (DrawEntry) ((Outcome.Changed) outcome).record()), Entered::of);
    }

    CompletableFuture<Result<Own>> ofUser(Call call, UserId user) {
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(call, state -> own(state, call.actor(), user)));
    }

    public static Own own(SeatState state, Actor reader, UserId user) {
        return new Own(
                state.draws().entriesOf(user).stream()
                        .filter(entry -> entry.isActive()
                                && reader.maySee(user, entry.area().branch()))
                        .map(entry -> Entered.of(state, entry))
                        .toList(),
                state.accounts().orErased(user).standing().history().drawLosses());
    }

    CompletableFuture<Result<Draw>> find(Call call, Scope typed, LocalDate day) {
        return gateway.read(call, state -> state.places().find(typed).map(place -> draw(state, place, day)))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.BRANCH_UNKNOWN)));
    }

    /** Returns a branch's draws that have entries or results, latest day first, for staff. */
    CompletableFuture<Result<List<Draw>>> inBranch(Call call, String typed) {
        return gateway.readBranch(
                call,
                typed,
                (state, branch) -> state.draws().days(branch).reversed().stream()
                        .map(day -> draw(state, new Scope(branch, ""), day))
                        .toList());
    }

    /** If the place's areas are drawn at different times, the draw is open until the last of them. */
    private Draw draw(SeatState state, Scope place, LocalDate day) {
        DrawBook book = state.draws();
        SeatIndex index = state.seatIndex();
        BitSet seats = index.in(new Scope(place.branch(), ""), ANY_SEAT);
        var times = new TreeSet<Instant>();
        for (Seat first : index.firstOfEachArea(seats).toList()) {
            Optional<Instant> time = book.drawTime(Scope.of(first), day);
            if (time.isEmpty()) {
                seats.andNot(index.areaOf(first));
            } else if (place.has(first)) {
                times.add(time.get());
            }
        }
        Instant now = gateway.now();
        Optional<Instant> next = Optional.ofNullable(times.higher(now));
        DrawResult result = book.result(place.branch(), day);
        State current;
        if (book.isUnderWay(place.branch(), day, now)) {
            current = State.UNDER_WAY;
        } else if (next.isPresent()) {
            current = State.OPEN;
        } else {
            current = times.isEmpty() && result.entries() == 0 ? State.NONE : State.DONE;
        }
        return new Draw(
                current,
                next.or(() -> Optional.ofNullable(times.floor(now))),
                seats.cardinality(),
                book.waiting(place.branch(), day),
                result);
    }
}
