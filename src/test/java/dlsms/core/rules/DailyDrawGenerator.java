package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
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

    private final Random dice;

    public DailyDrawGenerator(Random dice) {
        this.dice = dice;
    }

    @Override
    public List<SeatCommand> setup() {
        return setup(USERS, SEATS);
    }

    /** Returns the commands for a library whose seats are drawn at 18:00 on the day before. */
    static List<SeatCommand> setup(int users, int seats) {
        List<SeatCommand> commands = new ArrayList<>(List.of(new SeatCommand.RaiseLevel(Level.NEWEST, 0)));
        IntStream.rangeClosed(1, users)
                .forEach(user -> commands.add(new SeatCommand.Register("S" + user, "Student", "hash", Role.STUDENT)));
        IntStream.range(0, seats)
                .forEach(seat ->
                        commands.add(new SeatCommand.AddSeat("Main", AREAS.get(seat % 2), seat < 2, false, false)));
        commands.add(rules(Scope.ALL, true, 18));
        return commands;
    }

    private static SeatCommand rules(Scope place, boolean isDrawn, int hour) {
        return new SeatCommand.SetBookingRules(
                place,
                new TreeMap<>(Map.of(
                        BookingRule.DAILY_DRAW, isDrawn ? 1 : 0,
                        BookingRule.AHEAD_DAYS_MAX, 1,
                        BookingRule.AHEAD_FROM, hour * 60,
                        BookingRule.HOLD_MINUTES, 30,
                        BookingRule.SEATS_AT_A_TIME_MAX, 2)));
    }

    @Override
    public Drawn next(SeatState state, Instant now) {
        if (state.draws().isDue(now) && dice.nextInt(3) == 0) {
            return new Drawn(Duration.ZERO, Actor.SYSTEM, new DrawCommand.ServeDraw(dice.nextLong()));
        }
        var user = new UserId(dice.nextInt(1, USERS + 1));
        return switch (dice.nextInt(16)) {
            case 0, 1 -> new Drawn(Duration.ofMinutes(dice.nextInt(480)), Actor.SYSTEM, new SeatCommand.Tick());
            case 2 -> new Drawn(Duration.ZERO, Library.STAFF, byStaff(user, now));
            default -> new Drawn(Duration.ZERO, Library.student(user.value()), byStudent(state, user, now));
        };
    }

    private SeatCommand byStudent(SeatState state, UserId user, Instant now) {
        ReservationId own = state.reservationsOf(user).reversed().stream()
                .map(Reservation::id)
                .findFirst()
                .orElse(new ReservationId(1));
        return switch (dice.nextInt(14)) {
            case 0 -> new SeatCommand.Cancel(own);
            case 1 -> dice.nextBoolean() ? new SeatCommand.CheckIn(own) : new SeatCommand.Move(own, seat());
            case 2 -> new SeatCommand.Reserve(user, seat(), slot(now, dice.nextInt(2)));
            case 3 ->
                new DrawCommand.LeaveDraw(state.draws().entriesOf(user).stream()
                        .mapToInt(DrawEntry::number)
                        .findFirst()
                        .orElse(1));
            case 4, 5, 6, 7 ->
                new SeatCommand.ReserveAny(
                        wish(user, slot(now, dice.nextInt(2))), dice.nextInt(6) == 0 ? 2 : 1, dice.nextBoolean());
            default ->
                new DrawCommand.EnterDraw(
                        wish(user, slot(now, dice.nextInt(1, 3))),
                        dice.ints(dice.nextInt(2) * 5, 1, 8)
                                .mapToObj(DayOfWeek::of)
                                .toList());
        };
    }

    private SeatCommand byStaff(UserId user, Instant now) {
        SeatChange change = switch (dice.nextInt(4)) {
            case 0 -> SeatChanges.closed(slot(now, 1), "Paint");
            case 1 -> SeatChange.builder().area(AREAS.get(dice.nextInt(2))).build();
            case 2 -> SeatChange.builder().retired(dice.nextInt(4) == 0).build();
            default -> SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1);
        };
        return switch (dice.nextInt(8)) {
            case 0 -> new SeatCommand.EraseUser(user);
            case 1, 2, 3 -> rules(place(), dice.nextInt(6) > 0, dice.nextBoolean() ? 12 : 18);
            default -> new SeatCommand.ChangeSeat(seat(), change, SeatCommand.WhenReserved.CANCEL);
        };
    }

    SeatWish wish(UserId user, Slot slot) {
        return new SeatWish(
                user,
                slot,
                Stream.generate(this::preference).limit(dice.nextInt(1, 4)).toList(),
                PartyWish.ALONE);
    }

    private SeatPreference preference() {
        if (dice.nextInt(4) == 0) {
            return SeatPreference.of(seat());
        }
        Scope place = place();
        List<String> features = dice.nextInt(4) == 0 ? List.of("power") : List.of();
        SeatId near = seat();
        return new SeatPreference(
                Optional.empty(), place, features, dice.nextBoolean() ? Optional.of(near) : Optional.empty());
    }

    private Scope place() {
        return new Scope("Main", AREAS.get(dice.nextInt(AREAS.size())));
    }

    private SeatId seat() {
        return new SeatId(dice.nextInt(1, SEATS + 1));
    }

    /** Returns a slot that may be shorter than a quarter of an hour, or may end on the next day. */
    private Slot slot(Instant now, int daysAhead) {
        Instant start = now.truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(daysAhead).plusHours(14).plusMinutes(5L * dice.nextInt(48)));
        return new Slot(start, start.plus(Duration.ofMinutes(5L * dice.nextInt(1, 84))));
    }
}
