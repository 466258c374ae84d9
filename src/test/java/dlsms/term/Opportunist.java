package dlsms.term;

import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tries random sequences of permitted actions, alone or with friends, to get more than the limits allow. */
final class Opportunist implements Participant {

    private final Person person;
    private final SimulatedTerm term;
    private final SimulatedService service;
    private final Building building;
    private final UserView pages;
    private Optional<ReservationId> lastRelinquished = Optional.empty();

    Opportunist(Person person, SimulatedTerm term) {
        this.person = person;
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.pages = new UserView(service, person);
    }

    @Override
    public String name() {
        return person.name();
    }

    @Override
    public void act(SeededRandom dice) {
        if (dice.chance(1)) {
            building.enter(person.id(), person.branch(), dice);
        } else if (dice.chance(2)) {
            building.leave(person.id(), dice);
        }
        if (dice.chance(3)) {
            pages.ownReservations().stream()
                    .filter(own -> own.isAway()
                            || own.status() == Reservation.Status.CONFIRMED
                                    && own.slot().start().isBefore(service.now().plus(Duration.ofMinutes(30))))
                    .forEach(own -> send(new LibraryCommand.CheckIn(own.id(), proof())));
        }
        if (!person.friends().isEmpty() && dice.chance(30)) {
            pages.ownReservations().forEach(own -> abandonWithFriends(own, dice));
        }
        if (dice.chance(0.7)) {
            enterDraw(dice);
        }
        if (dice.chance(1.2)) {
            service.state().parties().invitationsOf(person.id()).stream()
                    .filter(room -> room.party().awaitsAnswerOf(person.id()))
                    .forEach(room -> send(new PartyCommand.AnswerInvitation(room.id(), person.id(), true)));
            if (dice.chance(60)) {
                requestSeat(dice);
            }
            // Whatever works once is tried again.
            int trick = dice.between(0, 8);
            for (int tries = dice.between(1, 6); tries > 0; tries--) {
                int next = dice.chance(60) ? trick : dice.between(0, 8);
                List<Reservation> own = pages.ownReservations();
                (dice.chance(70) ? own.stream().max(Comparator.comparing(Reservation::id)) : dice.anyOf(own))
                        .ifPresent(one -> exploit(next, one, dice));
            }
        }
    }

    /** Uses a room whose guests stay at home, leaves without checking out, and has the guests decline. */
    private void abandonWithFriends(Reservation room, SeededRandom dice) {
        if (!room.slot().contains(service.now())) {
            return;
        }
        List<UserId> guests = room.party().confirmedGuests();
        if (guests.isEmpty()
                || guests.stream().anyMatch(guest -> building.branchOf(guest).isPresent())) {
            return;
        }
        if (room.status() == Reservation.Status.CONFIRMED) {
            building.enter(person.id(), pages.seat(room.seat()).branch(), dice);
            send(new LibraryCommand.CheckIn(room.id(), proof()));
        } else {
            building.leave(person.id(), dice);
            guests.forEach(guest -> service.send(
                    term.person(guest).actor(), new PartyCommand.AnswerInvitation(room.id(), guest, false)));
        }
    }

    private Optional<Proof> proof() {
        return building.branchOf(person.id()).map(inside -> Proof.CODE);
    }

    private void enterDraw(SeededRandom dice) {
        pages.nextDraw().ifPresent(day -> {
            boolean withFriends = !person.friends().isEmpty() && dice.chance(85);
            SeatCriteria wish = withFriends
                    ? new SeatCriteria(
                            person.id(),
                            pages.period(Layout.ROOMS, day, 600, 120),
                            List.of(pages.anyIn("", List.of(SeatFeature.GROUP_ROOM.fieldName()))),
                            dice.chance(50) ? person.party() : partyWithNextFriend())
                    : new SeatCriteria(
                            person.id(),
                            period(dice),
                            List.of(
                                            pages.anyIn("", List.of(SeatFeature.ACCESSIBLE.fieldName())),
                                            pages.anyIn("", List.of()))
                                    .subList(dice.between(0, 1), 2),
                            PartyRequest.ALONE);
            send(new DrawCommand.EnterDraw(wish, List.of()));
        });
    }

