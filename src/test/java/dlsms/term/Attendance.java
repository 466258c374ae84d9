package dlsms.term;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** How a student comes, checks in, sits, takes breaks and leaves. Whatever they knowingly fail to do is noted. */
final class Attendance {

    /** How long before the start people arrive. Until then they also stay in the building between two stays. */
    private static final Duration EARLY = Duration.ofMinutes(20);

    private static final Duration WORTH_STAYING = Duration.ofMinutes(45);

    private final Pages pages;
    private final Person person;
    private final SimulatedTerm term;
    private final Service service;
    private final Building building;
    private final Requests requests;
    private final Map<ReservationId, Instant> notBefore = new TreeMap<>();
    private Optional<Reservation> attended = Optional.empty();
    private Instant outUntil = Instant.EPOCH;
    private boolean announcedBreak;

    /** The reservation for which the student has simply stayed in a room with a door. */
    private ReservationId passesNoDoor = new ReservationId(0);

    Attendance(Pages pages, SimulatedTerm term, Requests requests) {
        this.pages = pages;
        this.person = pages.person();
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.requests = requests;
    }

    /** Notes the time that the student needs to hear of a stay that they didn't make themselves, and to come. */
    void cannotComeBefore(Reservation stay, Instant moment) {
        notBefore.put(stay.stayId(), moment);
    }

    /** Gets up from the old seat of a stay that staff have moved. */
    void leaveSeatOf(Reservation moved) {
        if (building.seatOf(person.id())
                .filter(old -> old.stayId().equals(moved.stayId()))
                .isPresent()) {
            building.standUp(person.id());
        }
    }

    void act(Dice dice) {
        List<Reservation> agenda = pages.agenda();
        if (agenda.isEmpty()
                && attended.isEmpty()
                && building.branchOf(person.id()).isEmpty()
                && !dice.percent(0.3)) {
            return;
        }
        Optional<Reservation> before = attended;
        attended = due(agenda, dice);
        agenda.stream()
                .filter(each -> isKnown(each) && hasStarted(each) && !attended.equals(Optional.of(each)))
                .forEach(this::neglect);
        agenda.stream().filter(this::isLastAtOwnRoom).forEach(this::checkOut);
        if (attended.isEmpty()) {
            beIdle(agenda, dice);
        } else if (!isOut(attended.get())) {
            attend(attended.get(), before, dice);
        }
    }

    /** Returns the stay to attend: the current one, or else the next. */
    private Optional<Reservation> due(List<Reservation> agenda, Dice dice) {
        List<Reservation> soon = agenda.stream()
                .filter(each -> each.slot().start().minus(EARLY).isBefore(service.now()))
                .toList();
        for (Reservation each : soon) {
            if (person.kind() == Person.Kind.FORGETFUL && !notBefore.containsKey(each.stayId())) {
                notBefore.put(each.stayId(), each.slot().start().plus(dice.minutes(-10, 40)));
            }
        }
        List<Reservation> possible = soon.stream()
                .filter(each -> isKnown(each) && each.slot().end().isAfter(service.now()))
                .toList();
        return possible.stream()
                .filter(each -> hasStarted(each)
                        && attended.filter(old -> old.stayId().equals(each.stayId()))
                                .isPresent())
                .findFirst()
                .or(() -> possible.stream().findFirst());
    }

    private boolean isKnown(Reservation stay) {
        return notBefore.getOrDefault(stay.stayId(), Instant.EPOCH).isBefore(service.now()) && !letsGuestsBegin(stay);
    }

    /** Hosts come late to every third meeting, if a guest has passed the gate in time and nobody reports the room. */
    private boolean letsGuestsBegin(Reservation room) {
        Instant start = room.slot().start();
        if (person.kind() != Person.Kind.HOST
                || room.stayId().value() % 3 != 0
                || attended.isPresent()
                || room.isReportedEmpty()
                || service.now().isAfter(start.plus(WORTH_STAYING))) {
            return false;
        }
        String branch = pages.seat(room.seat()).branch();
        return service.now().isBefore(start.minus(SimulatedTerm.STEP))
                || room.party().confirmedGuests().stream()
                        .anyMatch(guest -> building.isInside(guest, branch)
                                && building.enteredByGate(guest).isPresent());
    }

    private boolean hasStarted(Reservation reservation) {
        return !reservation.slot().start().isAfter(service.now());
    }

    private boolean isHost(Reservation reservation) {
        return reservation.user().equals(person.id());
    }

    private void neglect(Reservation reservation) {
        if (isHost(reservation)) {
            term.neglected.add(reservation.stayId());
        }
    }

    /** Returns whether a host who left a room to the guests is back in the building, and they have gone. */
    private boolean isLastAtOwnRoom(Reservation room) {
        return person.kind() == Person.Kind.HOST
                && Instant.MAX.equals(notBefore.get(room.stayId()))
                && isHost(room)
                && !room.party().confirmedGuests().isEmpty()
                && building.isInside(person.id(), pages.seat(room.seat()).branch())
                && !building.isInUse(room.id());
    }

