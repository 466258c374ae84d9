package dlsms.term;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.IssuedKey;
import dlsms.core.seat.Offer;
import dlsms.core.seat.Picture;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What staff do during a term, and what goes wrong by itself. */
final class Staff {

    private final SimulatedTerm term;
    private final Service service;
    private final SeatState state;

    Staff(SimulatedTerm term) {
        this.term = term;
        this.service = term.service;
        this.state = service.state();
    }

    List<Participant> actions() {
        return List.of(
                new Occurrence("approvals", 200, this::decideApproval),
                new Occurrence("seat closures", 3, this::closeSeat),
                new Occurrence(
                        "reopenings",
                        3,
                        dice -> changeSeat(
                                anySeat(dice),
                                SeatChange.builder()
                                        .maintenance(false)
                                        .closing(SeatDetails.Closing.NONE)
                                        .build(),
                                dice)),
                new Occurrence(
                        "answers to reports",
                        60,
                        dice -> dice.anyOf(state.seatIndex().reported())
                                .ifPresent(seat ->
                                        service.send(new SeatCommand.EndSeatReport(seat.id(), dice.percent(50))))),
                new Occurrence("credentials", 7, this::useCredentials),
                new Occurrence("pictures", 3, this::setPicture),
                new Occurrence("special days", 0.8, this::setSpecialDay),
                new Occurrence(
                        "new hours",
                        0.15,
                        dice -> setHours(
                                dice,
                                state.calendars()
                                        .get(Scope.ALL)
                                        .orElseThrow()
                                        .zone()
                                        .orElseThrow())),
                new Occurrence("zone corrections", 0.1, dice -> setHours(dice, Layout.zone(dice.oneOf(Layout.ZONES)))),
                new Occurrence("new rules", 0.15, this::setRules),
                new Occurrence("imports", 7, this::importReservation),
                new Occurrence("reservations by staff", 10, this::reserve),
                new Occurrence(
                        "moves by staff",
                        10,
                        dice -> anyReservation(dice)
                                .ifPresent(one -> service.send(new SeatCommand.Move(one.id(), sameKind(one, dice))))),
                new Occurrence(
                        "cancellations by staff",
                        2,
                        dice -> anyReservation(dice)
                                .filter(one -> one.checkedIn().isEmpty())
                                .ifPresent(one -> service.send(new SeatCommand.Cancel(one.id())))),
                new Occurrence("loans", 0.5, this::lend),
                new Occurrence(
                        "changes of group",
                        0.5,
                        dice -> service.send(new SeatCommand.ChangeUser(
                                anyPerson(dice),
                                UserChange.described(
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(dice.oneOf(List.of("student", "student", "doctoral", "guest"))))))),
                new Occurrence(
                        "blocks",
                        1,
                        dice -> service.send(new SeatCommand.ChangeUser(
                                anyPerson(dice), UserChange.NONE.blocked(Optional.of(true))))),
                new Occurrence(
                        "unblocks",
                        3,
                        dice -> state.users().stream()
                                .filter(user -> user.standing().blocked() && !user.isErased())
                                .findFirst()
                                .ifPresent(user -> service.send(new SeatCommand.ChangeUser(
                                        user.id(), UserChange.NONE.blocked(Optional.of(false)))))),
                new Occurrence("erasures", 0.05, dice -> service.send(new SeatCommand.EraseUser(anyPerson(dice)))),
                new Occurrence(
                        "broken seats",
                        3,
                        dice -> term.building.obstruct(anySeat(dice), SeatProblem.Kind.BROKEN, dice.minutes(120, 900))),
                new Occurrence(
                        "strangers",
                        15,
                        dice -> term.building.obstruct(anySeat(dice), SeatProblem.Kind.OCCUPIED, dice.minutes(20, 60))),
                new Occurrence("offline gates", 5, dice -> term.building.disconnectGate(dice.minutes(10, 400), dice)),
                new Occurrence(
                        "outages",
                        0.7,
                        dice -> service.failFor(dice.percent(50) ? dice.minutes(2, 60) : dice.minutes(600, 1_800))));
    }

    void setRules(Dice dice) {
        for (BookingRules old : List.copyOf(state.rules().all())) {
            service.send(new SeatCommand.SetBookingRules(
                    old.scope(),
                    new TreeMap<>(),
                    new RuleTerms(Map.of(), old.terms().days(), old.terms().weekdays(), "")));
        }
        // People aren't told of new rules, so they may act by the old ones for the stays that they already have.
        reservations().forEach(each -> term.neglected.add(each.stayId()));
        RuleMix.draw(dice, state.level(), term.layout.bindsDeskStaff, today()).forEach(service::send);
    }

    private LocalDate today() {
        return state.calendars().at(Scope.ALL).day(service.now());
    }

    private SeatId anySeat(Dice dice) {
        return new SeatId(dice.between(1, state.seats().size()));
    }

    private UserId anyPerson(Dice dice) {
        return dice.oneOf(term.layout.people).id();
    }

    private List<Reservation> reservations() {
        return state.users().stream()
                .flatMap(user -> state.reservationsOf(user.id()).stream())
                .filter(each -> each.status().isOpen())
                .toList();
    }

    /** Prefers the reservations that need attention: those whose user is away. */
    private Optional<Reservation> anyReservation(Dice dice) {
        List<Reservation> all = reservations();
        return dice.anyOf(all.stream().filter(Reservation::isAway).toList()).or(() -> dice.anyOf(all));
    }

    private SeatId sameKind(Reservation reservation, Dice dice) {
        Seat own = state.seat(reservation.seat()).orElseThrow();
        return dice.oneOf(state.seats().stream()
                        .filter(seat -> seat.branch().equals(own.branch()) && seat.isRoom() == own.isRoom())
                        .toList())
                .id();
    }

