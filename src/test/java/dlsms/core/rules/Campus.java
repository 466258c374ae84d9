package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.settings.RuleFiles;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test library at the newest level, with five students and the branches and areas used in docs/using/rules. The clock
 * starts on Monday, 2 March 2026, at 08:00 UTC.
 */
public final class Campus {

    public static final SeatId DESK = new SeatId(1);
    public static final SeatId OTHER_DESK = new SeatId(2);
    public static final SeatId TABLE = new SeatId(3);
    public static final SeatId OTHER_TABLE = new SeatId(4);
    public static final SeatId ROOM = new SeatId(5);
    public static final SeatId OTHER_ROOM = new SeatId(6);
    public static final SeatId DOCTORAL_DESK = new SeatId(7);
    public static final SeatId ANNEX_DESK = new SeatId(8);
    public static final SeatId ANNEX_ROOM = new SeatId(9);

    private static final int ROOM_PEOPLE = 6;

    public final Library library;
    public final Student ann;
    public final Student ben;
    public final Student cem;
    public final Student dana;
    public final Student eli;

    public Campus() {
        this(Level.NEWEST);
    }

    public Campus(Level level) {
        library = Library.openAt(level);
        ann = new Student(library, new UserId(1));
        ben = new Student(library, new UserId(2));
        cem = register("Cem");
        dana = register("Dana");
        eli = register("Eli");
        Stream.of("Groups", "Groups", "Rooms", "Rooms", "Doctoral").forEach(area -> addSeat("Main", area));
        Stream.of("Hall", "Hall").forEach(area -> addSeat("Annex", area));
        Stream.of(ROOM, OTHER_ROOM, ANNEX_ROOM)
                .forEach(room -> changes(room, SeatChanges.equipped(SeatFeature.GROUP_ROOM, ROOM_PEOPLE)));
    }

    private Student register(String name) {
        var made = (Outcome.Registered) library.does(new LibraryCommand.Register(name, name, "hash", Role.STUDENT));
        return new Student(library, made.user().id());
    }

    public void addSeat(String branch, String area) {
        library.does(new LibraryCommand.AddSeat(branch, area, false, false, false));
    }

    public void changes(SeatId seat, SeatChange change) {
        assertThat(library.does(new LibraryCommand.ChangeSeat(seat, change, LibraryCommand.WhenReserved.REFUSE)))
                .isInstanceOf(Outcome.Changed.class);
    }

    /** Sets booking rules from JSON, as staff. See {@link RuleFiles#commands} for the format. */
    public void sets(String json) {
        RuleFiles.commands(json).forEach(set -> assertThat(library.does(set)).isInstanceOf(Outcome.Changed.class));
    }

    public Outcome decides(Reservation reservation, boolean approves) {
        return library.does(new PartyCommand.DecideApproval(reservation.id(), approves));
    }

    /** Parses a time of today, such as {@code 09:30}, or a date and time, such as {@code 2026-03-09 09:30}. */
    public Instant at(String time) {
        String[] parts = time.split(" ");
        LocalDate day =
                parts.length == 1 ? LocalDate.ofInstant(library.now(), ZoneOffset.UTC) : LocalDate.parse(parts[0]);
        return day.atTime(LocalTime.parse(parts[parts.length - 1])).toInstant(ZoneOffset.UTC);
    }

    /** Returns the slot from {@code time} (see {@link #at}) to the next occurrence of the time of day {@code until}. */
    public Slot from(String time, String until) {
        Instant start = at(time);
        Instant end =
                start.atOffset(ZoneOffset.UTC).with(LocalTime.parse(until)).toInstant();
        return new Slot(start, end.isAfter(start) ? end : end.plus(Duration.ofDays(1)));
    }

    /** Advances the clock to {@code time} (see {@link #at}), then processes all deadlines that have passed. */
    public void waitsUntil(String time) {
        waitsUntil(at(time));
    }

    public void waitsUntil(Instant moment) {
        assertThat(moment).isAfterOrEqualTo(library.now());
        library.waitUntil(moment);
        library.tick();
    }

    /** Like {@link #waitsUntil}, but processes the deadlines every minute on the way. */
    public void ticksUntil(String time) {
        Instant end = at(time);
        while (library.now().isBefore(end)) {
            waitsUntil(library.now().plusSeconds(60));
        }
    }

    /** Reserves the seat for the student, checks in on time and advances the clock to the end of the slot. */
    public void uses(Student student, SeatId seat, Slot slot) {
        Reservation made = accepted(student.reserves(seat, slot));
        waitsUntil(slot.start());
        accepted(student.checksIn(made));
        waitsUntil(slot.end());
    }

    /** Advances the clock to the next draw, and serves it. */
    public void draws() {
        library.waitUntil(Collections.max(
                List.of(library.now(), library.state.draws().nextDueTime().orElseThrow())));
        while (library.state.draws().isDue(library.now())) {
            library.does(new DrawCommand.ServeDraw(library.events.size()));
        }
    }

    /** Reports a passage through a gate of the main branch. */
    public Outcome passes(Student student, boolean enters, String time) {
        List<ReservationId> recent = library.reservations().stream()
                .filter(each -> each.user().equals(student.id()))
                .map(Reservation::id)
                .toList();
        return library.does(
                new PresenceCommand.PassGate(student.id(), new Passage("Main", at(time), 0, enters), recent));
    }

    /** Imports an open reservation from another system. */
    public Reservation imports(Student student, SeatId seat, Slot slot) {
        var row = new ImportReservations.Row(
                student.id(),
                seat,
                slot,
                Reservation.Status.CONFIRMED,
                library.now(),
                Optional.empty(),
                Optional.of("7"),
                ImportReservations.Extras.NONE);
        library.does(
                new ImportReservations(List.of(row), library.state.lastIds().reservation()));
        return library.reservations().getLast();
    }

    /** Returns the student's open reservations. */
    public List<Reservation> open(Student student) {
        return library.state.reservationsOf(student.id()).stream()
                .filter(each -> each.status().isOpen())
                .toList();
    }

    /** Returns the causes of all changes so far, in order. */
    public List<Cause> causes() {
        return library.events.stream()
                .flatMap(event -> event.recordChange().stream())
                .map(LibraryEvent.Changed::cause)
                .toList();
    }

    public Reservation.Status status(Reservation reservation) {
        return library.status(reservation).orElseThrow();
    }

    /** Returns a preference for an area of the main branch, or for the whole branch if the name is empty. */
    public static SeatPreference anyIn(String area, String... features) {
        return new SeatPreference(Optional.empty(), new Scope("Main", area), List.of(features), Optional.empty());
    }

    /** Returns the reservation of an outcome, and fails if it has none. */
    public static Reservation accepted(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Reserved(Reservation made) -> made;
            case Outcome.CheckedIn(Reservation there) -> there;
            case Outcome.Cancelled(Reservation over) -> over;
            case Outcome.Changed(Reservation changed) -> changed;
            default -> throw new AssertionError("expected a reservation, but got " + outcome);
        };
    }

    public static Outcome.Rejected refused(Refusal why, Outcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class, no -> assertThat(no.refusal()).isEqualTo(why));
        return (Outcome.Rejected) outcome;
    }
}
