package dlsms.core.rules;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.Actor;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Groups;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/**
 * A random command, described by small numbers that shrink well. The numbers are resolved when the step runs: times are
 * relative to that moment, and reservation ids are relative to the newest reservation.
 *
 * @param delayUnits the delay before the step, in units of five minutes
 * @param actor 0 for staff, otherwise the id of a student
 * @param from the time from now to the start of a slot or desired time, in units of five minutes
 * @param length a duration, in units of five minutes
 */
public record Step(Kind kind, int delayUnits, int actor, int user, int seat, int from, int length) {

    /** The kinds of step, each with its relative frequency. */
    public enum Kind {
        RESERVE(20),
        CHECK_IN(18),
        JOIN(7),
        LEAVE(2),
        NOTIFY(2),
        OPERATION(1),
        TICK(9),
        REGISTER(2),
        ADD_SEAT(2),
        CHANGE_END(6),
        MOVE(4),
        RESERVE_SEVERAL(4),
        CANCEL(6),
        SET_RETENTION(1),
        DROP_HISTORY(3),
        RAISE_LEVEL(1),
        SET_BOOKING_RULES(3),
        SIT_DOWN(5),
        STEP_AWAY(8),
        END(3),
        CHANGE_SEAT(2),
        SET_PASSWORD(1),
        SET_TIME_BACK(1),
        SET_OPENING_HOURS(2),
        RENEW_TIME_ZONE(1),
        CHANGE_USER(2),
        SET_CODE(1),
        SIGN_OUT(1),
        ERASE_USER(1),
        IMPORT_USERS(1),
        IMPORT_SEATS(1),
        CHANGE_PLACE(1),
        LINK_PERSON(2),
        CHOOSE_MESSAGES(1),
        SUBSCRIBE(1),
        MARK_ADDRESS(1),
        QUEUE_MESSAGES(1),
        SETTLE_MESSAGES(1),
        SET_WEBHOOK(1),
        REMOVE_WEBHOOK(1),

        // Only EpisodeGenerator generates the following kinds.
        SET_TOPIC_RULES(0),
        SET_STRICT_RULES(0),
        OUTAGE(0),
        UNDO(0),
        REPORT_PROBLEM(0),
        MAKE_ROOM(0),
        RESERVE_HOURS(0),
        RESERVE_ROOM(0),
        RESERVE_ROOMS(0),
        CHECK_IN_WITH_PROOF(0),
        SIT_DOWN_WITH_PROOF(0),
        MOVE_WITH_PROOF(0),
        MOVE_IN_TIME(0),
        KEEP_NAMES(0),
        DROP_NAMES(0),
        ARRIVE(0),
        PASS_GATE(0),
        REPORT_EMPTY(0),
        SEE_SCREEN(0),
        SUSPEND_PRESENCE(0),
        CHANGE_PARTY(0),
        ANSWER_INVITATION(0),
        DECIDE_APPROVAL(0),
        IMPORT_RESERVATIONS(0),
        SET_UNUSED_MONTHS(0),
        NOTE_USE(0),
        END_ACCOUNTS(0),
        REVIEW_ACCOUNTS(0),
        ASSIGN_ROLE(0),
        SET_TEXTS(0),
        REVOKE_ACCESS(0),
        NOTE_EXPORT(0),
        SET_TERMS(0),
        ACCEPT_TERMS(0);

        public final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    private static final int USERS = 6;
    private static final int SEATS = 4;

    /** Returns step lists that use few users, seats and hours, so that the commands often conflict. */
    public static Arbitrary<List<Step>> lists(int max) {
        return steps().list().ofMinSize(max / 4).ofMaxSize(max);
    }

