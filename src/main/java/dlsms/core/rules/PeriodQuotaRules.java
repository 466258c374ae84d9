package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.QuotaCharge;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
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
 * are evicted from memory after a day, so the user's account stores their totals.
 */
final class PeriodQuotaRules {

    private PeriodQuotaRules() {}

    /** A week, month or term in the time zone of the requested seat. */
    private record Period(QuotaPeriod kind, LocalDate firstDay, Slot time) {}

    /** Refuses a request that exceeds a weekly, monthly or term quota. */
    static Optional<Outcome.Rejected> check(BookingAttempt attempt) {
        if (!UsageLimits.hasPeriodQuota(attempt.rules()) || QuotaExemptions.isExempt(attempt)) {
            return Optional.empty();
        }
        Calendar calendar = attempt.calendar();
        LocalDate day = calendar.day(attempt.slot().start());
        Optional<Outcome.Rejected> refusal = Optional.empty();
        for (QuotaPeriod kind : QuotaPeriod.ALL) {
            if (refusal.isEmpty() && kind.isLimitedBy(attempt.rules())) {
                RuleTerms.Days days = kind.daysContaining(day, attempt.rules());
                var time = new Slot(
                        calendar.startOfDay(days.first()),
                        calendar.startOfDay(days.last().plusDays(1)));
                refusal = check(attempt, new Period(kind, days.first(), time));
            }
        }
        return refusal;
    }

    private static Optional<Outcome.Rejected> check(BookingAttempt attempt, Period period) {
        BookingRules rules = attempt.rules();
        BookingRule minutesRule = period.kind().minutesRule();
        if (rules.has(minutesRule)
                && computeUsage(attempt, minutesRule, period)
                                .plus(toAmount(QuotaExemptions.countedSlot(attempt)))
                                .minutes()
                        > rules.get(minutesRule)) {
            return Optional.of(tooManyMinutesRefusal(period.kind())
                    .rejected(rules.get(minutesRule))
                    .retryableFrom(period.time().end()));
        }
        BookingRule countRule = period.kind().reservationsRule();
        return rules.has(countRule)
                        && !Excuses.ofRequest(attempt).waive(Consequence.QUOTA)
                        && computeUsage(attempt, countRule, period).reservations()
                                        - alreadyCountedStays(attempt, period)
                                >= rules.get(countRule)
                ? Optional.of(tooManyReservationsRefusal(period.kind())
                        .rejected(rules.get(countRule))
                        .retryableFrom(period.time().end()))
                : Optional.empty();
    }

    /**
     * Returns 1 if the request undoes a check-out and the stay is already counted in this period's total, and otherwise
     * 0.
     */
    private static int alreadyCountedStays(BookingAttempt attempt, Period period) {
        return attempt.request().replaced().stream()
                        .anyMatch(old -> isCounted(old)
                                && old.user().equals(attempt.user())
                                && !old.details().interrupted()
                                && period.time().contains(old.slot().start()))
                ? 1
                : 0;
    }

    private static boolean isCounted(Reservation reservation) {
        return reservation.status() == Status.COMPLETED
                && !reservation.details().uncounted();
    }

    private static Refusal tooManyMinutesRefusal(QuotaPeriod kind) {
        return switch (kind) {
            case WEEK -> Refusal.WEEK_TOO_LONG;
            case MONTH -> Refusal.MONTH_TOO_LONG;
            case TERM -> Refusal.TERM_TOO_LONG;
        };
    }

    private static Refusal tooManyReservationsRefusal(QuotaPeriod kind) {
        return switch (kind) {
            case WEEK -> Refusal.WEEK_HAS_ENOUGH;
            case MONTH -> Refusal.MONTH_HAS_ENOUGH;
            case TERM -> Refusal.TERM_HAS_ENOUGH;
        };
    }

    /** Returns the user's usage in the period that counts towards a limit at the seat. */
    private static PeriodUsage.Amount computeUsage(BookingAttempt attempt, BookingRule limit, Period period) {
        Optional<User> user = attempt.context().state().user(attempt.user());
        Optional<PeriodUsage> periodUsage = user.isEmpty()
                ? Optional.empty()
                : user.get().details().history().findUsage(period.kind(), period.firstDay());
        PeriodUsage.Amount storedAmount = periodUsage.isEmpty()
                ? PeriodUsage.Amount.NONE
                : storedUsage(attempt.context(), limit, attempt.seat(), attempt.user(), periodUsage.get());
        long from = Micros.of(period.time().start());
        long until = Micros.of(period.time().end());
        int minutes = 0;
        int count = 0;
        for (LiveReservation each : attempt.reservationsCountedFor(limit)) {
            if (each.start() >= from && each.start() < until && each.status().isOpen() && !each.isUncounted()) {
                minutes += toMinutes(each.end() - each.countedStart());
                count += each.isInterrupted() ? 0 : 1;
            }
        }
        List<QuotaCharge> charges = QuotaChargeRules.chargesCountedFor(attempt, limit);
        if (!charges.isEmpty()) {
            List<QuotaCharge> inPeriod = charges.stream()
                    .filter(each -> period.time().contains(each.slot().start()))
                    .toList();
            minutes += inPeriod.stream()
                    .mapToInt(each -> toMinutes(each.slot().lengthMicros()))
                    .sum();
            count += QuotaChargeRules.countStays(attempt, inPeriod.stream());
        }
        return storedAmount.plus(new PeriodUsage.Amount(minutes, count));
    }

    private static PeriodUsage.Amount storedUsage(
            RuleContext context, BookingRule limit, Seat seat, UserId user, PeriodUsage periodUsage) {
        Optional<Scope> place = context.definingScope(limit, Scope.of(seat), user);
        return periodUsage.areas().entrySet().stream()
                .filter(area ->
                        context.definingScope(limit, area.getKey(), user).equals(place))
                .map(Map.Entry::getValue)
                .reduce(periodUsage.unattributed(), PeriodUsage.Amount::plus);
    }

