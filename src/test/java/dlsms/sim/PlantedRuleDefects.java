package dlsms.sim;

import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Injected bugs in the booking rules. Each alters commands before they are applied. */
final class PlantedRuleDefects {

    private PlantedRuleDefects() {}

    /** Changes the slot of each reservation command, so that the rules see no conflict. */
    static Defect slotsAreMixedUp() {
        return PlantedDefects.requests((index, request) -> request.command() instanceof SeatCommand.Reserve reserve
                ? new Request(request.requestId(), request.actor(), moved(reserve, index))
                : request);
    }

    private static SeatCommand moved(SeatCommand.Reserve reserve, long index) {
        Duration by = Duration.ofMinutes(2 * index);
        Instant start = Instant.parse("2026-06-01T00:00:00Z").plus(by);
        return new SeatCommand.Reserve(reserve.user(), reserve.seat(), new Slot(start, start.plusSeconds(60)));
    }

    static Defect studentsAreTakenForStaff() {
        return PlantedDefects.requests((index, request) -> new Request(
                request.requestId(),
                new Actor(request.actor().user(), Role.STAFF, request.actor().name()),
                request.command()));
    }

    static Defect nothingIsHeld() {
        return commands(command -> command instanceof SeatCommand.SetBookingRules set
                ? new SeatCommand.SetBookingRules(
                        set.scope(),
                        new TreeMap<>(Map.of(BookingRule.OPEN_RESERVATIONS_MAX, LibraryInvariants.OPEN_MAX)))
                : command);
    }

    static Defect anyProofIsTakenForCode() {
        return commands(command ->
                command instanceof SeatCommand.CheckIn in && in.proof().isPresent()
                        ? new SeatCommand.CheckIn(in.reservation(), Optional.of(Proof.CODE))
                        : command);
    }

    static Defect passagesAreOrderedByArrival() {
        return PlantedDefects.requests((index, request) -> request.command() instanceof PresenceCommand.PassGate pass
                ? new Request(request.requestId(), request.actor(), numbered(pass, index))
                : request);
    }

    private static SeatCommand numbered(PresenceCommand.PassGate pass, long index) {
        Passage sent = pass.passage();
        return new PresenceCommand.PassGate(
                pass.user(), new Passage(sent.branch(), Instant.EPOCH, index, sent.entered()), pass.recent());
    }

    static Defect usersCheckInAsStaff() {
        return PlantedDefects.requests((index, request) -> request.command() instanceof SeatCommand.CheckIn
                ? new Request(request.requestId(), RegularWishes.STAFF, request.command())
                : request);
    }

    static Defect roomsWaitForNothing() {
        return commands(command -> command instanceof SeatCommand.SetBookingRules set
                        && set.scope().equals(RegularWishes.ROOMS)
                ? new SeatCommand.SetBookingRules(
                        set.scope(), new TreeMap<>(Map.of(BookingRule.NO_SHOWS_MAX, RegularWishes.NO_SHOWS_MAX)))
                : command);
    }

    static Defect invitedGuestsHaveConfirmed() {
        return commands(command -> command instanceof SeatCommand.Reserve asked
                ? new SeatCommand.Reserve(
                        asked.user(), asked.seat(), asked.slot(), asked.late(), confirmed(asked.party()))
                : command);
    }

    private static PartyWish confirmed(PartyWish wish) {
        return new PartyWish(
                wish.people(),
                wish.guests().stream().map(each -> each.answering(true)).toList());
    }

    private static Defect commands(UnaryOperator<SeatCommand> mutation) {
        return PlantedDefects.requests((index, request) ->
                new Request(request.requestId(), request.actor(), mutation.apply(request.command())));
    }
}