    private static Arbitrary<Step> steps() {
        return Combinators.combine(
                        kinds(),
                        Arbitraries.frequency(
                                Tuple.of(100, 0), Tuple.of(50, 1), Tuple.of(16, 3), Tuple.of(2, 72), Tuple.of(1, 300)),
                        Arbitraries.frequency(Tuple.of(9, 0), Tuple.of(1, 1), Tuple.of(1, 2), Tuple.of(1, 3)),
                        Arbitraries.frequencyOf(Tuple.of(6, numbers(1, 3)), Tuple.of(1, numbers(0, USERS))),
                        Arbitraries.frequencyOf(Tuple.of(6, numbers(1, 2)), Tuple.of(1, numbers(0, SEATS))),
                        Arbitraries.frequencyOf(
                                Tuple.of(9, numbers(0, 1)),
                                Tuple.of(3, numbers(-2, 2)),
                                Tuple.of(2, numbers(-6, 24)),
                                Tuple.of(2, numbers(-90, 0)),
                                Tuple.of(1, numbers(-300, 600))),
                        Arbitraries.frequencyOf(
                                Tuple.of(3, numbers(1, 2)),
                                Tuple.of(6, numbers(1, 24)),
                                Tuple.of(3, numbers(24, 288)),
                                Tuple.of(1, Arbitraries.of(-1, 0, 288, 289))))
                .as(Step::new);
    }

    /** Returns uniformly distributed integers. By default, jqwik favours small values. */
    static Arbitrary<Integer> numbers(int min, int max) {
        return Arbitraries.integers().between(min, max).withDistribution(RandomDistribution.uniform());
    }

    private static Arbitrary<Kind> kinds() {
        List<Tuple.Tuple2<Integer, Kind>> weighted = Stream.of(Kind.values())
                .map(kind -> Tuple.of(kind.weight, kind))
                .toList();
        return Arbitraries.frequency(weighted);
    }

    public Actor toActor() {
        return actor == 0 ? Library.STAFF : Library.student(actor);
    }

    /** Lets the time before the step pass. Before an {@link Kind#OUTAGE} step the cluster is down. */
    public void waitIn(Library library) {
        if (kind == Kind.OUTAGE) {
            library.outage(delay());
        } else {
            library.later(delay());
        }
    }

    public Duration delay() {
        return minutes(kind == Kind.OUTAGE ? 1 + Math.floorMod(from + length, 7) : delayUnits);
    }

    /**
     * Returns the command for this step.
     *
     * @param last the highest ids assigned so far
     */
    public LibraryCommand command(Instant now, LastIds last) {
        var newest = new ReservationId(last.reservation() - Math.floorMod(length, 2));
        return switch (kind) {
            case REGISTER ->
                new LibraryCommand.Register(
                        spellingVariant("S" + user), "Student " + from, "hash", Role.of(length > 12));
            case ADD_SEAT ->
                new LibraryCommand.AddSeat(
                        branch(), spellingVariant("Area " + user % 2), from > 0, length > 6, seat == SEATS);
            case RESERVE -> new LibraryCommand.Reserve(new UserId(user), new SeatId(seat), slot(now), user == 3);
            case CHECK_IN -> new LibraryCommand.CheckIn(newest);
            case CHANGE_END -> new LibraryCommand.ChangeEnd(newest, now.plus(minutes(from + length)));
            case MOVE -> new LibraryCommand.Move(newest, new SeatId(seat));
            case RESERVE_SEVERAL -> new LibraryCommand.ReserveSeveral(new UserId(user), seatTimes(now));
            case CANCEL -> new LibraryCommand.Cancel(newest);
            case JOIN -> join(now);
            case LEAVE -> new LibraryCommand.LeaveWaitlist(new WaitlistId(last.waitlist() - Math.floorMod(length, 4)));
            case NOTIFY -> new LibraryCommand.Notify(new SeatId(seat), from > 0 ? "Come" : "");
            case OPERATION, OUTAGE -> new LibraryCommand.Operation(length > 4 ? "operation " + from : "", "desk");
            case TICK -> new LibraryCommand.Tick();
            case SIT_DOWN -> new LibraryCommand.SitDown(new UserId(user), new SeatId(seat), now.plus(minutes(length)));
            case STEP_AWAY -> new LibraryCommand.StepAway(newest);
            case UNDO -> new LibraryCommand.Undo(newest, from % 2 == 0 ? Optional.of(Proof.CODE) : Optional.empty());
            case END -> new LibraryCommand.End(newest);
            case REPORT_PROBLEM ->
                new LibraryCommand.ReportProblem(
                        newest,
                        SeatProblem.Kind.values()[user & 1],
                        from % 2 == 0 ? Optional.of(Proof.CODE) : Optional.empty());
            default -> kind.weight == 0 ? EpisodeCommands.of(this, now, newest) : staffCommand(now);
        };
    }

