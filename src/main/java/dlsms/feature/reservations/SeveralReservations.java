package dlsms.feature.reservations;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.SeatCommand.ReserveSeveral;
import dlsms.core.seat.command.SeatCommand.SeatTime;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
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
import java.util.stream.Stream;

/** Makes one or more reservations atomically: given seats, the same every week, or any that fit. Thread-safe. */
public final class SeveralReservations {

    private final Gateway gateway;

    public SeveralReservations(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param weeks the number of consecutive weeks; 1 for no repetition */
    public CompletableFuture<Result<List<Reservations.Detail>>> reserve(
            Call call, UserId user, List<SeatTime> wanted, int weeks, PartyWish party) {
        return Inputs.check(
                        Inputs.mayAskFor(call, user),
                        validate(wanted, weeks),
                        tooManyInvitations(wanted.size() * (long) weeks, party))
                .then(valid -> gateway.read(call, state -> weekly(state, wanted, weeks)))
                .thenCompose(result -> result.then(all ->
                        gateway.propose(call, new SeatCommand.ReserveSeveral(user, all, party), SeatAnswer::outcome)))
                .thenCompose(written -> detailed(call, written));
    }

    CompletableFuture<Result<List<Reservations.Detail>>> detailed(Call call, Result<Outcome> written) {
        return gateway.readAfter(
                call, written, (state, outcome) -> fitted(state, outcome).reservations());
    }

    /** The reservations of the seats that fit, or else the user's place on the waitlist. */
    public record Fitted(List<Reservations.Detail> reservations, Optional<Waitlist.Waiting> waiting) {}

    public CompletableFuture<Result<Fitted>> reserveAny(Call call, SeatCommand.ReserveAny command) {
        return Inputs.check(
                        Inputs.mayAskFor(call, command.wish().user()),
                        Inputs.between("together", command.together(), 1, SeatCommand.ReserveAny.TOGETHER_MAX),
                        tooManyInvitations(command.together(), command.wish().party()))
                .then(valid -> gateway.propose(call, command, SeatAnswer::outcome))
                .thenCompose(written -> fitted(call, written));
    }

    CompletableFuture<Result<Fitted>> fitted(Call call, Result<Outcome> written) {
        return gateway.readAfter(call, written, (state, outcome) -> fitted(state, outcome));
    }

    private static Fitted fitted(SeatState state, Outcome outcome) {
        if (outcome instanceof Outcome.WaitlistJoined(WaitlistEntry entry)) {
            return new Fitted(List.of(), Optional.of(Waitlist.Waiting.ofJoined(state, entry)));
        }
        List<Reservation> made = ((Outcome.ReservedSeveral) outcome).reservations();
        return new Fitted(
                made.stream().map(each -> Reservations.detail(state, each)).toList(), Optional.empty());
    }

    /** Limits the number of invitations, because each invitation triggers a message. */
    private static Optional<Failure> tooManyInvitations(long reservations, PartyWish party) {
        return reservations * party.guests().size() <= ReserveSeveral.MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "guests",
                        "guests times reservations is at most " + ReserveSeveral.MAX));
    }

    private static Optional<Failure> validate(List<SeatTime> wanted, int weeks) {
        if (wanted.isEmpty()) {
            return Optional.of(Failure.Invalid.of(
                    Failure.Flaw.BAD_VALUE, "reservations", "reservations must name at least one seat"));
        }
        return weeks >= 1 && (long) wanted.size() * weeks <= ReserveSeveral.MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "weeks",
                        "weeks is at least 1, and reservations times weeks at most " + ReserveSeveral.MAX));
    }

    /** Repeats the slots weekly at the same local time, even across a daylight saving change. */
    private static List<SeatTime> weekly(SeatState state, List<SeatTime> wanted, int weeks) {
        return IntStream.range(0, weeks)
                .boxed()
                .flatMap(week -> wanted.stream().map(each -> later(state, each, week)))
                .toList();
    }

    private static SeatTime later(SeatState state, SeatTime wanted, int weeks) {
        ZoneOffsets zone = state.seat(wanted.seat())
                .map(seat -> state.calendars().at(seat).zone())
                .orElse(ZoneOffsets.UTC);
        List<Instant> times = Stream.of(wanted.slot().start(), wanted.slot().end())
                .map(time -> weeks == 0 ? time : zone.instant(zone.local(time).plusWeeks(weeks)))
                .toList();
        return new SeatTime(wanted.seat(), new Slot(times.getFirst(), times.getLast()));
    }
}
