package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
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
    private static final Duration ARRIVAL_LEAD_TIME = Duration.ofMinutes(20);

    private static final Duration STAY_INSIDE_MAX = Duration.ofMinutes(45);

    private final UserView pages;
    private final Person person;
    private final SimulatedTerm term;
    private final SimulatedService service;
    private final Building building;
    private final SeatRequester requests;
    private final Map<ReservationId, Instant> earliestArrivals = new TreeMap<>();
    private Optional<Reservation> attended = Optional.empty();
    private Instant awayUntil = Instant.EPOCH;
    private boolean announcedBreak;

    /** The reservation for which the student has simply stayed in a room with a door. */
    private ReservationId continuedInRoom = new ReservationId(0);

    Attendance(UserView pages, SimulatedTerm term, SeatRequester requests) {
        this.pages = pages;
        this.person = pages.person();
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.requests = requests;
    }

    /** Notes the time that the student needs to hear of a stay that they didn't make themselves, and to come. */
    void setEarliestArrival(Reservation stay, Instant moment) {
        earliestArrivals.put(stay.stayId(), moment);
    }

    /** Gets up from the old seat of a stay that staff have moved. */
    void leaveSeatOf(Reservation moved) {
        if (building.reservationOf(person.id())
                .filter(old -> old.stayId().equals(moved.stayId()))
                .isPresent()) {
            building.standUp(person.id());
        }
    }

    void act(SeededRandom dice) {
        List<Reservation> agenda = pages.agenda();
        if (agenda.isEmpty()
                && attended.isEmpty()
                && building.branchOf(person.id()).isEmpty()
                && !dice.chance(0.3)) {
            return;
        }
        Optional<Reservation> before = attended;
        attended = stayToAttend(agenda, dice);
        agenda.stream()
                .filter(each -> canAttend(each) && hasStarted(each) && !attended.equals(Optional.of(each)))
                .forEach(this::markNeglected);
        agenda.stream().filter(this::isLastAtOwnRoom).forEach(this::checkOut);
        if (attended.isEmpty()) {
            idle(agenda, dice);
        } else if (!isAway(attended.get())) {
            attend(attended.get(), before, dice);
        }
    }

    /** Returns the stay to attend: the current one, or else the next. */
    private Optional<Reservation> stayToAttend(List<Reservation> agenda, SeededRandom dice) {
        List<Reservation> soon = agenda.stream()
                .filter(each -> each.slot().start().minus(ARRIVAL_LEAD_TIME).isBefore(service.now()))
                .toList();
        for (Reservation each : soon) {
            if (person.kind() == Person.Kind.FORGETFUL && !earliestArrivals.containsKey(each.stayId())) {
                earliestArrivals.put(each.stayId(), each.slot().start().plus(dice.minutes(-10, 40)));
            }
        }
        List<Reservation> possible = soon.stream()
                .filter(each -> canAttend(each) && each.slot().end().isAfter(service.now()))
                .toList();
        return possible.stream()
                .filter(each -> hasStarted(each)
                        && attended.filter(old -> old.stayId().equals(each.stayId()))
                                .isPresent())
                .findFirst()
                .or(() -> possible.stream().findFirst());
    }

    private boolean canAttend(Reservation stay) {
        return earliestArrivals.getOrDefault(stay.stayId(), Instant.EPOCH).isBefore(service.now()) && !isHostLate(stay);
    }

    /** Hosts come late to every third meeting, if a guest has passed the gate in time and nobody reports the room. */
    private boolean isHostLate(Reservation room) {
        Instant start = room.slot().start();
        if (person.kind() != Person.Kind.HOST
                || room.stayId().value() % 3 != 0
                || attended.isPresent()
                || room.isReportedEmpty()
                || service.now().isAfter(start.plus(STAY_INSIDE_MAX))) {
            return false;
        }
        String branch = pages.seat(room.seat()).branch();
        return service.now().isBefore(start.minus(SimulatedTerm.STEP))
                || room.party().confirmedGuests().stream()
                        .anyMatch(guest -> building.isInside(guest, branch)
                                && building.gateEntryTime(guest).isPresent());
    }

    private boolean hasStarted(Reservation reservation) {
        return !reservation.slot().start().isAfter(service.now());
    }

    private boolean isHost(Reservation reservation) {
        return reservation.user().equals(person.id());
    }

    private void markNeglected(Reservation reservation) {
        if (isHost(reservation)) {
            term.neglectedStays.add(reservation.stayId());
        }
    }

    /** Returns whether a host who left a room to the guests is back in the building, and they have gone. */
    private boolean isLastAtOwnRoom(Reservation room) {
        return person.kind() == Person.Kind.HOST
                && Instant.MAX.equals(earliestArrivals.get(room.stayId()))
                && isHost(room)
                && !room.party().confirmedGuests().isEmpty()
                && building.isInside(person.id(), pages.seat(room.seat()).branch())
                && !building.isInUse(room.id());
    }

    private void checkOut(Reservation room) {
        if (send(new LibraryCommand.End(room.id())) instanceof Outcome.Rejected && service.isDown()) {
            markNeglected(room);
        }
    }

    private void idle(List<Reservation> agenda, SeededRandom dice) {
        building.standUp(person.id());
        awayUntil = Instant.EPOCH;
        if (dice.chance(building.branchOf(person.id()).isPresent() || !agenda.isEmpty() ? 0.5 : 100)
                && person.friends().isEmpty()) {
            requests.walkIn(dice).ifPresent(free -> {
                goTo(person.branch(), dice);
                sendWithProof(proof -> new LibraryCommand.SitDown(
                        person.id(), free.seat(), free.slot().end(), proof));
                reportEmptySeat(dice);
            });
        } else if (building.branchOf(person.id()).isPresent()
                && agenda.stream()
                        .noneMatch(each -> canAttend(each)
                                && each.slot().start().minus(STAY_INSIDE_MAX).isBefore(service.now()))) {
            building.leave(person.id(), dice);
        }
    }

    /** Going to another branch abandons what is checked in here. */
    private void goTo(String branch, SeededRandom dice) {
        if (!building.isInside(person.id(), branch)) {
            pages.ownReservations().stream()
                    .filter(own -> canAttend(own)
                            && !pages.seat(own.seat()).branch().equals(branch)
                            && own.slot().start().minus(STAY_INSIDE_MAX).isBefore(service.now()))
                    .forEach(this::markNeglected);
            building.enter(person.id(), branch, dice);
        }
    }

    private boolean isAway(Reservation stay) {
        boolean guestsHaveLeft =
                awayUntil.isAfter(service.now().plus(Duration.ofMinutes(10))) && !building.isInUse(stay.id());
        if (stay.isReportedEmpty() || guestsHaveLeft) {
            awayUntil = Instant.EPOCH;
        }
        return awayUntil.isAfter(service.now());
    }

    private void attend(Reservation due, Optional<Reservation> before, SeededRandom dice) {
        goTo(pages.seat(due.seat()).branch(), dice);
        boolean wasSeated = building.reservationOf(person.id())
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
                && due.party().equals(before.get().party().withPresentMembers(List.of()))) {
            continuedInRoom = due.id();
        }
        if (!wasSeated) {
            building.standUp(person.id());
        }
        pages.current(due).filter(each -> !each.isPending()).ifPresent(each -> checkIn(each, wasSeated));
        Optional<Reservation> there =
                pages.current(due).filter(each -> each.status() == Reservation.Status.CHECKED_IN && mayUse(each));
        if (there.isPresent()
                && building.reservationOf(person.id())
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
                && building.gateEntryTime(person.id())
                        .filter(service.now().minus(Duration.ofHours(10))::isBefore)
                        .isPresent();
        if (isSeated
                && !due.isReportedEmpty()
                && (due.id().equals(continuedInRoom) || due.isAway() && !announcedBreak && reliesOnGate)) {
            return;
        }
        if (!isSeated && building.hasDoor(due.seat()) && service.opensDoor(person, due.seat())) {
            announcedBreak = false;
        } else if (isAwaited
                && !reliesOnGate
                && (hasStarted(due)
                        || due.isAway()
                        || pages.rules(due).isEnabled(BookingRule.CHECK_IN_EARLY_MINUTES))) {
            announcedBreak &=
                    !(sendWithProof(proof -> new LibraryCommand.CheckIn(due.id(), proof)) instanceof Outcome.CheckedIn);
        }
        announcedBreak &= due.isAway();
    }

    /** Sends a command from inside the building, and goes to the desk if the answer says so. */
    private Outcome sendWithProof(Function<Optional<Proof>, LibraryCommand> command) {
        Outcome outcome = service.send(person.actor(), command.apply(Optional.of(Proof.CODE)));
        return outcome instanceof Outcome.Rejected why && why.refusal() == Refusal.DESK_NEEDED
                ? service.send(person.actor(), command.apply(Optional.of(Proof.DESK)))
                : outcome;
    }

    private void sitDown(Reservation there, SeededRandom dice) {
        building.sittingAt(there.seat())
                .forEach(other -> term.judge.observeMeetingAtSeat(there, other.id(), service.now()));
        Optional<SeatProblem.Kind> problem = building.problemAt(there.seat());
        if (problem.isEmpty() || !isHost(there)) {
            building.sit(person.id(), there);
        } else if (sendWithProof(proof -> new LibraryCommand.ReportProblem(there.id(), problem.get(), proof))
                        instanceof Outcome.Changed(Reservation next)
                && next.id().equals(there.id())) {
            if (dice.chance(20)) {
                walkAway(there, dice);
            } else {
                send(new LibraryCommand.End(there.id()));
                requests.reserveToday(dice);
            }
        } else if (pages.current(there).isPresent()) {
            send(new LibraryCommand.End(there.id()));
        }
    }

    private void work(Reservation there, SeededRandom dice) {
        long others = building.sittingAt(there.seat()).count() - 1;
        if (!isHost(there)) {
            if (dice.chance(2) && building.reservationOf(there.user()).isPresent()) {
                stepOut(there, dice.minutes(5, 60), dice);
            } else if (dice.chance(4) && building.branchOf(there.user()).isEmpty()) {
                if (building.isLeavingNow(there.user())) { // they leave together, so the host should check out
                    term.neglectedStays.add(there.stayId());
                }
                walkAway(there, dice);
            }
        } else if (others > 0 && building.gateEntryTime(person.id()).isPresent() && dice.chance(1.5)) {
            walkAway(there, dice);
        } else if (dice.chance(others > 0 ? 5 : 1.5)) {
            takeBreak(there, others > 0, dice);
        } else if (dice.chance(0.7)) {
            leaveEarly(there, dice);
        } else if (dice.chance(0.7)) {
            Instant end = there.slot().end().plus(Duration.ofHours(1));
            if (pages.agenda().stream()
                    .noneMatch(
                            other -> other.slot().overlaps(new Slot(there.slot().end(), end)))) {
                send(new LibraryCommand.ChangeEnd(there.id(), end));
            }
        } else if (dice.chance(2)) {
            reportEmptySeat(dice);
        }
    }

    private void takeBreak(Reservation there, boolean hasCompany, SeededRandom dice) {
        boolean hasGates = building.gateEntryTime(person.id()).isPresent();
        if (there.isAway()
                || pages.ownReservations().size() > 1
                        && pages.ownReservations().stream()
                                        .filter(own -> own.slot()
                                                .start()
                                                .minus(STAY_INSIDE_MAX)
                                                .isBefore(service.now()))
                                        .count()
                                > 1) {
            return;
        }
        if (hasCompany && hasGates) {
            stepOut(there, dice.minutes(20, 60), dice);
        } else if (pages.rules(there).has(BookingRule.AWAY_MINUTES)) {
            announcedBreak = (!hasGates || dice.chance(30))
                    && send(new LibraryCommand.StepAway(there.id())) instanceof Outcome.Changed;
            stepOut(there, Duration.ofMinutes(4), dice);
        }
    }

    private void stepOut(Reservation there, Duration time, SeededRandom dice) {
        awayUntil =
                Collections.min(List.of(service.now().plus(time), there.slot().end()));
        building.leave(person.id(), dice);
    }

    /** Leaves for good without checking out, which a host with guests or at an unusable seat need not do. */
    private void walkAway(Reservation there, SeededRandom dice) {
        earliestArrivals.put(there.stayId(), Instant.MAX);
        building.leave(person.id(), dice);
    }

    private void leaveEarly(Reservation there, SeededRandom dice) {
        if (person.kind() == Person.Kind.FORGETFUL) {
            earliestArrivals.put(there.stayId(), Instant.MAX);
        } else if (send(new LibraryCommand.End(there.id())) instanceof Outcome.Changed) {
            boolean stays = dice.chance(30)
                    && !(sendWithProof(proof -> new LibraryCommand.Undo(there.id(), proof))
                            instanceof Outcome.Rejected);
            if (!stays) {
                building.standUp(person.id());
            }
        }
    }

    private void reportEmptySeat(SeededRandom dice) {
        dice.anyOf(pages.seats())
                .filter(seat -> building.isInside(person.id(), seat.branch())
                        && building.sittingAt(seat.id()).findAny().isEmpty())
                .filter(seat -> !pages.isFree(
                        seat.id(), new Slot(service.now(), service.now().plusSeconds(1))))
                .ifPresent(seat -> sendWithProof(proof -> new PresenceCommand.ReportEmpty(seat.id(), proof)));
    }

    private Outcome send(LibraryCommand command) {
        return service.send(person.actor(), command);
    }
}