    /** Returns the command for an administrative step. */
    private LibraryCommand staffCommand(Instant now) {
        return switch (kind) {
            case SET_RETENTION -> new LibraryCommand.SetRetention(length % 12 - 1);
            case DROP_HISTORY -> new LibraryCommand.DropHistory();
            case RAISE_LEVEL -> new LibraryCommand.RaiseLevel(length % 2 == 0 ? Level.OLDEST : Level.NEWEST, 0);
            case CHANGE_SEAT ->
                new LibraryCommand.ChangeSeat(
                        new SeatId(seat),
                        seatChange(now),
                        LibraryCommand.WhenReserved.values()[Math.floorMod(length, 3)]);
            case SET_PASSWORD -> new LibraryCommand.SetPassword(new UserId(user), "hash " + from);
            case SET_BOOKING_RULES ->
                new LibraryCommand.SetBookingRules(
                        new Scope(branch(), "", length % 4 == 3 ? "Doctoral" : ""), RuleSteps.of(user + from, length));
            case CHANGE_USER -> new LibraryCommand.ChangeUser(new UserId(user), userChange());
            case LINK_PERSON -> linkPerson();
            case ERASE_USER -> new LibraryCommand.EraseUser(new UserId(user));
            case SIGN_OUT -> new LibraryCommand.SignOut(new UserId(user));
            case SET_CODE -> new LibraryCommand.SetCode(new UserId(user), "code " + from, 3);
            case IMPORT_USERS ->
                new LibraryCommand.ImportUsers(
                        List.of(
                                new LibraryCommand.UserRow(
                                        spellingVariant("S" + user),
                                        userChange(),
                                        "code",
                                        new TreeMap<>(Map.of(BlockCause.values()[from & 3], length % 3 == 0)),
                                        new ImportedDates(
                                                Optional.of(now.plusSeconds(60L * Math.abs(length))
                                                        .atOffset(ZoneOffset.UTC)),
                                                Optional.of(now.plusSeconds(60L * Math.abs(from))
                                                        .atOffset(ZoneOffset.UTC))),
                                        length % 5 == 0),
                                new LibraryCommand.UserRow("I" + from % 3, UserChange.NONE, "")),
                        length % 100 + 1);
            case IMPORT_SEATS ->
                new LibraryCommand.ImportSeats(List.of(
                        new LibraryCommand.SeatRow(
                                Optional.empty(), branch(), spellingVariant("Area 1"), seatChange(now)),
                        new LibraryCommand.SeatRow(
                                length % 2 == 0 ? Optional.of(new SeatId(seat)) : Optional.empty(),
                                branch(),
                                "Area 1",
                                seatChange(now))));
            case SET_OPENING_HOURS -> openingHours(now);
            case RENEW_TIME_ZONE -> new LibraryCommand.RenewTimeZone(zone("b" + length));
            case SET_TIME_BACK -> new LibraryCommand.SetTimeBack(now.minus(minutes(length)));
            case CHANGE_PLACE ->
                new LibraryCommand.ChangePlace(
                        new Scope(branch(), ""), length % 5 == 1 ? noticeChange(now) : placeChange());
            default -> MessageSteps.of(kind, now, from, user);
        };
    }

