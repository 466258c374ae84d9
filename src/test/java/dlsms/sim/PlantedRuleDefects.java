package dlsms.sim;

import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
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
        return PlantedDefects.mutatingRequests(
                (index, request) -> request.command() instanceof LibraryCommand.Reserve reserve
                        ? new Request(request.requestId(), request.actor(), moved(reserve, index))
                        : request);
    }

    private static LibraryCommand moved(LibraryCommand.Reserve reserve, long index) {
        Duration by = Duration.ofMinutes(2 * index);
        Instant start = Instant.parse("2026-06-01T00:00:00Z").plus(by);
        return new LibraryCommand.Reserve(reserve.user(), reserve.seat(), new Slot(start, start.plusSeconds(60)));
    }

    static Defect studentsCountAsStaff() {
        return PlantedDefects.mutatingRequests((index, request) -> new Request(
                request.requestId(),
                new Actor(request.actor().user(), Role.STAFF, request.actor().name()),
                request.command()));
    }

    static Defect nothingIsHeld() {
        return mutatingCommands(command -> command instanceof LibraryCommand.SetBookingRules set
                ? new LibraryCommand.SetBookingRules(
                        set.scope(),
                        new TreeMap<>(Map.of(
                                BookingRule.SEATS_AT_A_TIME_MAX,
                                LibraryInvariants.OPEN_RESERVATIONS_MAX,
                                BookingRule.OPEN_RESERVATIONS_MAX,
                                LibraryInvariants.OPEN_RESERVATIONS_MAX)))
                : command);
    }

    static Defect anyProofCountsAsCode() {
        return mutatingCommands(command ->
                command instanceof LibraryCommand.CheckIn in && in.proof().isPresent()
                        ? new LibraryCommand.CheckIn(in.reservation(), Optional.of(Proof.CODE))
                        : command);
    }

    static Defect passagesAreOrderedByArrival() {
        return PlantedDefects.mutatingRequests(
                (index, request) -> request.command() instanceof PresenceCommand.PassGate pass
                        ? new Request(request.requestId(), request.actor(), numbered(pass, index))
                        : request);
    }

    private static LibraryCommand numbered(PresenceCommand.PassGate pass, long index) {
        Passage sent = pass.passage();
        return new PresenceCommand.PassGate(
                pass.user(), new Passage(sent.branch(), Instant.EPOCH, index, sent.entered()), pass.recent());
    }

    static Defect usersCheckInAsStaff() {
        return PlantedDefects.mutatingRequests((index, request) -> request.command() instanceof LibraryCommand.CheckIn
                ? new Request(request.requestId(), PresenceCommandGenerator.STAFF, request.command())
                : request);
    }

    static Defect roomsAreNeverPending() {
        return mutatingCommands(command -> command instanceof LibraryCommand.SetBookingRules set
                        && set.scope().equals(PresenceCommandGenerator.ROOMS)
                ? new LibraryCommand.SetBookingRules(set.scope(), new TreeMap<>(PresenceCommandGenerator.PENALTIES))
                : command);
    }

    static Defect invitedGuestsHaveConfirmed() {
        return mutatingCommands(command -> command instanceof LibraryCommand.Reserve asked
                ? new LibraryCommand.Reserve(
                        asked.user(), asked.seat(), asked.slot(), asked.late(), confirmed(asked.party()))
                : command);
    }

    private static PartyRequest confirmed(PartyRequest wish) {
        return new PartyRequest(
                wish.people(),
                wish.guests().stream().map(each -> each.withAnswer(true)).toList());
    }

    private static Defect mutatingCommands(UnaryOperator<LibraryCommand> mutation) {
        return PlantedDefects.mutatingRequests((index, request) ->
                new Request(request.requestId(), request.actor(), mutation.apply(request.command())));
    }
}
