package dlsms.feature.reservations;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LibraryCommand.ReserveSeveral;
import dlsms.core.model.command.LibraryCommand.SeatTime;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Makes several reservations atomically. The request names either specific seats, optionally repeated every week or
 * every two weeks, or criteria for choosing seats. Thread-safe.
 */
public final class BatchReservations {

    private static final int INTERVAL_WEEKS_MAX = 2;

    private final Gateway gateway;

    public BatchReservations(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param weeks the number of weeks with reservations; 1 for no repetition
     * @param intervalWeeks 1 for every week, 2 for every two weeks
     */
    public record Repetition(int weeks, int intervalWeeks) {}

    public CompletableFuture<Result<List<Reservations.Detail>>> reserve(
            Call call, UserId user, List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        return validate(call, user, requested, repetition, party)
                .then(valid -> gateway.read(call, state -> repeat(state, requested, repetition)))
                .thenCompose(result -> result.then(all -> gateway.propose(
                        call, new LibraryCommand.ReserveSeveral(user, all, party), CommandAnswer::outcome)))
                .thenCompose(writeResult -> withDetails(call, writeResult));
    }

    /** Returns what would become of each date, without reserving. */
    CompletableFuture<Result<List<SeriesPreview.Date>>> preview(
            Call call, UserId user, List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        var rules = new LibraryRules(gateway.machine().policy());
        return validate(call, user, requested, repetition, party)
                .then(valid -> gateway.read(call, state -> {
                    var command = new ReserveSeveral(user, repeat(state, requested, repetition), party);
                    return rules.preview(state, call.actor(), gateway.now(), command);
                }))
                .thenApply(result -> result.flatMap(preview -> switch (preview) {
                    case SeriesPreview.Dates(List<SeriesPreview.Date> dates) -> Result.ok(dates);
                    case SeriesPreview.Refused(Outcome.Rejected refusal) ->
                        Result.failed(new Failure.Rejected(refusal));
                }));
    }

    private static Result<?> validate(
            Call call, UserId user, List<SeatTime> requested, Repetition repetition, PartyRequest party) {
        return Inputs.check(
                Inputs.checkMayQueryUser(call, user),
                validate(requested, repetition.weeks()),
                Inputs.between("interval_weeks", repetition.intervalWeeks(), 1, INTERVAL_WEEKS_MAX),
                checkInvitationCount(requested.size() * (long) repetition.weeks(), party));
    }

    CompletableFuture<Result<List<Reservations.Detail>>> withDetails(Call call, Result<Outcome> writeResult) {
        return gateway.readAfterWrite(
                call,
                writeResult,
                (state, outcome) -> toAnySeatResult(state, outcome).reservations());
    }

    /** The new reservations, or the user's waitlist entry if no matching seats were free. */
    public record AnySeatResult(List<Reservations.Detail> reservations, Optional<Waitlist.EntryView> waitlistEntry) {}

    public CompletableFuture<Result<AnySeatResult>> reserveAny(Call call, LibraryCommand.ReserveAny command) {
        return Inputs.check(
                        Inputs.checkMayQueryUser(call, command.criteria().user()),
                        Inputs.between("together", command.together(), 1, LibraryCommand.ReserveAny.ADJACENT_SEATS_MAX),
                        checkInvitationCount(
                                command.together(), command.criteria().party()))
                .then(valid -> gateway.propose(call, command, CommandAnswer::outcome))
                .thenCompose(writeResult -> toAnySeatResult(call, writeResult));
    }

    CompletableFuture<Result<AnySeatResult>> toAnySeatResult(Call call, Result<Outcome> writeResult) {
        return gateway.readAfterWrite(call, writeResult, (state, outcome) -> toAnySeatResult(state, outcome));
    }

    private AnySeatResult toAnySeatResult(LibraryState state, Outcome outcome) {
        if (outcome instanceof Outcome.WaitlistJoined(WaitlistEntry entry)) {
            return new AnySeatResult(List.of(), Optional.of(Waitlist.EntryView.ofJoined(state, entry, gateway.now())));
        }
        List<Reservation> created = ((Outcome.ReservedSeveral) outcome).reservations();
        return new AnySeatResult(
                created.stream().map(each -> Reservations.detail(state, each)).toList(), Optional.empty());
    }

    /** Limits the number of invitations, because each invitation triggers a message. */
    private static Optional<Failure> checkInvitationCount(long reservations, PartyRequest party) {
        return reservations * party.guests().size() <= ReserveSeveral.RESERVATIONS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "guests",
                        "guests times reservations is at most " + ReserveSeveral.RESERVATIONS_MAX));
    }

    private static Optional<Failure> validate(List<SeatTime> requested, int weeks) {
        if (requested.isEmpty()) {
            return Optional.of(Failure.Invalid.of(
                    Failure.InvalidReason.BAD_VALUE, "reservations", "reservations must name at least one seat"));
        }
        return weeks >= 1 && (long) requested.size() * weeks <= ReserveSeveral.RESERVATIONS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "weeks",
                        "weeks is at least 1, and reservations times weeks at most "
                                + ReserveSeveral.RESERVATIONS_MAX));
    }

    /** Repeats the slots at the same local time, even across a daylight saving change. */
    private static List<SeatTime> repeat(LibraryState state, List<SeatTime> requested, Repetition repetition) {
        return IntStream.range(0, repetition.weeks())
                .mapToObj(date -> date * repetition.intervalWeeks())
                .flatMap(week -> requested.stream().map(each -> week == 0 ? each : plusWeeks(state, each, week)))
                .toList();
    }

    private static SeatTime plusWeeks(LibraryState state, SeatTime requested, int weeks) {
        ZoneOffsets zone = state.seat(requested.seat())
                .map(seat -> state.calendars().at(seat).zone())
                .orElse(ZoneOffsets.UTC);
        Slot first = requested.slot();
        Slot slot = LocalPeriod.of(first, zone).plusDays(7L * weeks).toSlot(zone);
        // A start in the skipped hour moves forward, and may reach the end. The slot then keeps its length.
        Instant end = slot.length().isPositive() ? slot.end() : slot.start().plus(first.length());
        return new SeatTime(requested.seat(), new Slot(slot.start(), end));
    }
}
