package dlsms.term;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * How a {@link MessageReader} uses their seats. They come and take breaks as they like, except that they meet the
 * deadline in the latest text about a stay. They check in only if that text asks for it.
 */
final class InstructedAttendance {

    private static final int DELAY_MINUTES_MAX = 45;

    private final UserView pages;
    private final Person person;
    private final SimulatedTerm term;
    private final SimulatedService service;
    private final Building building;
    private final SeatRequester requests;
    private final Consumer<Outcome> answers;
    private final PresenceProofs proofs;

    /** What the student knows of their own open stays, which may be out of date. */
    private final SortedMap<ReservationId, KnownStay> stays = new TreeMap<>();

    private Optional<Reservation> attended = Optional.empty();
    private Instant awayUntil = Instant.EPOCH;
    private boolean hasNews;

    private record KnownStay(Reservation reservation, Instruction instruction) {}

    /** @param answers gets the answers to the student's check-ins and breaks */
    InstructedAttendance(UserView pages, SimulatedTerm term, SeatRequester requests, Consumer<Outcome> answers) {
        this.pages = pages;
        this.person = pages.person();
        this.term = term;
        this.service = term.service;
        this.building = term.building;
        this.requests = requests;
        this.answers = answers;
        this.proofs = new PresenceProofs(pages);
    }

    /** Replaces what the student knew about a stay. Guests only answer invitations, and leave the rest to the host. */
    void learn(Reservation reservation, Instruction instruction) {
        if (!reservation.user().equals(person.id())) {
            return;
        }
        if (reservation.status().isOpen()) {
            stays.put(reservation.stayId(), new KnownStay(reservation, instruction));
            hasNews = true;
        } else {
            stays.remove(reservation.stayId());
        }
        if (building.reservationOf(person.id())
                .filter(old -> old.stayId().equals(reservation.stayId())
                        && !(old.id().equals(reservation.id())
                                && reservation.status().isOpen()))
                .isPresent()) {
            building.standUp(person.id());
        }
    }

    /** Returns whether a text that the student has read since they last acted asks for a check-in by that time. */
    boolean mustCheckInBy(Instant time) {
        return hasNews
                && stays.values().stream()
                        .map(KnownStay::instruction)
                        .filter(Instruction::asksForCheckIn)
                        .flatMap(told -> told.deadline().stream())
                        .anyMatch(deadline -> deadline.isAfter(service.now()) && !deadline.isAfter(time));
    }

    void act(SeededRandom dice) {
        hasNews = false;
        Optional<KnownStay> current = chooseStay();
        if (current.isEmpty()) {
            attended = Optional.empty();
            building.leave(person.id(), dice);
            return;
        }
        Reservation due = current.get().reservation();
        Instruction told = current.get().instruction();
        if (attended.filter(before -> before.stayId().equals(due.stayId())).isEmpty()) {
            begin(due);
        }
        attended = Optional.of(due);
        if (!awayUntil.isAfter(service.now()) || told.asksForCheckIn() && told.isLastChance(service.now())) {
            attend(due, told, dice);
        } else {
            building.leave(person.id(), dice);
        }
    }

    /** Returns the stay to be at. Nobody can be at two seats, so the others that have begun are neglected. */
    private Optional<KnownStay> chooseStay() {
        Instant now = service.now();
        forgetStaysThatAreOver(now);
        KnownStay chosen = attended.map(before -> stays.get(before.stayId()))
                .filter(this::hasBegun)
                .orElse(null);
        for (KnownStay each : stays.values()) {
            if (chosen == null && hasBegun(each)) {
                chosen = each;
            } else if (each != chosen && hasBegun(each)) {
                term.neglectedStays.add(each.reservation().stayId());
            }
        }
        return Optional.ofNullable(chosen);
    }

    /** An offer can be for a few minutes. If they lie between two steps, the student couldn't follow its text. */
    private void forgetStaysThatAreOver(Instant now) {
        for (Iterator<KnownStay> rest = stays.values().iterator(); rest.hasNext(); ) {
            Reservation each = rest.next().reservation();
            if (!each.slot().end().isAfter(now)) {
                rest.remove();
                if (each.slot().length().compareTo(SimulatedTerm.STEP) < 0) {
                    term.neglectedStays.add(each.stayId());
                }
            }
        }
    }

    private boolean hasBegun(KnownStay stay) {
        return !stay.reservation().slot().start().isAfter(service.now());
    }

    /** A student who goes on at the same seat stays seated, or continues their break. Others come late. */
    private void begin(Reservation due) {
        if (attended.filter(before -> before.seat().equals(due.seat())).isEmpty()) {
            awayUntil = due.slot().start().plus(Duration.ofMinutes(due.stayId().value() * 7L % DELAY_MINUTES_MAX));
        }
    }

    private void attend(Reservation due, Instruction told, SeededRandom dice) {
        boolean wasSeated = building.reservationOf(person.id())
                .filter(old -> old.seat().equals(due.seat()))
                .isPresent();
        awayUntil = Instant.EPOCH;
        building.enter(person.id(), pages.seat(due.seat()).branch(), dice);
        if (wasSeated && told.kind() == Instruction.Kind.CHECK_IN_UNLESS_SEATED
                || told.kind() == Instruction.Kind.NO_CHECK_IN) {
            markDone(due, told);
        } else if (told.asksForCheckIn()) {
            checkIn(due, told);
        } else if (wasSeated && !pages.seat(due.seat()).isRoom()) {
            work(due, dice);
        }
        KnownStay latest = stays.get(due.stayId());
        if (latest != null && !awayUntil.isAfter(service.now())) {
            building.sit(person.id(), latest.reservation());
        }
    }

    /** The student tries again only if the answer suggests it. */
    private void checkIn(Reservation due, Instruction told) {
        Outcome outcome = proofs.send(due, proof -> new LibraryCommand.CheckIn(due.id(), proof));
        if (!service.isDown()
                && !(outcome instanceof Outcome.Rejected why && why.refusal() == Refusal.TOO_EARLY_TO_CHECK_IN)) {
            markDone(due, told);
            answers.accept(outcome);
        }
    }

    private void markDone(Reservation due, Instruction told) {
        term.followedInstructions.add(told);
        stays.replace(due.stayId(), new KnownStay(due, told), new KnownStay(due, told.asDone()));
    }

    private void work(Reservation there, SeededRandom dice) {
        boolean endsSoon = !there.slot().end().isAfter(service.now().plus(SimulatedTerm.STEP.multipliedBy(2)));
        if (dice.chance(endsSoon ? 15 : 1.5)) {
            takeBreak(there, dice);
        } else if (readsAnswers() && dice.chance(1.4)) {
            requests.changeStay(there, dice);
        }
    }

    /** No email answers a change of the stay or an announced break. */
    private boolean readsAnswers() {
        return person.kind() != Person.Kind.SLEEPER;
    }

    /** Where breaks are allowed, the student announces one, or just walks out and leaves that to a gate. */
    private void takeBreak(Reservation there, SeededRandom dice) {
        var stepAway = new LibraryCommand.StepAway(there.id());
        Outcome outcome;
        if (readsAnswers() && dice.chance(50)) {
            outcome = service.send(person.actor(), stepAway);
            answers.accept(outcome);
        } else {
            outcome = service.dryRun(person.id(), stepAway);
        }
        if (outcome instanceof Outcome.Changed) {
            awayUntil = service.now().plus(dice.minutes(5, 90));
            building.leave(person.id(), dice);
        }
    }
}
