package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How a student comes, checks in, sits, takes breaks and leaves. Whatever they knowingly fail to do is noted. */
final class Attendance {

    /** How long before the start people arrive. For every third stay, they are early. */
    private static final Duration ARRIVAL_LEAD_TIME = Duration.ofMinutes(20);

    private static final Duration EARLY_ARRIVAL_LEAD_TIME = Duration.ofMinutes(45);
    private static final Duration HOST_DELAY_MAX = Duration.ofMinutes(45);

    private final UserView pages;
    private final Person person;
    private final SimulatedTerm term;
    private final SimulatedService service;
    private final Building building;
    private final SeatRequester requests;
    private final PresenceProofs proofs;
    private final Map<ReservationId, Instant> earliestArrivals = new HashMap<>();
    private Optional<Reservation> attended = Optional.empty();
    private Instant awayUntil = Instant.EPOCH;
    private boolean announcedBreak;

    /** The reservation in which the current break began, if that break runs across its end. */
    private Optional<Reservation> leftBeforeItsEnd = Optional.empty();

    /** The reservation for which the student has simply stayed seated. */
    private ReservationId stayedSeatedFor = new ReservationId(0);

    Attendance(UserView pages, SimulatedTerm term, SeatRequester requests) {
        this.pages = pages;
        this.person = pages.person();
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.requests = requests;
        this.proofs = new PresenceProofs(pages);
    }

    /** Notes the time that the student needs to hear of a stay that they didn't make themselves, and to come. */
    void setEarliestArrival(Reservation stay, Instant moment) {
        earliestArrivals.put(stay.stayId(), moment);
    }

    /** Returns to a stay that the student had abandoned, because it now has another seat. */
    void resume(Reservation stay) {
        earliestArrivals.remove(stay.stayId(), Instant.MAX);
        if (isSameStay(attended, stay) && stay.status() == Reservation.Status.CONFIRMED) {
            awayUntil = Collections.min(List.of(awayUntil, stay.slot().start())); // it may now start earlier
        }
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
        Optional<Reservation> before = attended;
        attended = stayToAttend(agenda, dice);
        for (Reservation each : agenda) {
            if (hasStarted(each) && !isSameStay(attended, each) && canAttend(each)) {
                markNeglected(each);
            }
            if (isLastAtOwnRoom(each)) {
                checkOut(each);
            }
        }
        if (attended.isEmpty()) {
            idle(agenda, before.isPresent(), dice);
            return;
        }
        Reservation due = attended.get();
        if (!isSameStay(before, due) && !continuesBreak(due)) {
            awayUntil = Instant.EPOCH;
        }
        if (!isAway(due) && !avoidsReportedSeat(due, dice)) {
            attend(due, before, dice);
        }
    }

    /** A student whose seats or times have changed during the break hears of it, and comes back. */
    private boolean continuesBreak(Reservation due) {
        return leftBeforeItsEnd
                .map(service.reservations()::latest)
                .filter(left -> left.status().occupiesSeat() && isFollowedBy(left, due))
                .filter(left -> !hasGuestReturned(left))
                .isPresent();
    }

    /** A guest's return ends the break, and the host is notified. */
    private boolean hasGuestReturned(Reservation left) {
        Reservation atDeparture = leftBeforeItsEnd.orElseThrow();
        return !left.party().confirmedGuests().isEmpty()
                && !left.details()
                        .stay()
                        .lastArrival()
                        .equals(atDeparture.details().stay().lastArrival());
    }

    private boolean isFollowedBy(Reservation own, Reservation next) {
        return isHost(next)
                && !next.isPending()
                && next.seat().equals(own.seat())
                && next.slot().start().equals(own.slot().end());
    }

    /** Returns the stay to attend: the current one, or else the next. */
    private Optional<Reservation> stayToAttend(List<Reservation> agenda, SeededRandom dice) {
        Optional<Reservation> first = Optional.empty();
        for (Reservation each : agenda) {
            if (!startsWithin(each, each.stayId().value() % 3 == 1 ? EARLY_ARRIVAL_LEAD_TIME : ARRIVAL_LEAD_TIME)) {
                continue;
            }
            if (person.kind() == Person.Kind.FORGETFUL && !earliestArrivals.containsKey(each.stayId())) {
                earliestArrivals.put(each.stayId(), each.slot().start().plus(dice.minutes(-10, 40)));
            }
            if (canAttend(each) && each.slot().end().isAfter(service.now())) {
                if (hasStarted(each) && isSameStay(attended, each)) {
                    return Optional.of(each);
                } else if (first.isEmpty()) {
                    first = Optional.of(each);
                }
            }
        }
        return first;
    }

    private boolean startsWithin(Reservation stay, Duration time) {
        return stay.slot().start().getEpochSecond() - service.now().getEpochSecond() < time.toSeconds();
    }

