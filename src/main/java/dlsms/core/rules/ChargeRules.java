package dlsms.core.rules;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Charge;
import dlsms.core.seat.LimitPeriod;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Records missed reservations and meetings attended as a guest as {@link Charge}s, and lists the charges that count
 * towards a quota.
 */
final class ChargeRules {

    private final RuleContext context;
    private final DoneSoFar done = new DoneSoFar();
    private final List<SeatEvent> events = new ArrayList<>();

    private ChargeRules(RuleContext context) {
        this.context = context;
    }

    private static boolean areInUse(RuleContext context) {
        return context.state().rules().isSet(BookingRule.NO_SHOWS_USE_QUOTA)
                || context.state().rules().isSet(BookingRule.LIMITS_FOR_GUESTS);
    }

    /** Returns the user's charges that count towards a limit at the seat, including meetings that are not over. */
    static List<Charge> countedWith(RuledRequest asked, BookingRule limit) {
        RuleContext context = asked.context();
        if (!areInUse(context)) {
            return List.of();
        }
        Stream<Charge> stored = context.state().user(asked.user()).stream()
                .flatMap(user -> user.standing().history().charges().stream())
                .filter(each -> !isRefundedBy(asked, each));
        Stream<Charge> meetings = GuestChecks.meetings(asked)
                .filter(room -> asked.path().countsOtherReservations()
                        && !asked.request().isSameStay(room))
                .filter(room -> rulesFor(context, asked.user(), room).isOn(BookingRule.LIMITS_FOR_GUESTS))
                .map(room -> charge(room, room.slot(), true, room.slot().end()));
        return Stream.concat(stored, meetings)
                .filter(each -> context.isSameLimit(
                        limit, asked.user(), each.seat(), asked.seat().id()))
                .toList();
    }

    private static boolean isRefundedBy(RuledRequest asked, Charge charge) {
        return !charge.asGuest()
                && (asked.path() == BookingPath.RESTORE
                        ? charge.seat().equals(asked.seat().id())
                                && charge.slot().end().equals(asked.slot().end())
                        : isOfOwnStay(asked, charge));
    }

    private static boolean isOfOwnStay(RuledRequest asked, Charge charge) {
        return asked.request().instead().map(Reservation::stayId).equals(Optional.of(charge.stay()));
    }

    /** Counts the distinct stays among the charges, except interrupted ones and the one that the request continues. */
    static int stays(RuledRequest asked, Stream<Charge> charges) {
        List<Charge> all = charges.toList();
        boolean excusesAllParts = asked.context().has(Behaviour.INTERRUPTED_STAYS_EXCUSED);
        return (int) all.stream()
                .filter(each -> !each.interrupted() && !isOfOwnStay(asked, each))
                .map(Charge::stay)
                .distinct()
                .filter(stay -> !excusesAllParts
                        || all.stream()
                                .noneMatch(each ->
                                        each.interrupted() && each.stay().equals(stay)))
                .count();
    }

    /** Returns the decision with additional events that add or refund the resulting charges. */
    static Decision recorded(RuleContext context, Decision decision) {
        if (!areInUse(context)) {
            return decision;
        }
        List<SeatEvent.Changed> changes = decision.events().stream()
                .flatMap(event -> event.changed().stream())
                .toList();
        if (changes.stream().anyMatch(changed -> changed.cause() == Cause.USER_ERASED)) {
            return decision;
        }
        var rules = new ChargeRules(context);
        changes.stream()
                .map(SeatEvent.Changed::record)
                .filter(User.class::isInstance)
                .forEach(user -> rules.done.changed((User) user));
        for (SeatEvent.Changed changed : changes) {
            if (changed.before().orElse(null) instanceof Reservation before) {
                rules.record(changed.cause(), before, (Reservation) changed.record());
            }
        }
        return new Decision(decision.outcome(), rules.events).after(decision.events());
    }

    private void record(Cause cause, Reservation before, Reservation after) {
        if (cause == Cause.UNDONE || cause == Cause.NO_SHOW_WITHDRAWN) {
            change(
                    after.user(),
                    charges -> charges.stream()
                            .filter(each -> each.asGuest() || !each.stay().equals(after.stayId()))
                            .toList());
        } else if (before.status().isOpen() && after.status() == Reservation.Status.COMPLETED) {
            after.party()
                    .confirmedGuests()
                    .forEach(guest -> add(guest, after, after.slot(), BookingRule.LIMITS_FOR_GUESTS));
        } else if (cause == Cause.NO_SHOW && NoShowRules.isUsersFault(context, before, cause)) {
            add(after.user(), after, after.slot(), BookingRule.NO_SHOWS_USE_QUOTA);
        } else if (after.details().stay().resumableUntil().isPresent()
                && NoShowRules.isCancelledLate(context, before)) {
            add(
                    after.user(),
                    after,
                    new Slot(
                            before.slot().start(),
                            context.notAfterNow(before.slot().end())),
                    BookingRule.NO_SHOWS_USE_QUOTA);
        }
    }

    private void add(UserId user, Reservation over, Slot slot, BookingRule rule) {
        BookingRules rules = rulesFor(context, user, over);
        if (rules.isOn(rule) && (LocalDayRules.limitsDays(rules) || PeriodRules.isLimited(rules))) {
            Charge added = charge(
                    over,
                    slot,
                    rule == BookingRule.LIMITS_FOR_GUESTS,
                    slot.end().plus(LimitPeriod.beyondQuotasOf(rules)));
            change(user, charges -> {
                List<Charge> all = Stream.concat(
                                charges.stream()
                                        .filter(each -> each.countsUntil().isAfter(context.now())),
                                Stream.of(added))
                        .toList();
                return all.subList(Math.max(0, all.size() - Charge.MAX), all.size());
            });
        }
    }

    private void change(UserId id, UnaryOperator<List<Charge>> change) {
        done.user(context.state(), id).filter(user -> !user.isErased()).ifPresent(before -> {
            AccountHistory history = before.standing().history();
            User after = before.with(before.standing().with(history.withCharges(change.apply(history.charges()))));
            if (!after.equals(before)) {
                done.changed(after);
                events.add(SeatEvent.Changed.updated(Cause.USE_COUNTED, before, after));
            }
        });
    }

    private static Charge charge(Reservation of, Slot slot, boolean asGuest, Instant countsUntil) {
        return new Charge(of.stayId(), of.seat(), slot, asGuest, of.details().interrupted(), countsUntil);
    }

    private static BookingRules rulesFor(RuleContext context, UserId user, Reservation reservation) {
        return context.about(reservation.slot()).rules(context.seatOf(reservation), user);
    }
}
