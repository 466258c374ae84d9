package dlsms.term;

import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Changes;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** How a student asks for seats: by a daily plan, on impulse, and from the seat that they have. */
final class SeatRequester {

    private static final List<String> ROOM_FEATURES = List.of(SeatFeature.GROUP_ROOM.fieldName());

    private final UserView pages;
    private final Person person;
    private final SimulatedService service;
    private final WaitlistUse waitlist;
    private final Consumer<Outcome> answers;
    private Instant nextPlan = Instant.EPOCH;

    /** @param answers gets the answer to each request */
    SeatRequester(UserView pages, WaitlistUse waitlist, Consumer<Outcome> answers) {
        this.answers = answers;
        this.waitlist = waitlist;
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
            reserveAhead(pages.today().plusDays(dice.between(1, dice.oneOf(2, 2, 6))), dice);
        }
        if (dice.chance(35)) {
            reserveToday(dice);
        }
        if (dice.chance(15)) {
            changeOne(dice);
        }
        if (dice.chance(3)) {
            dice.anyOf(pages.drawEntries()).ifPresent(entry -> send(new DrawCommand.LeaveDraw(entry.number())));
        }
        waitlist.tidyUp(dice);
    }

    /** Makes the daily plan of somebody who asks only in the ways that an email answers: by draw or waitlist. */
    void enterDrawOrWait(SeededRandom dice) {
        if (service.now().isBefore(nextPlan)) {
            return;
        }
        nextPlan = service.now().plus(dice.minutes(6 * 60, 20 * 60));
        Optional<LocalDate> draw = pages.nextDraw();
        Slot tomorrow = pages.period("", pages.today().plusDays(1), dice.oneOf(480, 540, 540, 780), 240);
        if (draw.isPresent() && dice.chance(50)) {
            enterDraw(draw.get(), dice);
        } else if (pages.hasNothingDuring(tomorrow)) {
            waitlist.joinForTakenDesk(tomorrow, dice);
        }
        waitlist.tidyUp(dice);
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
                List.of(pages.anyIn("", isHost ? ROOM_FEATURES : wantedFeatures())),
                isHost ? person.party() : PartyRequest.ALONE);
    }

    /** Somebody who needs power also asks for one of the library's own features, if a usable desk has one. */
    private List<String> wantedFeatures() {
        if (!person.needs().contains(Seat.POWER)) {
            return person.needs();
        }
        Stream<String> ownFeatures = pages.usableSeats().stream()
                .flatMap(seat -> seat.details().features().stream())
                .filter(SeatFeature::isOwn)
                .map(SeatFeature::fieldName);
        return Stream.concat(person.needs().stream(), ownFeatures.limit(1)).toList();
    }

    private void enterDraw(LocalDate day, SeededRandom dice) {
        SeatCriteria wish =
                defaultCriteria(day.plusDays(person.kind() == Person.Kind.NIGHT_WORKER ? dice.between(0, 2) : 0), dice);
        if (pages.drawEntries().stream()
                        .noneMatch(entry -> entry.criteria().slot().overlaps(wish.slot()))
                && pages.hasNothingDuring(wish.slot())) {
            List<DayOfWeek> weekdays = dice.chance(60)
                    ? List.of()
                    : dice.chance(70)
                            ? List.of(DayOfWeek.values())
                            : List.of(pages.calendar().day(wish.slot().start()).getDayOfWeek());
            send(new DrawCommand.EnterDraw(dice.chance(10) ? withFavourite(wish, dice) : wish, weekdays));
        }
    }

    private void reserveAhead(LocalDate day, SeededRandom dice) {
        SeatCriteria wish = defaultCriteria(day, dice);
        if (pages.hasNothingDuring(wish.slot())) {
            reserve(wish, dice);
        }
    }

    /** Puts a seat, its neighbours or its area first, and sometimes accepts nothing else. */
    private SeatCriteria withFavourite(SeatCriteria wish, SeededRandom dice) {
        SeatPreference any = wish.preferences().getFirst();
        return dice.anyOf(pages.usableSeats())
                .map(seat -> dice.oneOf(List.of(
                        SeatPreference.of(seat.id()),
                        any.withPlace(Scope.of(seat)),
                        new SeatPreference(Optional.empty(), Scope.of(seat), any.features(), Optional.of(seat.id())))))
                .map(first -> wish.with(dice.chance(70) ? List.of(first, any) : List.of(first)))
                .orElse(wish);
    }

    private void reserve(SeatCriteria wish, SeededRandom dice) {
        boolean isHost = person.kind() == Person.Kind.HOST;
        if (!isHost && dice.chance(12)) {
            waitlist.join(wish.slot(), dice);
        } else if (dice.chance(isHost ? 10 : 4)) {
            reserveSeries(wish, dice);
        } else if (!isHost && dice.chance(3)) {
            send(new LibraryCommand.ReserveAny(wish, 2, false));
        } else if (send(new LibraryCommand.ReserveAny(dice.chance(25) ? withFavourite(wish, dice) : wish, 1, true))
                        instanceof Outcome.ReservedSeveral(List<Reservation> made)
                && dice.chance(isHost ? 40 : 15)) {
            reserveNext(made.getFirst(), dice);
        }
    }

    private void reserveSeries(SeatCriteria wish, SeededRandom dice) {
        Duration interval = Duration.ofDays(dice.oneOf(1, 1, 7));
        dice.anyOf(pages.usableSeats())
                .ifPresent(seat -> send(new LibraryCommand.ReserveSeveral(
                        person.id(),
                        Stream.iterate(wish.slot(), slot -> shifted(slot, interval))
                                .limit(dice.between(2, 3))
                                .filter(pages::hasNothingDuring)
                                .map(slot -> new LibraryCommand.SeatTime(seat.id(), slot))
                                .toList(),
                        wish.party())));
    }

    private static Slot shifted(Slot slot, Duration time) {
        return new Slot(slot.start().plus(time), slot.end().plus(time));
    }

    /** Reserves the same seat for the time that follows. */
    private void reserveNext(Reservation own, SeededRandom dice) {
        Instant start = own.slot().end();
        var slot = new Slot(start, start.plus(dice.chance(50) ? own.slot().length() : Duration.ofHours(1)));
        if (pages.hasNothingDuring(slot)) {
            send(new LibraryCommand.Reserve(
                    person.id(), own.seat(), slot, false, criteria(slot).party()));
        }
    }

    /** Asks for more or less time at the seat in use, or waits for a better one. */
    void changeStay(Reservation there, SeededRandom dice) {
        Instant end = there.slot().end();
        Duration change = Duration.ofMinutes(dice.oneOf(15, 60, 60));
        switch (dice.between(0, 5)) {
            case 0 -> reserveNext(there, dice);
            case 1 ->
                waitlist.join(new Slot(service.now().plusSeconds(1), dice.chance(70) ? end.plus(change) : end), dice);
            case 2 -> send(new LibraryCommand.ChangeEnd(there.id(), end.minus(change)));
            default -> {
                if (pages.hasNothingDuring(new Slot(end, end.plus(change)))) {
                    send(new LibraryCommand.ChangeEnd(there.id(), end.plus(change)));
                }
            }
        }
    }

    /** Asks for another seat instead of a lost one. */
    void replace(Reservation lost, SeededRandom dice) {
        if (!lost.slot().start().isAfter(service.now())) {
            reserveToday(dice);
        } else if (pages.hasNothingDuring(lost.slot())) {
            reserve(criteria(lost.slot()), dice);
        }
    }

    /** Asks for a seat from now or soon. A seat that is free only until its next reservation will do. */
    void reserveToday(SeededRandom dice) {
        Instant start = dice.chance(60)
                ? service.now().plusSeconds(1)
                : service.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.between(1, 3)));
        var slot = new Slot(start, start.plus(Duration.ofMinutes(dice.oneOf(60, 120))));
        if (pages.hasNothingDuring(slot)) {
            reserve(criteria(slot), dice);
        }
    }

    /** Asks for a room for the student and their friends, after the usual working hours. */
    void reserveRoomForEvening(SeededRandom dice) {
        Slot slot = pages.period(Layout.ROOMS, pages.today().plusDays(dice.between(0, 2)), 1_080, 120);
        if (slot.start().isAfter(service.now()) && pages.hasNothingDuring(slot)) {
            var wish = new SeatCriteria(person.id(), slot, List.of(pages.anyIn("", ROOM_FEATURES)), person.party());
            send(new LibraryCommand.ReserveAny(wish, 1, false));
        }
    }

    /** Returns a seat at which to sit down now, and until when. */
    Optional<LibraryCommand.SeatTime> walkIn(SeededRandom dice) {
        Instant now = service.now();
        return dice.anyOf(pages.usableSeats()).flatMap(seat -> {
            Instant next = service.state()
                    .findOverlapping(seat.id(), new Slot(now, now.plus(Duration.ofHours(2))))
                    .map(other -> other.slot().start())
                    .orElse(now.plus(Duration.ofHours(2)));
            var slot = new Slot(now, next);
            return next.isAfter(now) && pages.hasNothingDuring(slot)
                    ? Optional.of(new LibraryCommand.SeatTime(seat.id(), slot))
                    : Optional.empty();
        });
    }

    /** Reschedules or cancels a future reservation, which half of the time is a mistake. */
    private void changeOne(SeededRandom dice) {
        dice.anyOf(pages.ownReservations())
                .filter(own -> own.slot().start().isAfter(service.now().plus(SimulatedTerm.STEP)))
                .ifPresent(own -> {
                    if (dice.chance(20)) {
                        Slot later = shifted(own.slot(), Duration.ofHours(dice.oneOf(1, 24)));
                        var move = new LibraryCommand.Move(own.id(), own.seat(), Optional.empty(), Optional.of(later));
                        if (send(move) instanceof Outcome.Changed && dice.chance(50)) {
                            send(new LibraryCommand.Undo(own.id(), Optional.empty()));
                        }
                    } else if (own.details().series().isPresent() && dice.chance(50)) {
                        service.sendPreviewed(
                                person.actor(),
                                pages.ownReservations().stream()
                                        .filter(date -> date.isInSeriesWith(own)
                                                && !date.slot()
                                                        .start()
                                                        .isBefore(own.slot().start()))
                                        .map(Changes::cancel)
                                        .toList());
                    } else if (send(new LibraryCommand.Cancel(own.id())) instanceof Outcome.Cancelled
                            && dice.chance(50)) {
                        send(new LibraryCommand.Undo(own.id(), Optional.empty()));
                    }
                });
    }

    private Outcome send(LibraryCommand command) {
        Outcome outcome = service.send(person.actor(), command);
        answers.accept(outcome);
        return outcome;
    }
}
