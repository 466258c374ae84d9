package dlsms.rules;

import dlsms.seat.AccountStanding;
import dlsms.seat.BookingRule;
import dlsms.seat.LimitPeriod;
import dlsms.seat.Outcome;
import dlsms.seat.PeriodUse;
import dlsms.seat.Refusal;
import dlsms.seat.Reservation;
import dlsms.seat.Scope;
import dlsms.seat.Seat;
import dlsms.seat.SeatCommand;
import dlsms.seat.SeatId;
import dlsms.seat.Slot;
import dlsms.seat.User;
import dlsms.seat.UserId;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What people have had in a week, of a {@link NaiveLibrary}. */
final class NaiveWeeks {

    private final NaiveLibrary library;

    NaiveWeeks(NaiveLibrary library) {
        this.library = library;
    }

    private LocalDate monday(SeatId seat, Slot slot) {
        LocalDate day = library.hours.local(seat, slot.start()).toLocalDate();
        while (day.getDayOfWeek() != DayOfWeek.MONDAY) {
            day = day.minusDays(1);
        }
        return day;
    }

    /** @param others of all people */
    Optional<Outcome> refused(SeatCommand.Reserve command, List<Reservation> others) {
        LocalDate monday = monday(command.seat(), command.slot());
        Instant next = library.hours.begins(command.seat(), command.slot().start(), monday.plusDays(7));
        int minutesMax = max(BookingRule.WEEK_MINUTES_MAX, command.seat(), command.user());
        int numberMax = max(BookingRule.WEEK_RESERVATIONS_MAX, command.seat(), command.user());
        if (had(BookingRule.WEEK_MINUTES_MAX, command, others).minutes()
                        + command.slot().length().toMinutes()
                > minutesMax) {
            return Optional.of(Refusal.WEEK_TOO_LONG.rejected(minutesMax).from(next));
        }
        return had(BookingRule.WEEK_RESERVATIONS_MAX, command, others).reservations() >= numberMax
                ? Optional.of(Refusal.WEEK_HAS_ENOUGH.rejected(numberMax).from(next))
                : Optional.empty();
    }

    private PeriodUse.Amount had(BookingRule limit, SeatCommand.Reserve command, List<Reservation> others) {
        LocalDate monday = monday(command.seat(), command.slot());
        int minutes = 0;
        int number = 0;
        for (Reservation each : library.rules.counted(limit, command.seat(), command.user(), others)) {
            if (each.status().isOpen() && monday(command.seat(), each.slot()).equals(monday)) {
                minutes += (int) each.slot().length().toMinutes();
                number += 1;
            }
        }
        Optional<PeriodUse> used = library.user(command.user())
                .orElseThrow()
                .standing()
                .history()
                .uses(LimitPeriod.WEEK)
                .findFirst();
        if (used.isPresent() && used.get().first().equals(monday)) {
            minutes += used.get().somewhere().minutes();
            number += used.get().somewhere().reservations();
            for (Map.Entry<Scope, PeriodUse.Amount> area : used.get().areas().entrySet()) {
                if (library.rules.countsThere(limit, command, area.getKey())) {
                    minutes += area.getValue().minutes();
                    number += area.getValue().reservations();
                }
            }
        }
        return new PeriodUse.Amount(minutes, number);
    }

    /** To another seat, where it is over later. */
    void moveOn(Reservation left, SeatId next) {
        library.reservations.set(left.id().value() - 1, left);
        if (left.status() == Reservation.Status.COMPLETED) {
            boolean goesOn =
                    library.rules.countTogether(BookingRule.WEEK_RESERVATIONS_MAX, left.user(), left.seat(), next);
            over(left, goesOn ? 0 : 1);
        }
    }

    boolean hasMovedOn(Reservation left, BookingRule limit) {
        return left.status() == Reservation.Status.COMPLETED
                && library.rules.counted(limit, left.seat(), left.user(), library.reservations).stream()
                        .anyMatch(next -> next.status().blocks()
                                && next.created().equals(left.slot().end())
                                && next.slot().start().equals(left.slot().end()));
    }

    private int max(BookingRule rule, SeatId seat, UserId user) {
        return library.rules.value(rule, seat, user).orElse(1_000_000);
    }

    boolean isLimited(Reservation reservation) {
        return Stream.of(
                        BookingRule.DAY_MINUTES_MAX,
                        BookingRule.DAY_RESERVATIONS_MAX,
                        BookingRule.WEEK_MINUTES_MAX,
                        BookingRule.WEEK_RESERVATIONS_MAX)
                .anyMatch(rule -> library.rules
                        .value(rule, reservation.seat(), reservation.user())
                        .isPresent());
    }

    /** It is over, and was used. @param times how often it counts */
    void over(Reservation reservation, int times) {
        if (max(BookingRule.WEEK_MINUTES_MAX, reservation.seat(), reservation.user()) == 1_000_000
                && max(BookingRule.WEEK_RESERVATIONS_MAX, reservation.seat(), reservation.user()) == 1_000_000) {
            return;
        }
        User user = library.user(reservation.user()).orElseThrow();
        AccountStanding standing = user.standing();
        LocalDate monday = monday(reservation.seat(), reservation.slot());
        var amount = new PeriodUse.Amount((int) reservation.slot().length().toMinutes(), times);
        Seat seat = library.seat(reservation.seat()).orElseThrow();
        PeriodUse use = library.isReleased()
                ? PeriodUse.somewhere(monday, amount)
                : PeriodUse.at(new Scope(seat.branch(), seat.area()), LimitPeriod.WEEK, monday, amount);
        library.replace(user.with(standing.with(standing.history().with(use))));
    }
}
