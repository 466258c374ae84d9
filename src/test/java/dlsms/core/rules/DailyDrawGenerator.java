package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates requests for any seat and draw entries, among the changes that affect them. */
public final class DailyDrawGenerator implements CommandGenerator {

    private static final int USERS = 14;
    private static final int SEATS = 5;
    private static final List<String> AREAS = List.of("Hall", "Loft", "");

    private final Random random;

    public DailyDrawGenerator(Random dice) {
        this.random = dice;
    }

    @Override
    public List<LibraryCommand> setup() {
        return setup(USERS, SEATS);
    }

    /** Returns the commands for a library whose seats are drawn at 18:00 on the day before. */
    public static List<LibraryCommand> setup(int users, int seats) {
        List<LibraryCommand> commands = new ArrayList<>(List.of(new LibraryCommand.RaiseLevel(Level.NEWEST, 0)));
        IntStream.rangeClosed(1, users)
                .forEach(
                        user -> commands.add(new LibraryCommand.Register("S" + user, "Student", "hash", Role.STUDENT)));
        IntStream.range(0, seats)
                .forEach(seat ->
                        commands.add(new LibraryCommand.AddSeat("Main", AREAS.get(seat % 2), seat < 2, false, false)));
        commands.add(rules(Scope.ALL, true, 18));
        return commands;
    }

    private static LibraryCommand rules(Scope place, boolean isDrawn, int hour) {
        return new LibraryCommand.SetBookingRules(
                place,
                new TreeMap<>(Map.of(
                        BookingRule.DAILY_DRAW, isDrawn ? 1 : 0,
                        BookingRule.AHEAD_DAYS_MAX, 1,
                        BookingRule.AHEAD_FROM, hour * 60,
                        BookingRule.HOLD_MINUTES, 30,
                        BookingRule.SEATS_AT_A_TIME_MAX, 2)));
    }

    @Override
    public GeneratedCommand next(LibraryState state, Instant now) {
        if (state.draws().isDue(now) && random.nextInt(3) == 0) {
            return new GeneratedCommand(Duration.ZERO, Actor.SYSTEM, new DrawCommand.ServeDraw(random.nextLong()));
        }
        var user = new UserId(random.nextInt(1, USERS + 1));
        return switch (random.nextInt(16)) {
            case 0, 1 ->
                new GeneratedCommand(Duration.ofMinutes(random.nextInt(480)), Actor.SYSTEM, new LibraryCommand.Tick());
            case 2 -> new GeneratedCommand(Duration.ZERO, Library.STAFF, staffCommand(user, now));
            default ->
                new GeneratedCommand(Duration.ZERO, Library.student(user.value()), studentCommand(state, user, now));
        };
    }

    private LibraryCommand studentCommand(LibraryState state, UserId user, Instant now) {
        ReservationId own = state.reservationsOf(user).reversed().stream()
                .map(Reservation::id)
                .findFirst()
                .orElse(new ReservationId(1));
        return switch (random.nextInt(14)) {
            case 0 -> new LibraryCommand.Cancel(own);
            case 1 -> random.nextBoolean() ? new LibraryCommand.CheckIn(own) : new LibraryCommand.Move(own, seat());
            case 2 -> new LibraryCommand.Reserve(user, seat(), slot(now, random.nextInt(2)));
            case 3 ->
                new DrawCommand.LeaveDraw(state.draws().entriesOf(user).stream()
                        .mapToInt(DrawEntry::number)
                        .findFirst()
                        .orElse(1));
            case 4, 5, 6, 7 ->
                new LibraryCommand.ReserveAny(
                        criteria(user, slot(now, random.nextInt(2))),
                        random.nextInt(6) == 0 ? 2 : 1,
                        random.nextBoolean());
            default ->
                new DrawCommand.EnterDraw(
                        criteria(user, slot(now, random.nextInt(1, 3))),
                        random.ints(random.nextInt(2) * 5, 1, 8)
                                .mapToObj(DayOfWeek::of)
                                .toList());
        };
    }

    private LibraryCommand staffCommand(UserId user, Instant now) {
        SeatChange change = switch (random.nextInt(4)) {
            case 0 -> SeatChanges.closed(slot(now, 1), "Paint");
            case 1 -> SeatChange.builder().area(AREAS.get(random.nextInt(2))).build();
            case 2 -> SeatChange.builder().retired(random.nextInt(4) == 0).build();
            default -> SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1);
        };
        return switch (random.nextInt(8)) {
            case 0 -> new LibraryCommand.EraseUser(user);
            case 1, 2, 3 -> rules(place(), random.nextInt(6) > 0, random.nextBoolean() ? 12 : 18);
            default -> new LibraryCommand.ChangeSeat(seat(), change, LibraryCommand.WhenReserved.CANCEL);
        };
    }

    public SeatCriteria criteria(UserId user, Slot slot) {
        return new SeatCriteria(
                user,
                slot,
                Stream.generate(this::preference).limit(random.nextInt(1, 4)).toList(),
                PartyRequest.ALONE);
    }

    private SeatPreference preference() {
        if (random.nextInt(4) == 0) {
            return SeatPreference.of(seat());
        }
        Scope place = place();
        List<String> features = random.nextInt(4) == 0 ? List.of("power") : List.of();
        SeatId near = seat();
        return new SeatPreference(
                Optional.empty(), place, features, random.nextBoolean() ? Optional.of(near) : Optional.empty());
    }

    private Scope place() {
        return new Scope("Main", AREAS.get(random.nextInt(AREAS.size())));
    }

    private SeatId seat() {
        return new SeatId(random.nextInt(1, SEATS + 1));
    }

    /** Returns a slot that may be shorter than a quarter of an hour, or may end on the next day. */
    private Slot slot(Instant now, int daysAhead) {
        Instant start = now.truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(daysAhead).plusHours(14).plusMinutes(5L * random.nextInt(48)));
        return new Slot(start, start.plus(Duration.ofMinutes(5L * random.nextInt(1, 84))));
    }
}