    private static PeriodUsage.Amount toAmount(Slot slot) {
        return new PeriodUsage.Amount(toMinutes(slot.lengthMicros()), 1);
    }

    private static int toMinutes(long micros) {
        return (int) (micros / Micros.ofMinutes(1));
    }

    /** Returns the decision with additional events that add its completed reservations to their users' totals. */
    static Decision withUsageCounted(RuleContext context, Decision decision) {
        SortedMap<UserId, User> users = new TreeMap<>(); // the users whom the decision changes
        SortedMap<UserId, List<PeriodUsage>> usages = new TreeMap<>();
        for (LibraryEvent event : decision.events()) {
            if (event instanceof LibraryEvent.Changed changed) {
                if (changed.cause() == Cause.USER_ERASED) {
                    return decision; // an erased account stores no usage
                }
                if (changed.record() instanceof User user) {
                    users.put(user.id(), user);
                }
                completedReservation(changed)
                        .ifPresent(completed -> usagesOf(
                                        context.forSlot(completed.slot()), completed, changed, decision)
                                .forEach(periodUsage -> usages.computeIfAbsent(
                                                completed.user(), user -> new ArrayList<>())
                                        .add(periodUsage)));
            }
        }
        if (usages.isEmpty()) {
            return decision;
        }
        List<LibraryEvent> events = new ArrayList<>(decision.events());
        usages.forEach((id, newUsages) -> Optional.ofNullable(users.get(id))
                .or(() -> context.state().user(id))
                .ifPresent(user -> events.add(
                        LibraryEvent.Changed.updated(Cause.USE_COUNTED, user, withUsages(user, newUsages)))));
        return new Decision(decision.outcome(), List.copyOf(events));
    }

    private static User withUsages(User user, List<PeriodUsage> usages) {
        AccountHistory history = user.details().history();
        for (PeriodUsage periodUsage : usages) {
            history = history.with(periodUsage);
        }
        return user.with(user.details().with(history));
    }

    private static Optional<Reservation> completedReservation(LibraryEvent.Changed changed) {
        return changed.before().isPresent()
                        && changed.before().get() instanceof Reservation before
                        && (before.status().isOpen() || changed.cause() == Cause.UNDONE)
                        && changed.record() instanceof Reservation after
                        && isCounted(after)
                ? Optional.of(after)
                : Optional.empty();
    }

    /**
     * Returns whether the decision continues {@code previous} at a seat that falls under the same limit, so that the
     * two reservations count as one. Always true without {@link Behaviour#LIMITS_PER_PLACE}.
     */
    private static boolean isContinued(
            RuleContext context, BookingRule limit, Reservation previous, Decision decision) {
        return !context.has(Behaviour.LIMITS_PER_PLACE)
                || decision.events().stream()
                        .flatMap(event -> event.recordChange().stream())
                        .filter(changed -> changed.before().isEmpty() && changed.record() instanceof Reservation)
                        .map(changed -> (Reservation) changed.record())
                        .anyMatch(next -> next.user().equals(previous.user())
                                && next.slot().start().equals(previous.slot().end())
                                && context.seatsShareLimit(limit, previous.user(), previous.seat(), next.seat()));
    }

    /** Returns the usage that a completed reservation adds to each period that has a quota. */
    private static Stream<PeriodUsage> usagesOf(
            RuleContext context, Reservation completed, LibraryEvent.Changed changed, Decision decision) {
        Cause cause = changed.cause();
        boolean wasInterrupted =
                ((Reservation) changed.before().orElseThrow()).details().interrupted();
        BookingRules rules = context.rules(completed);
        return QuotaPeriod.ALL.stream().filter(kind -> kind.isLimitedBy(rules)).flatMap(kind -> {
            Seat seat = context.seatOf(completed);
            LocalDate firstDay = kind.daysContaining(
                            context.calendar(seat).day(completed.slot().start()), rules)
                    .first();
            if (cause == Cause.UNDONE) {
                return wasInterrupted
                        ? Stream.empty()
                        : usageCorrectionForUndo(context, completed, kind, firstDay).stream();
            }
            PeriodUsage.Amount amount = toAmount(completed.countedSlot());
            boolean isContinued =
                    cause == Cause.MOVED && isContinued(context, kind.reservationsRule(), completed, decision);
            PeriodUsage.Amount countedAmount =
                    isContinued || completed.details().interrupted() ? amount.minutesOnly() : amount;
            return Stream.of(
                    context.has(Behaviour.LIMITS_PER_PLACE)
                            ? PeriodUsage.inArea(Scope.of(seat), kind, firstDay, countedAmount)
                            : PeriodUsage.unattributed(firstDay, countedAmount));
        });
    }

    /**
     * Returns the correction to the user's totals when a check-out is undone. It subtracts one from the number of
     * reservations, because the stay was counted at the check-out and will be counted again when it ends. The minutes
     * already used still count.
     */
    private static Optional<PeriodUsage> usageCorrectionForUndo(
            RuleContext context, Reservation completed, QuotaPeriod kind, LocalDate firstDay) {
        Scope area = Scope.of(context.seatOf(completed));
        return context.state()
                .user(completed.user())
                .flatMap(user -> user.details().history().findUsage(kind, firstDay))
                .filter(periodUsage -> periodUsage
                                .areas()
                                .getOrDefault(area, PeriodUsage.Amount.NONE)
                                .reservations()
                        > 0)
                .map(any -> PeriodUsage.inArea(area, kind, firstDay, new PeriodUsage.Amount(0, -1)));
    }
}
