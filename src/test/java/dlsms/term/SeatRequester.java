package dlsms.term;

import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** How a student asks for seats: by a daily plan, on impulse, and by taking offers. */
final class SeatRequester {

    private static final List<String> ROOM_FEATURES = List.of(SeatFeature.GROUP_ROOM.fieldName());

    private final UserView pages;
    private final Person person;
    private final SimulatedService service;
    private Instant nextPlan = Instant.EPOCH;

    SeatRequester(UserView pages) {
        this.pages = pages;
        this.person = pages.person();
        this.service = pages.service();
    }

    void act(SeededRandom dice) {
        if (person.kind() == Person.Kind.GUEST || service.now().isBefore(nextPlan)) {
            return;
        }
        nextPlan = service.now().plus(dice.minutes(6 * 60, 20 * 60));
        Optional<LocalDate> draw = pages.nextDraw();
        if (draw.isPresent()) {
            enterDraw(draw.get(), dice);
        } else {
            reserveAhead(pages.today().plusDays(dice.between(1, 2)), dice);
        }
        if (dice.chance(35)) {
            reserveToday(dice);
        }
        if (dice.chance(15)) {
            cancelOne(dice);
        }
    }

    private SeatCriteria defaultCriteria(LocalDate day, SeededRandom dice) {
        if (person.kind() == Person.Kind.HOST) {
            return criteria(pages.period(Layout.ROOMS, day, 600, 120));
        }
        boolean isNight = person.kind() == Person.Kind.NIGHT_WORKER && dice.chance(75);
        return criteria(
                isNight ? pages.period("", day, dice.oneOf(1_200, 1_320, 150), 240) : pages.period("", day, 540, 480));
    }

    private SeatCriteria criteria(Slot slot) {
        boolean isHost = person.kind() == Person.Kind.HOST;
        return new SeatCriteria(
                person.id(),
                slot,
                List.of(pages.anyIn("", isHost ? ROOM_FEATURES : person.needs())),
                isHost ? person.party() : PartyRequest.ALONE);
    }

    private void enterDraw(LocalDate day, SeededRandom dice) {
        SeatCriteria wish =
                defaultCriteria(day.plusDays(person.kind() == Person.Kind.NIGHT_WORKER ? dice.between(0, 2) : 0), dice);
        if (pages.drawEntries().stream()
                        .noneMatch(entry -> entry.criteria().slot().overlaps(wish.slot()))
                && isFreeDuring(wish.slot())) {
            List<DayOfWeek> weekdays = dice.chance(60)
                    ? List.of()
                    : dice.chance(70)
                            ? List.of(DayOfWeek.values())
                            : List.of(pages.calendar().day(wish.slot().start()).getDayOfWeek());
            send(new DrawCommand.EnterDraw(wish, weekdays));
        }
    }

    private void reserveAhead(LocalDate day, SeededRandom dice) {
        SeatCriteria wish = defaultCriteria(day, dice);
        if (isFreeDuring(wish.slot())) {
            reserve(wish, dice);
        }
    }

    private void reserve(SeatCriteria wish, SeededRandom dice) {
        if (person.kind() == Person.Kind.RELIABLE && dice.chance(12)) {
            Optional<Seat> usable = dice.anyOf(usableSeats());
            Optional<SeatId> seat = usable.isPresent() && dice.chance(40) ? usable.map(Seat::id) : Optional.empty();
            send(new LibraryCommand.JoinWaitlist(
                    person.id(),
                    seat,
                    person.branch(),
                    Optional.of(wish.slot().start()),
                    Optional.of(wish.slot().end())));
        } else if (send(new LibraryCommand.ReserveAny(wish, 1, true))
                        instanceof Outcome.ReservedSeveral(List<Reservation> made)
                && person.kind() == Person.Kind.HOST
                && dice.chance(40)) {
            Slot first = made.getFirst().slot();
            send(new LibraryCommand.Reserve(
                    person.id(),
                    made.getFirst().seat(),
                    new Slot(first.end(), first.end().plus(first.length())),
                    false,
                    wish.party()));
        }
    }

    /** Asks for a seat from now or soon. A seat that is free only until its next reservation will do. */
    void reserveToday(SeededRandom dice) {
        Instant start = dice.chance(60)
                ? service.now().plusSeconds(1)
                : service.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.between(1, 3)));
        var slot = new Slot(start, start.plus(Duration.ofMinutes(dice.oneOf(60, 120))));
        if (isFreeDuring(slot)) {
            reserve(criteria(slot), dice);
        }
    }

    /** Returns a seat at which to sit down now, and until when. */
    Optional<LibraryCommand.SeatTime> walkIn(SeededRandom dice) {
        Instant now = service.now();
        return dice.anyOf(usableSeats()).flatMap(seat -> {
            Instant next = service.state()
                    .findOverlapping(seat.id(), new Slot(now, now.plus(Duration.ofHours(2))))
                    .map(other -> other.slot().start())
                    .orElse(now.plus(Duration.ofHours(2)));
            var slot = new Slot(now, next);
            return next.isAfter(now) && isFreeDuring(slot)
                    ? Optional.of(new LibraryCommand.SeatTime(seat.id(), slot))
                    : Optional.empty();
        });
    }

    private List<Seat> usableSeats() {
        return pages.seats().stream()
                .filter(seat -> !seat.isRoom() && seat.features().containsAll(person.needs()))
                .toList();
    }

    /** Cancels a future reservation, which half of the time is a mistake. */
    private void cancelOne(SeededRandom dice) {
        dice.anyOf(pages.ownReservations())
                .filter(own -> own.slot().start().isAfter(service.now().plus(Duration.ofHours(1))))
                .ifPresent(own -> {
                    if (send(new LibraryCommand.Cancel(own.id())) instanceof Outcome.Cancelled && dice.chance(50)) {
                        send(new LibraryCommand.Undo(own.id(), Optional.empty()));
                    }
                });
    }

    void takeOffer(PersonalNotice offer) {
        service.state().waitlistOf(person.id()).stream()
                .filter(entry -> offer.since().equals(Optional.of(entry.created())))
                .flatMap(entry -> entry.requestedPeriod().stream())
                .map(span -> span.from(service.now().plusSeconds(1)))
                .filter(slot -> slot.length().toMinutes() >= 15 && isFreeDuring(slot))
                .findFirst()
                .ifPresent(slot -> send(new LibraryCommand.Reserve(
                        person.id(),
                        offer.seat().orElseThrow(),
                        slot,
                        false,
                        criteria(slot).party())));
    }

    private boolean isFreeDuring(Slot slot) {
        return pages.agenda().stream().noneMatch(each -> each.slot().overlaps(slot));
    }

    private Outcome send(LibraryCommand command) {
        return service.send(person.actor(), command);
    }
}