    /** Returns a party of two, so that friends name each other only in a circle. */
    private PartyRequest partyWithNextFriend() {
        UserId next = person.friends().stream()
                .filter(friend -> friend.value() > person.id().value())
                .findFirst()
                .orElse(person.friends().getFirst());
        return new PartyRequest(1, List.of(Guest.invited(next, false)));
    }

    private void requestSeat(SeededRandom dice) {
        Seat seat = dice.oneOf(pages.seats());
        PartyRequest party = seat.isRoom()
                ? dice.chance(70) ? person.party() : new PartyRequest(dice.between(1, 4), List.of())
                : PartyRequest.ALONE;
        switch (dice.between(0, 4)) {
            case 0 ->
                send(new LibraryCommand.SitDown(
                        person.id(), seat.id(), service.now().plus(length(dice)), proof()));
            case 1 ->
                send(new LibraryCommand.ReserveAny(
                        new SeatCriteria(
                                person.id(),
                                period(dice),
                                List.of(pages.anyIn("", List.of())),
                                new PartyRequest(party.people(), List.of())),
                        dice.oneOf(1, 1, 2, 3),
                        true));
            case 2 ->
                send(new LibraryCommand.ReserveSeveral(
                        person.id(),
                        Stream.generate(() -> new LibraryCommand.SeatTime(seat.id(), period(dice)))
                                .limit(dice.between(2, 3))
                                .toList(),
                        party));
            default -> send(new LibraryCommand.Reserve(person.id(), seat.id(), period(dice), false, party));
        }
    }

    private static Duration length(SeededRandom dice) {
        return Duration.ofMinutes(dice.oneOf(30, 60, 60, 120, 120, 240, 720));
    }

    /** Returns a period from now, from a full hour, or from just before a midnight, which may have passed. */
    private Slot period(SeededRandom dice) {
        LocalDate day = pages.today().plusDays(dice.between(0, 3));
        Instant start = switch (dice.between(0, 3)) {
            case 0, 1 -> service.now().plusSeconds(1);
            case 2 -> pages.calendar().zone().toInstant(day, 60 * dice.between(8, 20));
            default -> pages.calendar().startOfDay(day).minusSeconds(60);
        };
        Instant end = start.plus(length(dice));
        return new Slot(start, end.isAfter(service.now()) ? end : service.now().plus(length(dice)));
    }

    private void exploit(int trick, Reservation own, SeededRandom dice) {
        SeatId other = dice.oneOf(pages.seats()).id();
        switch (trick) {
            case 0 ->
                send(new LibraryCommand.ChangeEnd(own.id(), own.slot().end().plus(length(dice))));
            case 1 -> {
                LibraryCommand move = new LibraryCommand.Move(own.id(), other, proof(), Optional.empty());
                send(own.details()
                        .stay()
                        .undoableMove()
                        .<LibraryCommand>map(last -> new LibraryCommand.Undo(last.from(), proof()))
                        .orElse(move));
            }
            case 2 ->
                send(new LibraryCommand.Move(
                        own.id(), dice.chance(50) ? own.seat() : other, proof(), Optional.of(period(dice))));
            case 3 -> {
                send(new LibraryCommand.ReportProblem(
                        own.id(), dice.oneOf(List.of(SeatProblem.Kind.values())), proof()));
                if (dice.chance(30)) {
                    send(new LibraryCommand.End(own.id()));
                    requestSeat(dice);
                }
            }
            case 4 -> {
                send(dice.chance(50) ? new LibraryCommand.Cancel(own.id()) : new LibraryCommand.End(own.id()));
                lastRelinquished.ifPresent(earlier -> send(new LibraryCommand.Undo(earlier, proof())));
                lastRelinquished = Optional.of(own.id());
            }
            case 5 -> send(new LibraryCommand.StepAway(own.id()));
            case 6 ->
                send(new LibraryCommand.ChangeEnd(own.id(), own.slot().end().minus(length(dice))));
            case 7 -> send(new PartyCommand.ChangeParty(own.id(), new PartyRequest(dice.between(1, 4), List.of())));
            default -> send(new LibraryCommand.CheckIn(own.id(), proof()));
        }
    }

    private void send(LibraryCommand command) {
        service.send(person.actor(), command);
    }
}
