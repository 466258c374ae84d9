package dlsms.term;

import dlsms.core.seat.Guest;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Tries random sequences of permitted actions, alone or with friends, to get more than the limits allow. */
final class Opportunist implements Participant {

    private final Person person;
    private final SimulatedTerm term;
    private final Service service;
    private final Building building;
    private final Pages pages;
    private Optional<ReservationId> givenBack = Optional.empty();

    Opportunist(Person person, SimulatedTerm term) {
        this.person = person;
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.pages = new Pages(service, person);
    }

    @Override
    public String name() {
        return person.name();
    }

    @Override
    public void act(Dice dice) {
        if (dice.percent(1)) {
            building.enter(person.id(), person.branch(), dice);
        } else if (dice.percent(2)) {
            building.leave(person.id(), dice);
        }
        if (dice.percent(3)) {
            pages.own().stream()
                    .filter(own -> own.isAway()
                            || own.status() == Reservation.Status.CONFIRMED
                                    && own.slot().start().isBefore(service.now().plus(Duration.ofMinutes(30))))
                    .forEach(own -> send(new SeatCommand.CheckIn(own.id(), proof())));
        }
        if (!person.friends().isEmpty() && dice.percent(30)) {
            pages.own().forEach(own -> abandonWithFriends(own, dice));
        }
        if (dice.percent(0.7)) {
            enterDraw(dice);
        }
        if (dice.percent(1.2)) {
            service.state().parties().invitationsOf(person.id()).stream()
                    .filter(room -> room.party().awaitsAnswerOf(person.id()))
                    .forEach(room -> send(new PartyCommand.AnswerInvitation(room.id(), person.id(), true)));
            if (dice.percent(60)) {
                getSeat(dice);
            }
            // Whatever works once is tried again.
            int trick = dice.between(0, 8);
            for (int tries = dice.between(1, 6); tries > 0; tries--) {
                int next = dice.percent(60) ? trick : dice.between(0, 8);
                List<Reservation> own = pages.own();
                (dice.percent(70) ? own.reversed().stream().findFirst() : dice.anyOf(own))
                        .ifPresent(one -> exploit(next, one, dice));
            }
        }
    }

    /** Uses a room whose guests stay at home, leaves without checking out, and has the guests decline. */
    private void abandonWithFriends(Reservation room, Dice dice) {
        List<UserId> guests = room.party().confirmedGuests();
        if (guests.isEmpty()
                || !room.slot().contains(service.now())
                || guests.stream().anyMatch(guest -> building.branchOf(guest).isPresent())) {
            return;
        }
        if (room.status() == Reservation.Status.CONFIRMED) {
            building.enter(person.id(), pages.seat(room.seat()).branch(), dice);
            send(new SeatCommand.CheckIn(room.id(), proof()));
        } else {
            building.leave(person.id(), dice);
            guests.forEach(guest -> service.send(
                    term.person(guest).actor(), new PartyCommand.AnswerInvitation(room.id(), guest, false)));
        }
    }

    private Optional<Proof> proof() {
        return building.branchOf(person.id()).map(inside -> Proof.CODE);
    }

    private void enterDraw(Dice dice) {
        pages.nextDraw().ifPresent(day -> {
            boolean withFriends = !person.friends().isEmpty() && dice.percent(85);
            SeatWish wish = withFriends
                    ? new SeatWish(
                            person.id(),
                            pages.period(Layout.ROOMS, day, 600, 120),
                            List.of(pages.anyIn("", List.of(SeatFeature.GROUP_ROOM.field()))),
                            dice.percent(50) ? person.party() : nextFriend())
                    : new SeatWish(
                            person.id(),
                            period(dice),
                            List.of(
                                            pages.anyIn("", List.of(SeatFeature.ACCESSIBLE.field())),
                                            pages.anyIn("", List.of()))
                                    .subList(dice.between(0, 1), 2),
                            PartyWish.ALONE);
            send(new DrawCommand.EnterDraw(wish, List.of()));
        });
    }

    /** Returns a party of two, so that friends name each other only in a circle. */
    private PartyWish nextFriend() {
        UserId next = person.friends().stream()
                .filter(friend -> friend.value() > person.id().value())
                .findFirst()
                .orElse(person.friends().getFirst());
        return new PartyWish(1, List.of(Guest.invited(next, false)));
    }

    private void getSeat(Dice dice) {
        Seat seat = dice.oneOf(pages.seats());
        PartyWish party = seat.isRoom()
                ? dice.percent(70) ? person.party() : new PartyWish(dice.between(1, 4), List.of())
                : PartyWish.ALONE;
        switch (dice.between(0, 3)) {
            case 0 ->
                send(new SeatCommand.SitDown(
                        person.id(), seat.id(), service.now().plus(length(dice)), proof()));
            case 1 ->
                send(new SeatCommand.ReserveAny(
                        new SeatWish(
                                person.id(),
                                period(dice),
                                List.of(pages.anyIn("", List.of())),
                                new PartyWish(party.people(), List.of())),
                        1,
                        true));
            default -> send(new SeatCommand.Reserve(person.id(), seat.id(), period(dice), false, party));
        }
    }

    private static Duration length(Dice dice) {
        return Duration.ofMinutes(dice.oneOf(30, 60, 60, 120, 120, 240, 720));
    }

    /** Returns a period from now, from a full hour, or from just before a midnight, which may have passed. */
    private Slot period(Dice dice) {
        LocalDate day = pages.today().plusDays(dice.between(0, 3));
        Instant start = switch (dice.between(0, 3)) {
            case 0, 1 -> service.now().plusSeconds(1);
            case 2 -> pages.calendar().zone().instant(day, 60 * dice.between(8, 20));
            default -> pages.calendar().begin(day).minusSeconds(60);
        };
        Instant end = start.plus(length(dice));
        return new Slot(start, end.isAfter(service.now()) ? end : service.now().plus(length(dice)));
    }

    private void exploit(int trick, Reservation own, Dice dice) {
        SeatId other = dice.oneOf(pages.seats()).id();
        switch (trick) {
            case 0 -> send(new SeatCommand.ChangeEnd(own.id(), own.slot().end().plus(length(dice))));
            case 1 -> send(new SeatCommand.Move(own.id(), other, proof(), Optional.empty()));
            case 2 ->
                send(new SeatCommand.Move(
                        own.id(), dice.percent(50) ? own.seat() : other, proof(), Optional.of(period(dice))));
            case 3 -> {
                send(new SeatCommand.ReportProblem(own.id(), dice.oneOf(List.of(SeatProblem.Kind.values())), proof()));
                if (dice.percent(30)) {
                    send(new SeatCommand.End(own.id()));
                    getSeat(dice);
                }
            }
            case 4 -> {
                send(dice.percent(50) ? new SeatCommand.Cancel(own.id()) : new SeatCommand.End(own.id()));
                givenBack.ifPresent(earlier -> send(new SeatCommand.Undo(earlier, proof())));
                givenBack = Optional.of(own.id());
            }
            case 5 -> send(new SeatCommand.StepAway(own.id()));
            case 6 -> send(new SeatCommand.ChangeEnd(own.id(), own.slot().end().minus(length(dice))));
            case 7 -> send(new PartyCommand.ChangeParty(own.id(), new PartyWish(dice.between(1, 4), List.of())));
            default -> send(new SeatCommand.CheckIn(own.id(), proof()));
        }
    }

    private void send(SeatCommand command) {
        service.send(person.actor(), command);
    }
}