    /** Returns the steps after a first one that raises the level to the newest. */
    static List<Step> atNewestLevel(List<Step> steps) {
        return Stream.concat(Stream.of(new Step(Kind.RAISE_LEVEL, 0, 0, 1, 1, 0, 1)), steps.stream())
                .toList();
    }

    private PlaceDetails.Change noticeChange(Instant now) {
        return from > 0
                ? new PublicNotice(branch(), "Lift " + user, now.plus(minutes(length))).toChange()
                : PublicNotice.removal();
    }

    private PlaceDetails.Change placeChange() {
        return new PlaceDetails.Change(
                        Optional.of(length % 2 == 0 ? "" : "New " + user),
                        Optional.empty(),
                        from > 0 ? Optional.of("desk") : Optional.empty(),
                        from > 1
                                ? Optional.of(
                                        List.of(new PlanShape(PlanShape.Kind.TABLE, from, length, 100, 50, "Table")))
                                : Optional.empty())
                .with(new TreeMap<>(length % 3 == 0 ? Map.of("de", from > 0 ? "Neu" : "") : Map.of()));
    }

    /** Returns two requests: either the same seat at two times, or two seats at the same time. */
    List<LibraryCommand.SeatTime> seatTimes(Instant now) {
        Slot slot = slot(now);
        Instant later = slot.end().plus(minutes(delayUnits));
        return List.of(
                new LibraryCommand.SeatTime(new SeatId(seat), slot),
                length % 2 == 0
                        ? new LibraryCommand.SeatTime(new SeatId(seat), new Slot(later, later.plus(minutes(length))))
                        : new LibraryCommand.SeatTime(new SeatId(3 - seat), slot));
    }

    /** Returns the slot of a closure, or half of the time one that removes closures. */
    private Slot closureSlot(Instant now) {
        Instant removed = length % 4 == 0 ? Instant.EPOCH : slot(now).start();
        return length % 2 == 0 ? new Slot(removed, removed) : slot(now);
    }

    private SeatChange seatChange(Instant now) {
        return new SeatChange(
                from % 2 == 0 ? Optional.empty() : Optional.of("L" + from),
                Optional.of(user % 2 == 0),
                Optional.empty(),
                user == 1 ? Optional.empty() : Optional.of(length % 2 == 0),
                new TreeMap<>(Map.of(SeatFeature.QUIET, length % 3 == 0)),
                new TreeMap<>(length % 5 == 0 ? Map.of(SeatQuantity.PEOPLE, length % 2 + 1) : Map.of()),
                user == 2 ? Optional.of(new SeatDetails.Closure(closureSlot(now), "Paint")) : Optional.empty(),
                length % 7 == 0 ? Optional.of(new SeatDetails.Position(user - 1, user)) : Optional.empty(),
                length % 11 == 0 ? Optional.of(user == 1) : Optional.empty(),
                from % 4 == 1 ? Optional.of(user == 1 ? "Group" : "silent ") : Optional.empty(),
                new TreeMap<>());
    }

    private UserChange userChange() {
        return new UserChange(
                from > 6 ? Optional.of("Name " + from) : Optional.empty(),
                Optional.empty(),
                texts(),
                new TreeMap<>(from % 4 == 0 ? Map.of(AccountFlag.BLOCKED, length % 4 == 0) : Map.of()),
                length % 3 == 0,
                length % 2 == 0
                        ? Optional.of(Assignment.managerOf(from % 4 == 3 ? List.of() : List.of(branch())))
                        : Optional.empty(),
                kind == Kind.CHANGE_USER && length % 5 == 0
                        ? Optional.of("S" + (user + from)) // imports match users by this ID
                        : Optional.empty(),
                kind == Kind.CHANGE_USER && length % 7 == 0,
                kind == Kind.CHANGE_USER && from % 8 == 4 && length % 4 == 0
                        ? new UserChange.BlockOptions(Optional.of(Library.hour(8 + length)), user % 2 == 0)
                        : UserChange.BlockOptions.NONE);
    }

