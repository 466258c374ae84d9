package dlsms.term;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Actor;
import dlsms.core.model.Groups;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.Loan;
import dlsms.core.model.Outcome;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Picture;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.settings.Preconditions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** How staff manage seats, opening hours and accounts during a term, and what goes wrong by itself. */
final class Staff {

    private final SimulatedTerm term;
    private final SimulatedService service;
    private final LibraryState state;
    private final StaffView pages;
    private Optional<String> seenHoursRevision = Optional.empty();

    Staff(SimulatedTerm term) {
        this.term = term;
        this.service = term.service;
        this.state = service.state();
        this.pages = new StaffView(term);
    }

    List<Participant> actions() {
        return List.of(
                new RandomEvent("seat closures", 4, this::closeSeat),
                new RandomEvent(
                        "reopenings",
                        3,
                        dice -> changeSeat(
                                pages.anySeat(dice),
                                SeatChange.builder()
                                        .maintenance(false)
                                        .retired(false)
                                        .closing(SeatDetails.Closure.NONE)
                                        .build(),
                                dice)),
                new RandomEvent(
                        "answers to reports",
                        60,
                        dice -> dice.anyOf(state.seatIndex().reportedSeats())
                                .ifPresent(seat ->
                                        service.send(new LibraryCommand.EndSeatReport(seat.id(), dice.chance(50))))),
                new RandomEvent("credentials", 7, this::useCredentials),
                new RandomEvent("pictures", 3, this::setPicture),
                new RandomEvent("own features", 7, this::changeOwnFeature),
                new RandomEvent("special days", 0.8, this::setSpecialDay),
                new RandomEvent("closed areas", 1, this::closeAreas),
                new RandomEvent(
                        "new hours",
                        0.15,
                        dice -> setHours(
                                dice,
                                state.calendars()
                                        .get(Scope.ALL)
                                        .orElseThrow()
                                        .zone()
                                        .orElseThrow())),
                new RandomEvent("zone corrections", 0.1, dice -> setHours(dice, Layout.zone(dice.oneOf(Layout.ZONES)))),
                new RandomEvent("changes of accessibility", 1, this::changeAccessibility),
                new RandomEvent("imports", 7, this::importReservation),
                new RandomEvent("loans", 0.5, this::lend),
                new RandomEvent("visits to lent seats", 30, this::useLentSeat),
                new RandomEvent(
                        "changes of group",
                        0.5,
                        dice -> service.send(new LibraryCommand.ChangeUser(
                                pages.anyPerson(dice),
                                UserChange.NONE.withGroups(Optional.of(dice.oneOf(List.of(
                                        Groups.of("student"),
                                        Groups.of("student", "access"),
                                        Groups.of("access", "doctoral"),
                                        Groups.of("doctoral", "guest")))))))),
                new RandomEvent(
                        "blocks",
                        1,
                        dice -> service.send(new LibraryCommand.ChangeUser(
                                pages.anyPerson(dice),
                                UserChange.NONE.withBlocked(Optional.of(true)).with(blockOptions(dice))))),
                new RandomEvent(
                        "unblocks",
                        3,
                        dice -> state.users().stream()
                                .filter(user -> user.details().isBlocked() && !user.isErased())
                                .findFirst()
                                .ifPresent(user -> service.send(new LibraryCommand.ChangeUser(
                                        user.id(), UserChange.NONE.withBlocked(Optional.of(false)))))),
                new RandomEvent(
                        "erasures", 0.05, dice -> service.send(new LibraryCommand.EraseUser(pages.anyPerson(dice)))),
                new RandomEvent(
                        "broken seats",
                        3,
                        dice -> term.building.obstruct(
                                pages.anySeat(dice), SeatProblem.Kind.BROKEN, dice.minutes(120, 900))),
                new RandomEvent(
                        "strangers",
                        15,
                        dice -> term.building.obstruct(
                                pages.anySeat(dice), SeatProblem.Kind.OCCUPIED, dice.minutes(20, 60))),
                new RandomEvent("offline screens", 7, this::loseScreen),
                new RandomEvent(
                        "repaired screens",
                        40,
                        dice -> dice.anyOf(List.copyOf(state.places().areasWithScreensOffline()))
                                .ifPresent(area -> service.send(new PresenceCommand.SeeScreen(area)))),
                new RandomEvent("offline gates", 5, dice -> term.building.disconnectGate(dice.minutes(10, 400), dice)),
                new RandomEvent(
                        "outages",
                        0.7,
                        dice -> service.failFor(dice.chance(50) ? dice.minutes(2, 60) : dice.minutes(600, 1_800))),
                new RandomEvent("public notices", 7, this::setNotice));
    }