    private static boolean isSameStay(Optional<Reservation> one, Reservation other) {
        return one.isPresent() && one.get().stayId().equals(other.stayId());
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
                || service.now().isAfter(start.plus(HOST_DELAY_MAX))) {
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

    private void idle(List<Reservation> agenda, boolean hasJustFinished, SeededRandom dice) {
        if (hasJustFinished) {
            building.standUp(person.id());
        }
        if (dice.chance(agenda.isEmpty() ? 0.3 : 0.5) && person.friends().isEmpty()) {
            requests.walkIn(dice).ifPresent(free -> {
                building.enter(person.id(), person.branch(), dice);
                proofs.send(
                        free.seat(),
                        proof -> new LibraryCommand.SitDown(
                                person.id(), free.seat(), free.slot().end(), proof));
                reportEmptySeat(dice);
            });
        } else if (building.branchOf(person.id()).isPresent() && dice.chance(70)) {
            building.leave(person.id(), dice);
        }
    }

    /** Half of those whose page warns of a report wait until the start for it to end, and then cancel. */
    private boolean avoidsReportedSeat(Reservation due, SeededRandom dice) {
        if (due.status() != Reservation.Status.CONFIRMED
                || !isHost(due)
                || due.stayId().value() % 2 == 0
                || !pages.seat(due.seat()).hasOpenReport(due.slot().from(service.now()))) {
            return false;
        }
        building.standUp(person.id());
        if (hasStarted(due)) {
            if (send(new LibraryCommand.Cancel(due.id())) instanceof Outcome.Rejected) {
                return false;
            }
            requests.replace(due, dice);
        }
        return true;
    }

    private boolean isAway(Reservation stay) {
        if (!awayUntil.isAfter(service.now())) {
            leftBeforeItsEnd = Optional.empty();
            return false;
        }
        boolean guestsHaveLeft = leftBeforeItsEnd.isEmpty()
                && hasStarted(stay)
                && awayUntil.isAfter(service.now().plus(Duration.ofMinutes(10)))
                && !building.isInUse(stay.id());
        if (stay.isReportedEmpty() || guestsHaveLeft) {
            awayUntil = Instant.EPOCH;
        }
        return awayUntil.isAfter(service.now());
    }

    private void attend(Reservation due, Optional<Reservation> before, SeededRandom dice) {
        building.enter(person.id(), pages.seat(due.seat()).branch(), dice);
        boolean wasSeated = building.reservationOf(person.id())
                .filter(old -> old.seat().equals(due.seat()) && (old.id().equals(due.id()) || hasStarted(due)))
                .isPresent();
        if (wasSeated && before.isPresent() && expectsCheckInToCarryOver(before.get(), due)) {
            stayedSeatedFor = due.id();
        }
        if (!wasSeated) {
            building.standUp(person.id());
        }
        pages.current(due).filter(each -> !each.isPending()).ifPresent(each -> checkIn(each, wasSeated, dice));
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
        if (!hasStarted(due) && dice.chance(6)) {
            runErrand(due, dice);
        }
    }

    /** Nobody who stays seated checks in again, unless the page asks for a proof that no door has given. */
    private boolean expectsCheckInToCarryOver(Reservation before, Reservation due) {
        if (before.id().equals(due.id())) {
            return false;
        }
        Reservation ended = service.reservations().latest(before);
        return (pages.seat(due.seat()).isRoom()
                        ? building.hasDoor(due.seat())
                        : PresenceRequirement.of(pages.rules(due)) == PresenceRequirement.NONE)
                && !before.isAway()
                && (!before.details().noCheckIn() || before.id().equals(stayedSeatedFor))
                && ended.status() != Reservation.Status.CANCELLED
                && ended.slot().end().equals(due.slot().start())
                && ended.user().equals(due.user())
                && !due.isPending()
                && (due.checkInDeadline().isEmpty() // after a late approval, the page asks for a check-in
                        || !pages.seat(due.seat()).isRoom())
                && due.created().isBefore(due.slot().start())
                && due.party().equals(before.party().withPresentMembers(List.of()));
    }

    /** Leaves the building before a stay, and is back for its start. */
    private void runErrand(Reservation due, SeededRandom dice) {
        if (isHost(due) && due.checkedIn().isPresent() && dice.chance(30)) {
            announcedBreak |= send(new LibraryCommand.StepAway(due.id())) instanceof Outcome.Changed;
        }
        awayUntil = Collections.min(
                List.of(service.now().plus(dice.minutes(5, 60)), due.slot().start()));
        building.leave(person.id(), dice);
    }

    private boolean mayUse(Reservation there) {
        return hasStarted(there)
                || pages.isFree(
                        there.seat(), new Slot(service.now(), there.slot().start()));
    }

    private void checkIn(Reservation due, boolean isSeated, SeededRandom dice) {
        boolean isAwaited = due.status() == Reservation.Status.CONFIRMED || due.isAway();
        if (isSeated && !isAwaited) {
            announcedBreak = false;
            return;
        }
        boolean reliesOnGate = person.trustsGates()
                && !due.isReportedEmpty()
                && !announcedBreak
                && building.gateEntryTime(person.id())
                        .filter(service.now().minus(Duration.ofHours(10))::isBefore)
                        .isPresent();
        if (isSeated
                && !due.isReportedEmpty()
                && (due.id().equals(stayedSeatedFor) && !due.isAway()
                        || due.isAway() && !announcedBreak && reliesOnGate)) {
            return;
        }
        if (!isSeated && building.hasDoor(due.seat()) && service.opensDoor(person, due.seat())) {
            announcedBreak = false;
        } else if (isAwaited
                && !reliesOnGate
                && (hasStarted(due) || due.isAway() || startsWithin(due, earlyCheckInTime(due)))) {
            announcedBreak &= !proofs.checkIn(due, dice);
        }
        announcedBreak &= due.isAway();
    }

    private Duration earlyCheckInTime(Reservation due) {
        return Duration.ofMinutes(
                pages.rules(due).value(BookingRule.CHECK_IN_EARLY_MINUTES).orElse(0));
    }

    private void sitDown(Reservation there, SeededRandom dice) {
        building.sittingAt(there.seat())
                .forEach(other -> term.judge.observeMeetingAtSeat(there, other.id(), service.now()));
        Optional<SeatProblem.Kind> problem = building.problemAt(there.seat());
        boolean isBroken = problem.equals(Optional.of(SeatProblem.Kind.BROKEN));
        String text = isBroken ? "The lamp flickers" : "";
        if (problem.isEmpty() || !isHost(there)) {
            building.sit(person.id(), there);
        } else if (proofs.send(there, proof -> new LibraryCommand.ReportProblem(there.id(), problem.get(), text, proof))
                        instanceof Outcome.Changed(Reservation next)
                && next.id().equals(there.id())) {
            if (dice.chance(20)) {
                walkAway(there, dice);
            } else {
                send(dice.chance(70) ? new LibraryCommand.End(there.id()) : new LibraryCommand.Cancel(there.id()));
                requests.reserveToday(dice);
            }
        } else if (pages.current(there).isPresent()) {
            send(new LibraryCommand.End(there.id()));
        }
    }

    private void work(Reservation there, SeededRandom dice) {
        long others =
                there.party().people() > 1 ? building.sittingAt(there.seat()).count() - 1 : 0;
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
        } else if (others == 0 && isAboutToGoOn(there) && dice.chance(30)) {
            takeBreakAcrossEnd(there, dice);
        } else if (dice.chance(others > 0 ? 5 : 1.5)) {
            takeBreak(there, others > 0, dice);
        } else if (dice.chance(0.7)) {
            leaveEarly(there, dice);
        } else if (dice.chance(1.4)) {
            requests.changeStay(there, dice);
        } else if (dice.chance(2)) {
            reportEmptySeat(dice);
        } else if (others == 0 && building.gateEntryTime(person.id()).isEmpty() && dice.chance(0.7)) {
            leaveBag(there, dice);
        }
    }

