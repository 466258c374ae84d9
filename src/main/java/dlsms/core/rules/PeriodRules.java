package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Charge;
import dlsms.core.seat.LimitPeriod;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PeriodUse;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Enforces weekly, monthly and term quotas. A reservation counts in the period in which it starts. Past reservations
 * leave the state after a day, so the user's account stores their totals.
 */
final class PeriodRules {

    private PeriodRules() {}

    /** A week, month or term in the time zone of the requested seat. */
    private record Period(LimitPeriod kind, LocalDate first, Slot time) {}

    static boolean isLimited(BookingRules rules) {
        return LimitPeriod.WEEK.isLimitedBy(rules)
                || LimitPeriod.MONTH.isLimitedBy(rules)
                || LimitPeriod.TERM.isLimitedBy(rules);
    }

    /** Refuses a request that exceeds a weekly, monthly or term quota. */
    static Optional<Outcome.Rejected> refused(RuledRequest asked) {
        if (!isLimited(asked.rules()) || asked.isUncounted()) {
            return Optional.empty();
        }
        Calendar calendar = asked.calendar();
        LocalDate day = calendar.day(asked.slot().start());
        Optional<Outcome.Rejected> refused = Optional.empty();
        for (LimitPeriod kind : LimitPeriod.ALL) {
            if (refused.isEmpty() && kind.isLimitedBy(asked.rules())) {
                RuleTerms.Days days = kind.around(day, asked.rules());
                var time = new Slot(
                        calendar.begin(days.first()), calendar.begin(days.last().plusDays(1)));
                refused = refused(asked, new Period(kind, days.first(), time));
            }
        }
        return refused;
    }

    private static Optional<Outcome.Rejected> refused(RuledRequest asked, Period period) {
        BookingRules rules = asked.rules();
        BookingRule minutesMax = period.kind().minutesMax();
        if (rules.has(minutesMax)
                && had(asked, minutesMax, period)
                                .plus(amount(Exemptions.countedSlot(asked)))
                                .minutes()
                        > rules.get(minutesMax)) {
            return Optional.of(tooLong(period.kind())
                    .rejected(rules.get(minutesMax))
                    .from(period.time().end()));
        }
        BookingRule numberMax = period.kind().reservationsMax();
        return rules.has(numberMax)
                        && !Stays.isInterrupted(asked)
                        && had(asked, numberMax, period).reservations() - countedBefore(asked, period)
                                >= rules.get(numberMax)
                ? Optional.of(hasEnough(period.kind())
                        .rejected(rules.get(numberMax))
                        .from(period.time().end()))
                : Optional.empty();
    }

    /**
     * Returns 1 if the request undoes a check-out that has already counted the stay in this period, and otherwise 0.
     */
    private static int countedBefore(RuledRequest asked, Period period) {
        return asked.request().instead().stream()
                        .anyMatch(old -> isCounted(old)
                                && old.user().equals(asked.user())
                                && !old.details().interrupted()
                                && period.time().contains(old.slot().start()))
                ? 1
                : 0;
    }

    private static boolean isCounted(Reservation reservation) {
        return reservation.status() == Status.COMPLETED
                && !reservation.details().uncounted();
    }

    private static Refusal tooLong(LimitPeriod kind) {
        return switch (kind) {
            case WEEK -> Refusal.WEEK_TOO_LONG;
            case MONTH -> Refusal.MONTH_TOO_LONG;
            case TERM -> Refusal.TERM_TOO_LONG;
        };
    }

    private static Refusal hasEnough(LimitPeriod kind) {
        return switch (kind) {
            case WEEK -> Refusal.WEEK_HAS_ENOUGH;
            case MONTH -> Refusal.MONTH_HAS_ENOUGH;
            case TERM -> Refusal.TERM_HAS_ENOUGH;
        };
    }

    /** Returns the user's usage in the period that counts towards a limit at the seat. */
    private static PeriodUse.Amount had(RuledRequest asked, BookingRule limit, Period period) {
        Optional<User> user = asked.context().state().user(asked.user());
        Optional<PeriodUse> use = user.isEmpty()
                ? Optional.empty()
                : user.get().standing().history().use(period.kind(), period.first());
        PeriodUse.Amount had = use.isEmpty()
                ? PeriodUse.Amount.NONE
                : used(asked.context(), limit, asked.seat(), asked.user(), use.get());
        long from = Micros.of(period.time().start());
        long until = Micros.of(period.time().end());
        int minutes = 0;
        int count = 0;
        for (LiveReservation each : asked.countedWith(limit)) {
            if (each.start() >= from && each.start() < until && each.status().isOpen() && !each.isUncounted()) {
                minutes += minutes(each.end() - each.countedStart());
                count += each.isInterrupted() ? 0 : 1;
            }
        }
        List<Charge> charges = ChargeRules.countedWith(asked, limit);
        if (!charges.isEmpty()) {
            List<Charge> then = charges.stream()
                    .filter(each -> period.time().contains(each.slot().start()))
                    .toList();
            minutes += then.stream()
                    .mapToInt(each -> minutes(each.slot().micros()))
                    .sum();
            count += ChargeRules.stays(asked, then.stream());
        }
        return had.plus(new PeriodUse.Amount(minutes, count));
    }