    private void setNotice(SeededRandom dice) {
        var notice = new PublicNotice(
                dice.chance(50) ? "" : Layout.MAIN,
                "The lift is out of order",
                service.now().plus(dice.minutes(30, 2_000)));
        service.send(new LibraryCommand.ChangePlace(
                new Scope(notice.branch(), ""), dice.chance(80) ? notice.toChange() : PublicNotice.removal()));
    }

    private void closeSeat(SeededRandom dice) {
        Slot slot = dice.chance(40)
                ? new Slot(service.now(), service.now().plus(dice.minutes(15, dice.oneOf(90, 600))))
                : pages.futureSlot(dice, 2);
        Optional<Reservation> reserved = pages.anyReservation(dice);
        SeatId seat = reserved.isPresent() && dice.chance(50) ? reserved.get().seat() : pages.anySeat(dice);
        SeatChange closure = dice.chance(15) ? indefiniteClosure(slot, dice) : SeatChanges.closed(slot, "Repairs");
        if (dice.chance(25)) {
            List<SeatId> neighbour = state.seat(new SeatId(seat.value() + 1)).map(Seat::id).stream()
                    .toList();
            service.send(new LibraryCommand.ChangeSeat(seat, closure, LibraryCommand.WhenReserved.MOVE, neighbour));
        } else {
            changeSeat(seat, closure, dice);
        }
    }

    private static SeatChange indefiniteClosure(Slot slot, SeededRandom dice) {
        return dice.oneOf(List.of(
                Library.maintenance(true),
                SeatChange.builder().retired(true).build(),
                SeatChange.builder()
                        .closing(SeatDetails.Closure.openEnded(slot.start(), "Building works"))
                        .build()));
    }

    private void closeAreas(SeededRandom dice) {
        var days = new TreeMap<>(Map.of(pages.today().plusDays(dice.between(0, 2)), new SpecialDay(List.of(), "Leak")));
        boolean isConfirmed = dice.chance(80);
        List<LibraryCommand.SetOpeningHours> closures = Stream.generate(() -> pages.anySeat(dice))
                .limit(dice.between(1, 2))
                .map(seat -> new SpecialDays(Scope.of(state.seat(seat).orElseThrow()), days, new TreeSet<>())
                        .toCommand(isConfirmed))
                .toList();
        saveFromOpenPage(closures.getFirst()
                .withFurther(closures.subList(1, closures.size()))
                .withCancelAll(dice.chance(15)));
    }

