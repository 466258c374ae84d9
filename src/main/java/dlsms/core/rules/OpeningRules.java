package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Cause;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Sets opening hours. What they mean for a reservation is said by {@link LocalDayRules}. */
final class OpeningRules {

    /** Days that are not like others, of one place. */
    static final int SPECIAL_DAYS_MAX = 1_000;

    /** Reservations that one closure cancels. */
    static final int CANCELLED_MAX = 10_000;

    private OpeningRules() {}

    static Decision set(RuleContext context, SeatCommand.SetOpeningHours command) {
        return context.at(command.scope(), scope -> set(context, command, scope));
    }

    private static Decision set(RuleContext context, SeatCommand.SetOpeningHours command, Scope scope) {
        Calendars calendars = context.state().calendars();
        Optional<Integer> number = calendars.numberFor(scope);
        if (number.isEmpty()) {
            return Decision.of(Refusal.limitReached("openingHoursMax", PlaceRecord.NUMBERS_MAX));
        }
        Optional<OpeningHours> before = calendars.get(scope);
        OpeningHours after = changed(
                before.orElseGet(() -> new OpeningHours(number.get(), scope, Optional.empty(), Hours.NONE)), command);
        return after.hours().special().size() > SPECIAL_DAYS_MAX
                ? Decision.of(Refusal.limitReached("specialDaysMax", SPECIAL_DAYS_MAX))
                : set(context, command, before, after);
    }

    private static OpeningHours changed(OpeningHours before, SeatCommand.SetOpeningHours command) {
        var special = new TreeMap<>(before.hours().special());
        special.putAll(command.special());
        command.usualAgain().forEach(special::remove);
        return command.usual()
                .map(usual -> new OpeningHours(
                        before.number(), before.scope(), usual.zone(), new Hours(usual.week(), special)))
                .orElseGet(() -> new OpeningHours(
                        before.number(),
                        before.scope(),
                        before.zone(),
                        new Hours(before.hours().week(), special)));
    }

    private static Decision set(
            RuleContext context,
            SeatCommand.SetOpeningHours command,
            Optional<OpeningHours> before,
            OpeningHours after) {
        List<Reservation> hit = hit(context, after);
        if (!hit.isEmpty() && !command.cancelReservations()) {
            return Decision.of(Refusal.CLOSING_HITS_RESERVATIONS.rejected(hit.size()));
        }
        if (hit.size() > CANCELLED_MAX) {
            return Decision.of(Refusal.limitReached("closingCancelsMax", CANCELLED_MAX));
        }
        List<SeatEvent> events = new ArrayList<>();
        hit.forEach(
                each -> events.add(SeatEvent.Changed.updated(Cause.CANCELLED, each, ChangeRules.left(context, each))));
        boolean nothingLeft = after.zone().isEmpty() && after.hours().isEmpty();
        Decision set = Decision.set(Cause.OPENING_HOURS_SET, before, after, nothingLeft);
        events.addAll(set.events());
        events.addAll(waitOn(context, after));
        return new Decision(set.outcome(), List.copyOf(events));
    }

    /** Takes back offers for times that are closed now. Those people wait on in their old place. */
    private static List<SeatEvent> waitOn(RuleContext context, OpeningHours after) {
        Calendars then = context.state().calendars().with(after);
        return context.state().seats().stream()
                .filter(seat -> after.scope().has(seat)
                        && !context.state().offersOf(seat.id()).isEmpty())
                .flatMap(seat -> ClosingRules.waitOn(context, seat.id(), (entry, rest) -> {
                            Instant closes = then.at(seat).openUntil(rest.start(), rest.end());
                            return closes.isBefore(
                                    entry.span().isPresent()
                                            ? rest.end()
                                            : rest.start().plusNanos(1));
                        })
                        .stream())
                .toList();
    }

    /** Reservations to come for which it was open, and will not be. */
    private static List<Reservation> hit(RuleContext context, OpeningHours after) {
        Calendars now = context.state().calendars();
        Calendars then = now.with(after);
        List<Reservation> hit = new ArrayList<>();
        for (Seat seat : context.state().seats()) {
            if (after.scope().has(seat)) {
                Calendar open = now.at(seat);
                Calendar closed = then.at(seat);
                context.state().schedule(seat.id()).orElseThrow().after(context.now(), Integer.MAX_VALUE).stream()
                        .filter(each -> each.status().isOpen())
                        .filter(each -> isOpen(open, context.now(), each) && !isOpen(closed, context.now(), each))
                        .forEach(hit::add);
            }
        }
        return hit;
    }

    private static boolean isOpen(Calendar calendar, Instant now, Reservation reservation) {
        Slot slot = reservation.slot();
        Instant from = slot.start().isAfter(now) ? slot.start() : now;
        return calendar.isOpen(from, slot.end());
    }

    /** The table of a time zone's offsets was made anew: for each place that lies in it. */
    static Decision renew(RuleContext context, SeatCommand.RenewTimeZone command) {
        ZoneOffsets renewed = command.zone();
        return new Decision(
                new Outcome.Done(),
                context.state().calendars().all().stream()
                        .filter(each -> each.zone()
                                .filter(zone -> zone.zone().equals(renewed.zone()) && !zone.equals(renewed))
                                .isPresent())
                        .<SeatEvent>map(each -> SeatEvent.Changed.updated(
                                Cause.TIME_ZONE_RENEWED,
                                each,
                                new OpeningHours(each.number(), each.scope(), Optional.of(renewed), each.hours())))
                        .toList());
    }
}
