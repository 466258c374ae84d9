package dlsms.term;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** How a student asks for seats: by a daily plan, on impulse, and by taking offers. */
final class Requests {

    private static final List<String> ROOM = List.of(SeatFeature.GROUP_ROOM.field());

    private final Pages pages;
    private final Person person;
    private final Service service;
    private Instant nextPlan = Instant.EPOCH;

    Requests(Pages pages) {
        this.pages = pages;
        this.person = pages.person();
        this.service = pages.service();
    }

    void act(Dice dice) {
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
        if (dice.percent(35)) {
            comeToday(dice);
        }
        if (dice.percent(15)) {
            changeMind(dice);
        }
    }

    private SeatWish usualWish(LocalDate day, Dice dice) {
        if (person.kind() == Person.Kind.HOST) {
            return wish(pages.period(Layout.ROOMS, day, 600, 120));
        }
        boolean isNight = person.kind() == Person.Kind.NIGHT_WORKER && dice.percent(75);
        return wish(
                isNight ? pages.period("", day, dice.oneOf(1_200, 1_320, 150), 240) : pages.period("", day, 540, 480));
    }

    private SeatWish wish(Slot slot) {
        boolean isHost = person.kind() == Person.Kind.HOST;
        return new SeatWish(
                person.id(),
                slot,
                List.of(pages.anyIn("", isHost ? ROOM : person.needs())),
                isHost ? person.party() : PartyWish.ALONE);
    }

    private void enterDraw(LocalDate day, Dice dice) {
        SeatWish wish =
                usualWish(day.plusDays(person.kind() == Person.Kind.NIGHT_WORKER ? dice.between(0, 2) : 0), dice);
        if (pages.drawEntries().stream().noneMatch(entry -> entry.wish().slot().overlaps(wish.slot()))
                && isFreeThen(wish.slot())) {
            List<DayOfWeek> weekdays = dice.percent(60)
                    ? List.of()
                    : dice.percent(70)
                            ? List.of(DayOfWeek.values())
                            : List.of(pages.calendar().day(wish.slot().start()).getDayOfWeek());
            send(new DrawCommand.EnterDraw(wish, weekdays));
        }
    }

    private void reserveAhead(LocalDate day, Dice dice) {
        SeatWish wish = usualWish(day, dice);
        if (isFreeThen(wish.slot())) {
            reserve(wish, dice);
        }
    }

    private void reserve(SeatWish wish, Dice dice) {
        if (person.kind() == Person.Kind.RELIABLE && dice.percent(12)) {
            Optional<Seat> usable = dice.anyOf(usableSeats());
            Optional<SeatId> seat = usable.isPresent() && dice.percent(40) ? usable.map(Seat::id) : Optional.empty();
            send(new SeatCommand.JoinWaitlist(
                    person.id(),
                    seat,
                    person.branch(),
                    Optional.of(wish.slot().start()),
                    Optional.of(wish.slot().end())));
        } else if (send(new SeatCommand.ReserveAny(wish, 1, true))
                        instanceof Outcome.ReservedSeveral(List<Reservation> made)
                && person.kind() == Person.Kind.HOST
                && dice.percent(40)) {
            Slot first = made.getFirst().slot();
            send(new SeatCommand.Reserve(
                    person.id(),
                    made.getFirst().seat(),
                    new Slot(first.end(), first.end().plus(first.length())),
                    false,
                    wish.party()));
        }
    }

    /** Asks for a seat from now or soon. A seat that is free only until its next reservation will do. */
    void comeToday(Dice dice) {
        Instant start = dice.percent(60)
                ? service.now().plusSeconds(1)
                : service.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.between(1, 3)));
        var slot = new Slot(start, start.plus(Duration.ofMinutes(dice.oneOf(60, 120))));
        if (isFreeThen(slot)) {
            reserve(wish(slot), dice);
        }
    }

    /** Returns a seat at which to sit down now, and until when. */
    Optional<SeatCommand.SeatTime> walkIn(Dice dice) {
        Instant now = service.now();
        return dice.anyOf(usableSeats()).flatMap(seat -> {
            Instant next = service.state()
                    .overlapping(seat.id(), new Slot(now, now.plus(Duration.ofHours(2))))
                    .map(other -> other.slot().start())
                    .orElse(now.plus(Duration.ofHours(2)));
            var slot = new Slot(now, next);
            return next.isAfter(now) && isFreeThen(slot)
                    ? Optional.of(new SeatCommand.SeatTime(seat.id(), slot))
                    : Optional.empty();
        });
    }

    private List<Seat> usableSeats() {
        return pages.seats().stream()
                .filter(seat -> !seat.isRoom() && seat.features().containsAll(person.needs()))
                .toList();
    }

    /** Cancels a future reservation, which half of the time is a mistake. */
    private void changeMind(Dice dice) {
        dice.anyOf(pages.own())
                .filter(own -> own.slot().start().isAfter(service.now().plus(Duration.ofHours(1))))
                .ifPresent(own -> {
                    if (send(new SeatCommand.Cancel(own.id())) instanceof Outcome.Cancelled && dice.percent(50)) {
                        send(new SeatCommand.Undo(own.id(), Optional.empty()));
                    }
                });
    }

    void takeOffer(PersonalNotice offer) {
        service.state().waitlistOf(person.id()).stream()
                .filter(entry -> offer.since().equals(Optional.of(entry.created())))
                .flatMap(entry -> entry.span().stream())
                .map(span -> span.from(service.now().plusSeconds(1)))
                .filter(slot -> slot.length().toMinutes() >= 15 && isFreeThen(slot))
                .findFirst()
                .ifPresent(slot -> send(new SeatCommand.Reserve(
                        person.id(),
                        offer.seat().orElseThrow(),
                        slot,
                        false,
                        wish(slot).party())));
    }

    private boolean isFreeThen(Slot slot) {
        return pages.agenda().stream().noneMatch(each -> each.slot().overlaps(slot));
    }

    private Outcome send(SeatCommand command) {
        return service.send(person.actor(), command);
    }
}