    /** Moves the equipment of an accessible desk to another desk of its branch. */
    private void changeAccessibility(SeededRandom dice) {
        dice.anyOf(state.seats().stream().filter(Seat::isAccessible).toList()).ifPresent(old -> {
            Seat next = dice.oneOf(state.seats().stream()
                    .filter(seat -> seat.branch().equals(old.branch()) && !seat.isRoom())
                    .toList());
            changeSeat(old.id(), SeatChanges.unequipped(SeatFeature.ACCESSIBLE), dice);
            changeSeat(next.id(), SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1), dice);
        });
    }

    /** Names one of the library's own features, and then gives it to a desk with power, or tries to remove it. */
    private void changeOwnFeature(SeededRandom dice) {
        var feature = new SeatFeature(dice.oneOf(List.of("own_dock", "own_lamp")));
        service.send(new OwnFeatureCommand.SetSeatFeature(
                feature, new OwnFeatures.Names("Name " + dice.between(1, 3), new TreeMap<>())));
        if (dice.chance(60)) {
            dice.anyOf(state.seats().stream().filter(Seat::power).toList())
                    .ifPresent(seat -> changeSeat(
                            seat.id(),
                            SeatChange.builder().feature(feature, true).build(),
                            dice));
            return;
        }
        if (dice.chance(60)) {
            state.seats().stream()
                    .filter(seat -> seat.details().features().contains(feature))
                    .toList()
                    .forEach(seat -> changeSeat(seat.id(), SeatChanges.unequipped(feature), dice));
        }
        service.send(new OwnFeatureCommand.RemoveSeatFeature(feature));
    }

    private void loseScreen(SeededRandom dice) {
        Scope area = Scope.of(state.seat(pages.anySeat(dice)).orElseThrow());
        if (PresenceRequirement.of(state.rules().at(area, service.now())) == PresenceRequirement.CODE) {
            service.send(Actor.SYSTEM, new PresenceCommand.SuspendPresence(area));
        }
    }

    private void changeSeat(SeatId seat, SeatChange change, SeededRandom dice) {
        service.send(new LibraryCommand.ChangeSeat(
                seat, change, dice.chance(70) ? LibraryCommand.WhenReserved.MOVE : LibraryCommand.WhenReserved.CANCEL));
    }

    private void setSpecialDay(SeededRandom dice) {
        List<OpenSpan> open =
                dice.oneOf(List.of(List.of(), List.of(OpenSpan.of(480, 720)), List.of(OpenSpan.of(660, 1_200))));
        var days = new TreeMap<>(
                Map.of(pages.today().plusDays(dice.between(0, 5)), new SpecialDay(open, "Staff meeting")));
        var ownDay = new TreeMap<>(Map.of(days.firstKey(), new SpecialDay(List.of(OpenSpan.of(540, 1_080)), "")));
        saveFromOpenPage(new LibraryCommand.SetOpeningHours(
                dice.chance(50) ? Scope.ALL : new Scope(Layout.MAIN, ""),
                Optional.empty(),
                days,
                new TreeSet<>(),
                true,
                state.has(Behaviour.NESTED_HOURS) && dice.chance(30)
                        ? List.of(new SpecialDays(new Scope(Layout.MAIN, "Silent"), ownDay, new TreeSet<>()))
                        : List.of()));
    }

    /** Saves from a page that has been open since its last save. If a colleague was faster, reloads it and repeats. */
    private void saveFromOpenPage(LibraryCommand.SetOpeningHours change) {
        String current = Preconditions.currentRevision(state, change);
        String seen = seenHoursRevision.orElse(current);
        Outcome outcome = service.send(new LibraryCommand.IfUnchanged(seen, change));
        if (!seen.equals(current)) {
            if (!(outcome instanceof Outcome.Rejected)) {
                throw new IllegalStateException("a colleague's opening hours were overwritten");
            }
            service.send(new LibraryCommand.IfUnchanged(current, change));
        }
        seenHoursRevision = Optional.of(Preconditions.currentRevision(state, change));
    }

    private void setHours(SeededRandom dice, ZoneOffsets zone) {
        service.send(Layout.hours(Scope.ALL, Optional.of(zone), dice.oneOf(Layout.HOURS), dice.chance(20)));
    }

    private void importReservation(SeededRandom dice) {
        List<Person> switched = term.layout.people.stream()
                .filter(person ->
                        person.kind() == Person.Kind.SWITCHED || person.kind().isGreedy())
                .toList();
        UserId user = dice.chance(60) ? dice.oneOf(switched).id() : pages.anyPerson(dice);
        var row = new ImportReservations.Row(
                user,
                pages.anySeat(dice),
                pages.futureSlot(dice, dice.oneOf(1, 1, 10)),
                Reservation.Status.CONFIRMED,
                service.now(),
                Optional.empty(),
                Optional.of(""),
                ImportReservations.Extras.NONE);
        service.send(new ImportReservations(List.of(row), state.lastIds().reservation()));
    }

    private void lend(SeededRandom dice) {
        LocalDate first = pages.today().plusDays(dice.between(0, 3));
        service.send(new LoanCommand.Lend(
                dice.between(1, 4),
                pages.anyPerson(dice),
                new RuleTerms.Days(first, first.plusDays(dice.between(0, 3))),
                0,
                true));
    }

    /** The holder of a running loan scans its seat, and may find a stranger there. */
    private void useLentSeat(SeededRandom dice) {
        List<Loan> running = state.loans().loans().stream()
                .filter(loan -> !loan.isOver(service.now()))
                .toList();
        dice.anyOf(running)
                .ifPresent(loan -> service.send(
                        Library.student(loan.user().value()),
                        dice.chance(30)
                                ? new LoanCommand.ReportOccupied(loan.number())
                                : new LoanCommand.RecordUse(loan.number())));
    }

    /** A librarian who reserves nothing signs in and out with a second factor, and gives a program a key. */
    private void useCredentials(SeededRandom dice) {
        Stream.of("Librarian", "api:campus app")
                .filter(id -> state.userByStudentId(id).isEmpty())
                .forEach(id -> service.send(new LibraryCommand.Register(id, id, "hash", Role.STUDENT)));
        state.userByStudentId("Librarian").ifPresent(librarian -> {
            Actor own = Actor.of(librarian);
            long step = service.now().getEpochSecond() / 30;
            service.send(own, new CredentialCommand.AddSecondFactor(librarian.id(), "seed", step));
            service.send(
                    own, new CredentialCommand.UseSecondFactor(librarian.id(), "seed", dice.chance(50) ? step + 1 : 0));
            service.send(
                    own,
                    new PrivacyCommand.EndSession(
                            librarian.id(),
                            service.now(),
                            Optional.of(service.now().plus(Duration.ofDays(1)))));
            if (dice.chance(50)) {
                service.send(new CredentialCommand.RemoveSecondFactor(librarian.id()));
            }
            state.userByStudentId("api:campus app").ifPresent(program -> {
                service.send(new CredentialCommand.IssueKey(program.id(), IssuedKey.API, librarian.id(), 2));
                service.send(new CredentialCommand.AdoptKeys(program.id(), new UserId(0)));
                if (!service.isDown() && state.has(Behaviour.DEVICE_ACTIVITY)) {
                    service.propose(new CredentialCommand.NoteKeyUse(program.id(), "DISPLAY", Scope.ALL));
                }
            });
        });
    }

    private void setPicture(SeededRandom dice) {
        Seat seat = state.seat(pages.anySeat(dice)).orElseThrow();
        byte version = (byte) dice.between(1, 3);
        var upload = new Picture.Upload(
                new Picture.File("hash" + version, 1, 4, 3),
                new Picture.Content("image/png", ByteBuffer.wrap(new byte[] {version})));
        service.send(new LibraryCommand.SetPicture(
                Scope.of(seat),
                dice.chance(50) ? Optional.of(seat.id()) : Optional.empty(),
                new Picture.Change(Optional.of(dice.chance(70) ? upload : Picture.Upload.NONE), new TreeMap<>())));
    }

    private UserChange.BlockOptions blockOptions(SeededRandom dice) {
        Optional<Instant> until = dice.chance(50)
                ? Optional.of(service.now().plus(Duration.ofHours(dice.between(1, 30))))
                : Optional.empty();
        return new UserChange.BlockOptions(until, dice.chance(30));
    }
}