    private String doctoralGroups() {
        return kind == Kind.CHANGE_USER && from % 3 == 2
                ? Groups.of("staff", "doctoral").text()
                : " doctoral";
    }

    private LibraryCommand linkPerson() {
        return new LibraryCommand.LinkPerson(
                new ExternalIdentity("service " + seat % 2, "person " + user),
                spellingVariant("S" + (user + from % 2)),
                "Person " + user,
                UserChange.ofBasicFields(
                        Optional.empty(),
                        length % 2 == 1 ? Optional.of(Role.of(length % 4 == 1)) : Optional.empty(),
                        length % 5 == 0 ? Optional.of("doctoral") : Optional.empty()),
                length % 3 == 0 ? "hash" : "code " + from);
    }

    private SortedMap<ProfileField, String> texts() {
        return UserChange.NONE
                .with(
                        ProfileField.GROUP,
                        from % 3 > 0 ? Optional.of(length % 2 == 0 ? doctoralGroups() : "") : Optional.empty())
                .with(ProfileField.CARD, from % 5 > 0 ? Optional.of("c" + from) : Optional.empty())
                .texts();
    }

    /** Returns a time zone whose clocks go back one hour on the first evening. */
    private ZoneOffsets zone(String data) {
        var winter = new ZoneOffsets.Change(Library.hour(10), 3_600 * (user % 3));
        return new ZoneOffsets(
                "Here",
                data,
                List.of(new ZoneOffsets.Change(Instant.EPOCH, winter.seconds() + 3_600), winter),
                Library.hour(100_000));
    }

    private LibraryCommand openingHours(Instant now) {
        LocalDate today = now.atOffset(ZoneOffset.UTC).toLocalDate();
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        if (length % 3 == 0) {
            Stream.of(DayOfWeek.values())
                    .forEach(day -> week.put(day, List.of(new OpenSpan(60 * seat, 60 * seat + 720 + 30 * user))));
        }
        var special = new TreeMap<LocalDate, SpecialDay>();
        if (length % 3 == 1) {
            var noon = List.of(new OpenSpan(600, 840));
            special.put(today.plusDays(user % 2), new SpecialDay(from > 0 ? List.of() : noon, "Holiday"));
        }
        return new LibraryCommand.SetOpeningHours(
                new Scope(branch(), ""),
                from % 2 == 0
                        ? Optional.of(new LibraryCommand.UsualHours(
                                user % 2 == 0 ? Optional.of(zone("a")) : Optional.empty(), week))
                        : Optional.empty(),
                special,
                new TreeSet<>(length % 3 == 2 ? List.of(today) : List.of()),
                seat % 2 == 0);
    }

    Slot slot(Instant now) {
        Instant start = now.plus(minutes(from));
        return new Slot(start, start.plus(minutes(length)));
    }

    /** Returns a command to join the waitlist for any time, a specific moment or a time span. */
    private LibraryCommand join(Instant now) {
        Slot slot = slot(now);
        Optional<SeatId> wanted = length % 2 == 0 ? Optional.of(new SeatId(seat)) : Optional.empty();
        Optional<Instant> desired = length % 3 == 0 ? Optional.empty() : Optional.of(slot.start());
        Optional<Instant> end = length % 3 == 1 ? Optional.of(slot.end()) : Optional.empty();
        return new LibraryCommand.JoinWaitlist(
                new UserId(user), wanted, branch(), desired, end, from % 3 == 2 ? spellingVariant("Silent") : "");
    }

    String branch() {
        return switch (seat % 3) {
            case 0 -> "";
            case 1 -> spellingVariant("Main");
            default -> "Science";
        };
    }

    /** Returns the name, sometimes in lower case or with a trailing space. */
    private String spellingVariant(String name) {
        return switch (Math.floorMod(from, 5)) {
            case 2 -> name.toLowerCase(Locale.ROOT);
            case 3 -> name + " ";
            default -> name;
        };
    }

    static Duration minutes(int units) {
        return Duration.ofMinutes(5L * units);
    }
}