    private void checkOut(Reservation room) {
        if (send(new SeatCommand.End(room.id())) instanceof Outcome.Rejected && service.isDown()) {
            neglect(room);
        }
    }

    private void beIdle(List<Reservation> agenda, Dice dice) {
        building.standUp(person.id());
        outUntil = Instant.EPOCH;
        if (dice.percent(building.branchOf(person.id()).isPresent() || !agenda.isEmpty() ? 0.5 : 100)
                && person.friends().isEmpty()) {
            requests.walkIn(dice).ifPresent(free -> {
                goTo(person.branch(), dice);
                withProof(proof -> new SeatCommand.SitDown(
                        person.id(), free.seat(), free.slot().end(), proof));
                reportEmptySeat(dice);
            });
        } else if (building.branchOf(person.id()).isPresent()
                && agenda.stream()
                        .noneMatch(each -> isKnown(each)
                                && each.slot().start().minus(WORTH_STAYING).isBefore(service.now()))) {
            building.leave(person.id(), dice);
        }
    }

    /** Going to another branch abandons what is checked in here. */
    private void goTo(String branch, Dice dice) {
        if (!building.isInside(person.id(), branch)) {
            pages.own().stream()
                    .filter(own -> isKnown(own)
                            && !pages.seat(own.seat()).branch().equals(branch)
                            && own.slot().start().minus(WORTH_STAYING).isBefore(service.now()))
                    .forEach(this::neglect);
            building.enter(person.id(), branch, dice);
        }
    }

    private boolean isOut(Reservation stay) {
        boolean guestsHaveLeft =
                outUntil.isAfter(service.now().plus(Duration.ofMinutes(10))) && !building.isInUse(stay.id());
        if (stay.isReportedEmpty() || guestsHaveLeft) {
            outUntil = Instant.EPOCH;
        }
        return outUntil.isAfter(service.now());
    }

    private void attend(Reservation due, Optional<Reservation> before, Dice dice) {
        goTo(pages.seat(due.seat()).branch(), dice);
        boolean wasSeated = building.seatOf(person.id())
                .filter(old -> old.seat().equals(due.seat()) && (old.id().equals(due.id()) || hasStarted(due)))
                .isPresent();
        boolean staysInRoom = wasSeated
                && building.hasDoor(due.seat())
                && before.filter(old -> !old.isAway()
                                && !old.details().noCheckIn()
                                && old.slot().end().equals(due.slot().start())
                                && old.user().equals(due.user()))
                        .isPresent();
        if (staysInRoom
                && !due.isPending()
                && due.checkInDeadline().isEmpty() // after a late approval, the page asks for a check-in
                && due.created().isBefore(due.slot().start())
                && due.party().equals(before.get().party().withPresent(List.of()))) {
            passesNoDoor = due.id();
        }
        if (!wasSeated) {
            building.standUp(person.id());
        }
        pages.current(due).filter(each -> !each.isPending()).ifPresent(each -> checkIn(each, wasSeated));
        Optional<Reservation> there =
                pages.current(due).filter(each -> each.status() == Reservation.Status.CHECKED_IN && mayUse(each));
        if (there.isPresent()
                && building.seatOf(person.id())
                        .filter(old -> old.id().equals(due.id()))
                        .isEmpty()) {
            sitDown(there.get(), dice);
        } else if (there.isPresent() && hasStarted(due)) {
            work(there.get(), dice);
        }
    }

    private boolean mayUse(Reservation there) {
        return hasStarted(there)
                || pages.isFree(
                        there.seat(), new Slot(service.now(), there.slot().start()));
    }

    private void checkIn(Reservation due, boolean isSeated) {
        boolean isAwaited = due.status() == Reservation.Status.CONFIRMED || due.isAway();
        boolean reliesOnGate = person.trustsGates()
                && !due.isReportedEmpty()
                && !announcedBreak
                && building.enteredByGate(person.id())
                        .filter(service.now().minus(Duration.ofHours(10))::isBefore)
                        .isPresent();
        if (isSeated
                && !due.isReportedEmpty()
                && (due.id().equals(passesNoDoor) || due.isAway() && !announcedBreak && reliesOnGate)) {
            return;
        }
        if (!isSeated && building.hasDoor(due.seat()) && service.opensDoor(person, due.seat())) {
            announcedBreak = false;
        } else if (isAwaited
                && !reliesOnGate
                && (hasStarted(due) || due.isAway() || pages.rules(due).isOn(BookingRule.CHECK_IN_EARLY_MINUTES))) {
            announcedBreak &=
                    !(withProof(proof -> new SeatCommand.CheckIn(due.id(), proof)) instanceof Outcome.CheckedIn);
        }
        announcedBreak &= due.isAway();
    }

