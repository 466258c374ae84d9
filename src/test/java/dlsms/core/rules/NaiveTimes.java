package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Slots, start steps and deadlines in the {@link NaiveLibrary} model. */
final class NaiveTimes {

    private final NaiveLibrary library;

    NaiveTimes(NaiveLibrary library) {
        this.library = library;
    }

    Optional<Outcome> wrongForm(Instant now, SeatCommand.Reserve command) {
        return notASlot(now, command).or(() -> wrongLength(now, command));
    }

    Optional<Outcome> notASlot(Instant now, SeatCommand.Reserve command) {
        NaiveRules rules = library.book.of(command);
        Instant start = command.slot().start();
        List<Slot> slots = periods(command.seat(), rules.list(BookingRule.SLOTS), start);
        if (library.isAtLevelThree()) {
            List.copyOf(slots).forEach(slot -> slots.addAll(library.hours.openParts(command.seat(), slot)));
        }
        boolean fits = slots.stream()
                .filter(first -> first.start().equals(start) || !start.isAfter(now) && first.contains(start))
                .anyMatch(first -> follow(slots, first.end(), command.slot().end()));
        if (slots.isEmpty() || fits) {
            return Optional.empty();
        }
        Optional<Instant> next = slots.stream()
                .map(Slot::start)
                .filter(each -> !each.isBefore(start))
                .min(Comparator.naturalOrder());
        return Optional.of(Refusal.NOT_A_SLOT
                .rejected("slots", rules.text(BookingRule.SLOTS))
                .from(next));
    }

    private static boolean follow(List<Slot> slots, Instant from, Instant to) {
        return from.equals(to)
                || from.isBefore(to)
                        && slots.stream()
                                .distinct()
                                .anyMatch(next -> next.start().equals(from) && follow(slots, next.end(), to));
    }

    /** Expands periods such as 08:00-13:00 into slots on the day of {@code moment} and on the days before and after. */
    private List<Slot> periods(SeatId seat, List<String> texts, Instant moment) {
        var periods = new ArrayList<Slot>();
        for (String text : texts) {
            LocalDate today = library.hours.local(seat, moment).toLocalDate();
            LocalTime from = LocalTime.parse(text.substring(0, 5));
            LocalTime until = LocalTime.parse(text.substring(6));
            for (LocalDate day : List.of(today.minusDays(1), today, today.plusDays(1))) {
                LocalDate last = until.isAfter(from) ? day : day.plusDays(1);
                periods.add(new Slot(
                        library.hours.moment(seat, day.atTime(from)), library.hours.moment(seat, last.atTime(until))));
            }
        }
        return periods;
    }

    private Optional<Outcome> wrongLength(Instant now, SeatCommand.Reserve command) {
        Slot slot = command.slot();
        return library.book
                .of(command)
                .value(BookingRule.LENGTH_STEP_MINUTES)
                .filter(step -> slot.length().toMinutes() % step != 0)
                .filter(step -> slot.start().isAfter(now) || !isAtStep(command.seat(), slot.end(), step))
                .map(Refusal.LENGTH_BETWEEN_STEPS::rejected);
    }

    Optional<Outcome> wrongStart(Instant now, SeatCommand.Reserve command) {
        Instant start = command.slot().start();
        int step = library.book.of(command).number(BookingRule.START_STEP_MINUTES);
        if (step == 0 || !start.isAfter(now) || isAtStep(command.seat(), start, step)) {
            return Optional.empty();
        }
        Instant next = start;
        while (!isAtStep(command.seat(), next, step)) {
            next = next.plus(Duration.ofMinutes(5));
        }
        return Optional.of(Refusal.START_BETWEEN_STEPS.rejected(step).from(next));
    }

    private boolean isAtStep(SeatId seat, Instant moment, int step) {
        LocalDateTime local = library.hours.local(seat, moment);
        long minutes =
                library.isBelowLevelTwo() ? moment.getEpochSecond() / 60 : 60L * local.getHour() + local.getMinute();
        return minutes % step == 0;
    }

    static Optional<Outcome> tooEarlyToAsk(NaiveRules rules, Instant start, Instant now) {
        if (rules.isOn(BookingRule.ONLY_FOR_NOW) && start.isAfter(now)) {
            return Optional.of(Refusal.ONLY_FOR_NOW.rejected().from(start));
        }
        return rules.value(BookingRule.AHEAD_HOURS_MAX)
                .filter(max -> Duration.between(now, start).compareTo(Duration.ofHours(max)) > 0)
                .map(max -> Refusal.NOT_OPEN_YET.rejected(max).from(start.minus(Duration.ofHours(max))));
    }