    /** Leaves without telling anybody. Half of these students stay away even if they are asked to return. */
    private void leaveBag(Reservation there, SeededRandom dice) {
        if (dice.chance(50)) {
            stepOut(there, dice.minutes(30, 180), dice);
        } else {
            markNeglected(there);
            walkAway(there, dice);
        }
    }

    private void takeBreak(Reservation there, boolean hasCompany, SeededRandom dice) {
        boolean hasGates = building.gateEntryTime(person.id()).isPresent();
        if (there.isAway()) {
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

    /** Returns whether the reservation ends soon, and the student's next one of the seat follows at once. */
    private boolean isAboutToGoOn(Reservation there) {
        return !there.slot().end().isAfter(service.now().plus(SimulatedTerm.STEP.multipliedBy(2)))
                && pages.agenda().stream().anyMatch(next -> isFollowedBy(there, next));
    }

    /** Takes a break, and stays away for as long as the page says. */
    private void takeBreakAcrossEnd(Reservation there, SeededRandom dice) {
        takeBreak(there, false, dice);
        pages.current(there)
                .filter(away -> !there.isAway() && away.isAway())
                .flatMap(Reservation::checkInDeadline)
                .ifPresent(backBy -> {
                    leftBeforeItsEnd = Optional.of(there);
                    awayUntil = backBy.minus(SimulatedTerm.STEP).minusSeconds(60);
                });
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
                    && !(proofs.send(there, proof -> new LibraryCommand.Undo(there.id(), proof))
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
                .ifPresent(seat -> proofs.send(seat.id(), proof -> new PresenceCommand.ReportEmpty(seat.id(), proof)));
    }

    private Outcome send(LibraryCommand command) {
        return service.send(person.actor(), command);
    }
}