    private Slot later(Dice dice, int daysMax) {
        Instant start =
                service.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.between(2, 24 * daysMax)));
        return new Slot(start, start.plus(Duration.ofMinutes(dice.oneOf(45, 60, 120, 300))));
    }

    private void decideApproval(Dice dice) {
        state.parties()
                .awaitingApproval()
                .findFirst()
                .ifPresent(room -> service.send(new PartyCommand.DecideApproval(room.id(), dice.percent(85))));
    }

    private void closeSeat(Dice dice) {
        Slot slot =
                dice.percent(40) ? new Slot(service.now(), service.now().plus(dice.minutes(30, 600))) : later(dice, 2);
        Optional<Reservation> reserved = anyReservation(dice);
        SeatId seat = reserved.isPresent() && dice.percent(50) ? reserved.get().seat() : anySeat(dice);
        changeSeat(seat, dice.percent(15) ? Library.closed(true) : SeatChanges.closed(slot, "Repairs"), dice);
    }

    private void changeSeat(SeatId seat, SeatChange change, Dice dice) {
        service.send(new SeatCommand.ChangeSeat(
                seat, change, dice.percent(70) ? SeatCommand.WhenReserved.MOVE : SeatCommand.WhenReserved.CANCEL));
    }

    private void setSpecialDay(Dice dice) {
        List<OpenSpan> open =
                dice.oneOf(List.of(List.of(), List.of(OpenSpan.of(480, 720)), List.of(OpenSpan.of(660, 1_200))));
        var days = new TreeMap<>(Map.of(today().plusDays(dice.between(0, 5)), new SpecialDay(open, "Staff meeting")));
        service.send(new SeatCommand.SetOpeningHours(
                dice.percent(50) ? Scope.ALL : new Scope(Layout.MAIN, ""),
                Optional.empty(),
                days,
                new TreeSet<>(),
                true));
    }

    private void setHours(Dice dice, ZoneOffsets zone) {
        service.send(Layout.hours(Scope.ALL, Optional.of(zone), dice.oneOf(Layout.HOURS), dice.percent(20)));
    }

    private void importReservation(Dice dice) {
        List<Person> switched = term.layout.people.stream()
                .filter(person ->
                        person.kind() == Person.Kind.SWITCHED || person.kind().isGreedy())
                .toList();
        UserId user = dice.percent(60) ? dice.oneOf(switched).id() : anyPerson(dice);
        var row = new ImportReservations.Row(
                user,
                anySeat(dice),
                later(dice, dice.oneOf(1, 1, 10)),
                Reservation.Status.CONFIRMED,
                service.now(),
                Optional.empty(),
                Optional.of(""),
                ImportReservations.Extras.NONE);
        service.send(new ImportReservations(List.of(row), state.lastIds().reservation()));
    }

    /** Staff may reserve any seat, even one that is offered to somebody. */
    private void reserve(Dice dice) {
        UserId user = anyPerson(dice);
        Optional<Offer> offer = dice.anyOf(state.waitlist().all().stream()
                .flatMap(entry -> entry.offer().stream())
                .filter(each -> each.slot().start().isAfter(service.now().plus(Duration.ofHours(1))))
                .toList());
        if (term.person(user).kind() != Person.Kind.SWITCHED) {
            service.send(new SeatCommand.Reserve(
                    user,
                    offer.map(Offer::seat).orElseGet(() -> anySeat(dice)),
                    offer.map(Offer::slot).orElseGet(() -> later(dice, 5))));
        }
    }

    private void lend(Dice dice) {
        LocalDate first = today().plusDays(dice.between(0, 3));
        service.send(new LoanCommand.Lend(
                dice.between(1, 4),
                anyPerson(dice),
                new RuleTerms.Days(first, first.plusDays(dice.between(0, 3))),
                0,
                true));
    }

    /** A librarian who reserves nothing signs in and out with a second factor, and gives a program a key. */
    private void useCredentials(Dice dice) {
        Stream.of("Librarian", "api:campus app")
                .filter(id -> state.userByStudentId(id).isEmpty())
                .forEach(id -> service.send(new SeatCommand.Register(id, id, "hash", Role.STUDENT)));
        state.userByStudentId("Librarian").ifPresent(librarian -> {
            Actor own = Actor.of(librarian);
            long step = service.now().getEpochSecond() / 30;
            service.send(own, new CredentialCommand.AddSecondFactor(librarian.id(), "seed", step));
            service.send(
                    own,
                    new CredentialCommand.UseSecondFactor(librarian.id(), "seed", dice.percent(50) ? step + 1 : 0));
            service.send(
                    own,
                    new PrivacyCommand.EndSession(
                            librarian.id(),
                            service.now(),
                            Optional.of(service.now().plus(Duration.ofDays(1)))));
            if (dice.percent(50)) {
                service.send(new CredentialCommand.RemoveSecondFactor(librarian.id()));
            }
            state.userByStudentId("api:campus app")
                    .ifPresent(program -> service.send(
                            new CredentialCommand.IssueKey(program.id(), IssuedKey.API, librarian.id(), 2)));
        });
    }

    private void setPicture(Dice dice) {
        Seat seat = state.seat(anySeat(dice)).orElseThrow();
        byte version = (byte) dice.between(1, 3);
        var upload = new Picture.Upload(
                new Picture.File("hash" + version, 1, 4, 3),
                new Picture.Content("image/png", ByteBuffer.wrap(new byte[] {version})));
        service.send(new SeatCommand.SetPicture(
                Scope.of(seat),
                dice.percent(50) ? Optional.of(seat.id()) : Optional.empty(),
                new Picture.Change(Optional.of(dice.percent(70) ? upload : Picture.Upload.NONE), new TreeMap<>())));
    }
}