    Optional<Outcome> tooLateToAsk(NaiveRules rules, NaiveWay way, SeatCommand.Reserve wanted, Instant now) {
        Instant start = wanted.slot().start();
        int days = rules.number(BookingRule.RESERVE_BEFORE_DAYS);
        Instant earliest = library.hours.begins(
                wanted.seat(),
                library.hours.local(wanted.seat(), now).toLocalDate().plusDays(days));
        if ((way == NaiveWay.RESERVES || way == NaiveWay.WAITS) && days > 0 && start.isBefore(earliest)) {
            return Optional.of(Refusal.TOO_LATE_FOR_DAY.rejected(days).from(earliest));
        }
        if (way == NaiveWay.SITS_DOWN && rules.isOn(BookingRule.RESERVATION_NEEDED)) {
            return Optional.of(Refusal.RESERVATION_NEEDED.rejected());
        }
        int minutes = rules.number(BookingRule.RESERVE_BEFORE_MINUTES);
        return (way == NaiveWay.RESERVES || way == NaiveWay.WAITS)
                        && minutes > 0
                        && now.until(start).toMinutes() < minutes
                ? Optional.of(Refusal.TOO_LATE_TO_RESERVE.rejected(minutes).from(now.plusSeconds(60L * minutes)))
                : Optional.empty();
    }

    Optional<Outcome> tooLateToCancel(Actor actor, Instant now, Reservation reservation) {
        int minutes = library.book.of(reservation).binding(actor).number(BookingRule.CANCEL_BEFORE_MINUTES);
        Instant start = reservation.slot().start();
        Instant made = NaiveChanges.origin(reservation).created();
        boolean isBinding = minutes > 0
                && reservation.status() == Status.CONFIRMED
                && !NaiveParties.isPending(reservation)
                && made.until(start).toMinutes() >= minutes;
        return isBinding && now.until(start).toMinutes() < minutes
                ? Optional.of(Refusal.TOO_LATE_TO_CANCEL.rejected(minutes))
                : Optional.empty();
    }

    static Optional<Outcome> tooEarlyToExtend(NaiveRules rules, Instant end, Instant now) {
        int minutes = rules.number(BookingRule.EXTEND_WITHIN_MINUTES);
        return minutes > 0 && now.until(end).toMinutes() > minutes
                ? Optional.of(Refusal.TOO_EARLY_TO_EXTEND.rejected(minutes).from(end.minusSeconds(60L * minutes)))
                : Optional.empty();
    }

    /** Returns the maximum length of a break that starts at {@code moment}, or empty if no break is allowed. */
    Optional<Duration> awayTime(Reservation reservation, Instant moment) {
        NaiveRules rules = library.book.of(reservation);
        return rules.value(BookingRule.MEAL_AWAY_MINUTES)
                .filter(any -> meals(reservation, moment).stream().anyMatch(meal -> meal.contains(moment)))
                .or(() -> rules.value(BookingRule.AWAY_MINUTES))
                .map(Duration::ofMinutes);
    }

    /** Returns the start of the next mealtime, if it begins by midnight and meal breaks are allowed. */
    Optional<Instant> nextMeal(Reservation reservation, Instant now) {
        SeatId seat = reservation.seat();
        Instant midnight = library.hours.begins(
                seat, library.hours.local(seat, now).toLocalDate().plusDays(1));
        return meals(reservation, now).stream()
                .map(Slot::start)
                .filter(start -> start.isAfter(now) && !start.isAfter(midnight))
                .filter(any -> library.book.of(reservation).isOn(BookingRule.MEAL_AWAY_MINUTES))
                .min(Comparator.naturalOrder());
    }

    private List<Slot> meals(Reservation reservation, Instant moment) {
        NaiveRules rules = library.book.of(reservation);
        SeatId seat = reservation.seat();
        if (!rules.list(BookingRule.MEALTIMES).isEmpty()) {
            return periods(seat, rules.list(BookingRule.MEALTIMES), moment);
        }
        LocalDateTime midnight = library.hours.local(seat, moment).toLocalDate().atStartOfDay();
        int until = rules.value(BookingRule.MEAL_UNTIL).orElse(1_440);
        return List.of(new Slot(
                library.hours.moment(seat, midnight.plusMinutes(rules.number(BookingRule.MEAL_FROM))),
                library.hours.moment(seat, midnight.plusMinutes(until))));
    }
}
