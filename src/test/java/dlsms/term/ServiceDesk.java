package dlsms.term;

import dlsms.core.model.Actor;
import dlsms.core.model.Offer;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Changes;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What staff do with other people's reservations, waitlist entries and no-shows. */
final class ServiceDesk {

    private final SimulatedTerm term;
    private final SimulatedService service;
    private final LibraryState state;
    private final StaffView pages;

    ServiceDesk(SimulatedTerm term) {
        this.term = term;
        this.service = term.service;
        this.state = service.state();
        this.pages = new StaffView(term);
    }

    List<Participant> actions() {
        return List.of(
                new RandomEvent("approvals", 200, this::decideApproval),
                new RandomEvent("reservations by staff", 10, this::reserve),
                new RandomEvent("moves by staff", 10, this::move),
                new RandomEvent(
                        "cancellations by staff",
                        4,
                        dice -> cutShort(dice, one -> new LibraryCommand.Cancel(one.id()))),
                new RandomEvent(
                        "check-outs by staff", 3, dice -> cutShort(dice, one -> new LibraryCommand.End(one.id()))),
                new RandomEvent("shortenings by staff", 3, dice -> cutShort(dice, one -> shortening(one, dice))),
                new RandomEvent("lists of changes by staff", 10, this::changeSeveral),
                new RandomEvent("withdrawn no-shows", 3, this::withdrawNoShows),
                new RandomEvent("notifications by staff", 2, this::notifyWaiter),
                new RandomEvent("removals from the waitlist", 1, this::removeWaiter),
                new RandomEvent("forgiven no-shows", 2, this::forgive));
    }

    private void decideApproval(SeededRandom dice) {
        state.parties()
                .awaitingApproval()
                .findFirst()
                .ifPresent(room ->
                        service.send(new PartyCommand.DecideApproval(room.id(), dice.chance(85), dice.chance(50))));
    }

    /** Staff may reserve any seat, even one that is offered to somebody. */
    private void reserve(SeededRandom dice) {
        UserId user = pages.anyPerson(dice);
        Optional<Offer> offer = dice.anyOf(state.waitlist().all().stream()
                .flatMap(entry -> entry.offer().stream())
                .filter(each -> each.slot().start().isAfter(service.now().plus(Duration.ofHours(1))))
                .toList());
        if (term.person(user).kind() != Person.Kind.SWITCHED) {
            service.send(new LibraryCommand.Reserve(
                    user,
                    offer.map(Offer::seat).orElseGet(() -> pages.anySeat(dice)),
                    offer.map(Offer::slot).orElseGet(() -> pages.futureSlot(dice, 5))));
        }
    }

    private void move(SeededRandom dice) {
        pages.anyReservation(dice)
                .ifPresent(one -> service.send(new LibraryCommand.Move(one.id(), seatOfSameKind(one, dice))));
    }

    private SeatId seatOfSameKind(Reservation reservation, SeededRandom dice) {
        Seat own = state.seat(reservation.seat()).orElseThrow();
        return dice.oneOf(state.seats().stream()
                        .filter(seat -> seat.branch().equals(own.branch()) && seat.isRoom() == own.isRoom())
                        .toList())
                .id();
    }

    /** Staff give a reason if they act for the library, and none if they act at the user's request. */
    private void cutShort(SeededRandom dice, Function<Reservation, LibraryCommand> command) {
        Actor staff = dice.chance(60) ? Library.STAFF.withReason("The seat is needed") : Library.STAFF;
        boolean onlyCheckedIn = dice.chance(70);
        dice.anyOf(pages.reservations().stream()
                        .filter(one -> !onlyCheckedIn || one.checkedIn().isPresent())
                        .toList())
                .ifPresent(one -> service.send(staff, command.apply(one)));
    }

    private LibraryCommand shortening(Reservation one, SeededRandom dice) {
        Slot rest = one.slot().from(service.now());
        return new LibraryCommand.ChangeEnd(
                one.id(), rest.end().minus(Duration.ofMinutes(rest.length().toMinutes() * dice.between(1, 9) / 10)));
    }

    /** Ticks some rows of the list, and confirms the preview. */
    private void changeSeveral(SeededRandom dice) {
        List<Reservation> all = pages.reservations();
        List<ChangeReservations.Change> changes = Stream.generate(() -> dice.anyOf(all))
                .limit(dice.between(1, 4))
                .flatMap(Optional::stream)
                .distinct()
                .map(one -> anyChange(one, dice))
                .toList();
        service.sendPreviewed(dice.chance(60) ? Library.STAFF.withReason("New carpet") : Library.STAFF, changes);
    }

    private ChangeReservations.Change anyChange(Reservation one, SeededRandom dice) {
        Instant end = one.slot().end().plus(Duration.ofMinutes(dice.oneOf(-30, 30)));
        return switch (dice.between(1, 3)) {
            case 1 -> Changes.cancel(one);
            case 2 -> Changes.toSimilarSeat(one);
            default -> Changes.toEnd(one, end);
        };
    }

    /** Forgives the latest no-shows, as after a train strike. */
    private void withdrawNoShows(SeededRandom dice) {
        service.sendPreviewed(
                Library.STAFF.withReason("Train strike"),
                service.noShows().reversed().stream()
                        .limit(dice.between(1, 3))
                        .map(Changes::withdrawNoShow)
                        .toList());
    }

    private void notifyWaiter(SeededRandom dice) {
        service.send(new LibraryCommand.Notify(pages.anySeat(dice), ""));
    }

    private void removeWaiter(SeededRandom dice) {
        dice.anyOf(List.copyOf(state.waitlist().all()))
                .ifPresent(entry -> service.send(new LibraryCommand.LeaveWaitlist(entry.id())));
    }

    private void forgive(SeededRandom dice) {
        var forgiving = new UserChange(
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                true,
                Optional.empty(),
                Optional.empty(),
                false);
        service.send(new LibraryCommand.ChangeUser(pages.anyPerson(dice), forgiving));
    }
}