    private static PeriodUse.Amount used(
            RuleContext context, BookingRule limit, Seat seat, UserId user, PeriodUse use) {
        Optional<Scope> place = context.setFor(limit, Scope.of(seat), user);
        return use.areas().entrySet().stream()
                .filter(area -> context.setFor(limit, area.getKey(), user).equals(place))
                .map(Map.Entry::getValue)
                .reduce(use.somewhere(), PeriodUse.Amount::plus);
    }

    private static PeriodUse.Amount amount(Slot slot) {
        return new PeriodUse.Amount(minutes(slot.micros()), 1);
    }

    private static int minutes(long micros) {
        return (int) (micros / Micros.ofMinutes(1));
    }

    /** Returns the decision with additional events that add its completed reservations to their users' totals. */
    static Decision counted(RuleContext context, Decision decision) {
        SortedMap<UserId, User> users = new TreeMap<>(); // the users whom the decision changes
        SortedMap<UserId, List<PeriodUse>> uses = new TreeMap<>();
        for (SeatEvent event : decision.events()) {
            if (event instanceof SeatEvent.Changed changed) {
                if (changed.cause() == Cause.USER_ERASED) {
                    return decision; // an erased account stores no usage
                }
                if (changed.record() instanceof User user) {
                    users.put(user.id(), user);
                }
                completed(changed)
                        .ifPresent(over -> uses(context.about(over.slot()), over, changed, decision)
                                .forEach(use -> uses.computeIfAbsent(over.user(), user -> new ArrayList<>())
                                        .add(use)));
            }
        }
        if (uses.isEmpty()) {
            return decision;
        }
        List<SeatEvent> events = new ArrayList<>(decision.events());
        uses.forEach((id, added) -> Optional.ofNullable(users.get(id))
                .or(() -> context.state().user(id))
                .ifPresent(user -> events.add(SeatEvent.Changed.updated(Cause.USE_COUNTED, user, with(user, added)))));
        return new Decision(decision.outcome(), List.copyOf(events));
    }

    private static User with(User user, List<PeriodUse> uses) {
        AccountHistory history = user.standing().history();
        for (PeriodUse use : uses) {
            history = history.with(use);
        }
        return user.with(user.standing().with(history));
    }

    private static Optional<Reservation> completed(SeatEvent.Changed changed) {
        return changed.before().isPresent()
                        && changed.before().get() instanceof Reservation before
                        && (before.status().isOpen() || changed.cause() == Cause.UNDONE)
                        && changed.record() instanceof Reservation after
                        && isCounted(after)
                ? Optional.of(after)
                : Optional.empty();
    }

    /** Returns whether the reservation and its continuation count as one under the limit. */
    private static boolean goesOn(RuleContext context, BookingRule limit, Reservation left, Decision decision) {
        return !context.has(Behaviour.LIMITS_PER_PLACE)
                || decision.events().stream()
                        .flatMap(event -> event.changed().stream())
                        .filter(changed -> changed.before().isEmpty() && changed.record() instanceof Reservation)
                        .map(changed -> (Reservation) changed.record())
                        .anyMatch(next -> next.user().equals(left.user())
                                && next.slot().start().equals(left.slot().end())
                                && context.isSameLimit(limit, left.user(), left.seat(), next.seat()));
    }

    /** Returns the usage that a completed reservation adds to each period that has a quota. */
    private static Stream<PeriodUse> uses(
            RuleContext context, Reservation over, SeatEvent.Changed changed, Decision decision) {
        Cause cause = changed.cause();
        boolean wasInterrupted =
                ((Reservation) changed.before().orElseThrow()).details().interrupted();
        BookingRules rules = context.rules(over);
        return LimitPeriod.ALL.stream().filter(kind -> kind.isLimitedBy(rules)).flatMap(kind -> {
            Seat seat = context.seatOf(over);
            LocalDate first = kind.around(context.calendar(seat).day(over.slot().start()), rules)
                    .first();
            if (cause == Cause.UNDONE) {
                return wasInterrupted ? Stream.empty() : takenBack(context, over, kind, first).stream();
            }
            PeriodUse.Amount amount = amount(over.countedSlot());
            boolean goesOn = cause == Cause.MOVED && goesOn(context, kind.reservationsMax(), over, decision);
            PeriodUse.Amount counted = goesOn || over.details().interrupted() ? amount.goingOn() : amount;
            return Stream.of(
                    context.has(Behaviour.LIMITS_PER_PLACE)
                            ? PeriodUse.at(Scope.of(seat), kind, first, counted)
                            : PeriodUse.somewhere(first, counted));
        });
    }

    /**
     * Returns the correction that subtracts a resumed stay from the number of reservations, because the stay is counted
     * again when it ends. The minutes already used still count.
     */
    private static Optional<PeriodUse> takenBack(
            RuleContext context, Reservation over, LimitPeriod kind, LocalDate first) {
        Scope area = Scope.of(context.seatOf(over));
        return context.state()
                .user(over.user())
                .flatMap(user -> user.standing().history().use(kind, first))
                .filter(use ->
                        use.areas().getOrDefault(area, PeriodUse.Amount.NONE).reservations() > 0)
                .map(any -> PeriodUse.at(area, kind, first, new PeriodUse.Amount(0, -1)));
    }
}