    /** Sends a command from inside the building, and goes to the desk if the answer says so. */
    private Outcome withProof(Function<Optional<Proof>, SeatCommand> command) {
        Outcome outcome = service.send(person.actor(), command.apply(Optional.of(Proof.CODE)));
        return outcome instanceof Outcome.Rejected why && why.refusal() == Refusal.DESK_NEEDED
                ? service.send(person.actor(), command.apply(Optional.of(Proof.DESK)))
                : outcome;
    }

    private void sitDown(Reservation there, Dice dice) {
        building.sittingAt(there.seat())
                .forEach(other -> term.judge.observeMeetingAtSeat(there, other.id(), service.now()));
        Optional<SeatProblem.Kind> problem = building.problemAt(there.seat());
        if (problem.isEmpty() || !isHost(there)) {
            building.sit(person.id(), there);
        } else if (withProof(proof -> new SeatCommand.ReportProblem(there.id(), problem.get(), proof))
                        instanceof Outcome.Changed(Reservation next)
                && next.id().equals(there.id())) {
            if (dice.percent(20)) {
                walkAway(there, dice);
            } else {
                send(new SeatCommand.End(there.id()));
                requests.comeToday(dice);
            }
        } else if (pages.current(there).isPresent()) {
            send(new SeatCommand.End(there.id()));
        }
    }

    private void work(Reservation there, Dice dice) {
        long others = building.sittingAt(there.seat()).count() - 1;
        if (!isHost(there)) {
            if (dice.percent(2) && building.seatOf(there.user()).isPresent()) {
                stepOut(there, dice.minutes(5, 60), dice);
            } else if (dice.percent(4) && building.branchOf(there.user()).isEmpty()) {
                if (building.isLeavingNow(there.user())) { // they leave together, so the host should check out
                    term.neglected.add(there.stayId());
                }
                walkAway(there, dice);
            }
        } else if (others > 0 && building.enteredByGate(person.id()).isPresent() && dice.percent(1.5)) {
            walkAway(there, dice);
        } else if (dice.percent(others > 0 ? 5 : 1.5)) {
            takeBreak(there, others > 0, dice);
        } else if (dice.percent(0.7)) {
            leaveEarly(there, dice);
        } else if (dice.percent(0.7)) {
            Instant end = there.slot().end().plus(Duration.ofHours(1));
            if (pages.agenda().stream()
                    .noneMatch(
                            other -> other.slot().overlaps(new Slot(there.slot().end(), end)))) {
                send(new SeatCommand.ChangeEnd(there.id(), end));
            }
        } else if (dice.percent(2)) {
            reportEmptySeat(dice);
        }
    }

    private void takeBreak(Reservation there, boolean hasCompany, Dice dice) {
        boolean hasGates = building.enteredByGate(person.id()).isPresent();
        if (there.isAway()
                || pages.own().size() > 1
                        && pages.own().stream()
                                        .filter(own -> own.slot()
                                                .start()
                                                .minus(WORTH_STAYING)
                                                .isBefore(service.now()))
                                        .count()
                                > 1) {
            return;
        }
        if (hasCompany && hasGates) {
            stepOut(there, dice.minutes(20, 60), dice);
        } else if (pages.rules(there).has(BookingRule.AWAY_MINUTES)) {
            announcedBreak = (!hasGates || dice.percent(30))
                    && send(new SeatCommand.StepAway(there.id())) instanceof Outcome.Changed;
            stepOut(there, Duration.ofMinutes(4), dice);
        }
    }

    private void stepOut(Reservation there, Duration time, Dice dice) {
        outUntil =
                Collections.min(List.of(service.now().plus(time), there.slot().end()));
        building.leave(person.id(), dice);
    }

    /** Leaves for good without checking out, which a host with guests or at an unusable seat need not do. */
    private void walkAway(Reservation there, Dice dice) {
        notBefore.put(there.stayId(), Instant.MAX);
        building.leave(person.id(), dice);
    }

    private void leaveEarly(Reservation there, Dice dice) {
        if (person.kind() == Person.Kind.FORGETFUL) {
            notBefore.put(there.stayId(), Instant.MAX);
        } else if (send(new SeatCommand.End(there.id())) instanceof Outcome.Changed) {
            boolean stays = dice.percent(30)
                    && !(withProof(proof -> new SeatCommand.Undo(there.id(), proof)) instanceof Outcome.Rejected);
            if (!stays) {
                building.standUp(person.id());
            }
        }
    }

    private void reportEmptySeat(Dice dice) {
        dice.anyOf(pages.seats())
                .filter(seat -> building.isInside(person.id(), seat.branch())
                        && building.sittingAt(seat.id()).findAny().isEmpty())
                .filter(seat -> !pages.isFree(
                        seat.id(), new Slot(service.now(), service.now().plusSeconds(1))))
                .ifPresent(seat -> withProof(proof -> new PresenceCommand.ReportEmpty(seat.id(), proof)));
    }

    private Outcome send(SeatCommand command) {
        return service.send(person.actor(), command);
    }
}
