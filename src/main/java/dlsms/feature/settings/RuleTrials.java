package dlsms.feature.settings;

import dlsms.core.rules.RuleTrial;
import dlsms.core.rules.SeatRules;
import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Level;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Simulates what proposed booking rules would have changed in recent weeks. Thread-safe. */
public final class RuleTrials {

    /** The maximum number of past days that a trial covers. */
    public static final int DAYS_MAX = 100;

    /** The default number of past days that a trial covers. */
    private static final int DAYS_DEFAULT = 28;

    /** The maximum number of past reservations that a trial replays, newest first. */
    static final int TRIED_MAX = 100_000;

    private static final int PROPOSALS_MAX = 101;

    private final Gateway gateway;

    public RuleTrials(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The result of a trial. Cancelled reservations are not counted. A refusal counts only if the current rules
     * would have accepted the reservation.
     *
     * @param since the start of the trial's period
     * @param minutes the total minutes of all {@code reservations}
     * @param freed the total minutes of the reservations that would have been refused
     * @param reasons the number of refusals for each reason
     * @param untried the changed rules that the trial could not evaluate
     */
    public record Trial(
            Instant since,
            int reservations,
            long minutes,
            long freed,
            SortedMap<Refusal, Integer> reasons,
            List<BookingRule> untried) {

        public int refused() {
            return reasons.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /**
     * @param proposals the rules to try, all together
     * @param days the number of past days to cover; 0 for four weeks
     */
    public CompletableFuture<Result<Trial>> run(Call call, List<SeatCommand.SetBookingRules> proposals, int days) {
        return Result.each(proposals, BookingSettings::checked)
                .flatMap(checked ->
                        Inputs.check(tooMany(checked), outOfRange(days)).map(valid -> checked))
                .then(checked -> gateway.read(call, TrialInput::of)
                        .thenCompose(result ->
                                result.then(moment -> gateway.runAsync(() -> run(call, moment, checked, days)))));
    }

    private static Optional<Failure> tooMany(List<SeatCommand.SetBookingRules> proposals) {
        return proposals.size() <= PROPOSALS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "more_booking_rules",
                        "rules of at most " + PROPOSALS_MAX + " places can be tried together"));
    }

    private static Optional<Failure> outOfRange(int days) {
        return days >= 0 && days <= DAYS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE, "day_count", "day_count is 1 to " + DAYS_MAX + ", or 0 for 28"));
    }

    /**
     * The parts of the state that a trial needs.
     *
     * @param places the booking rules and opening hours of all places
     * @param last the newest reservation's number
     */
    private record TrialInput(List<User> users, Timetable seats, List<PlaceRecord> places, Level level, int last) {

        static TrialInput of(SeatState state) {
            return new TrialInput(
                    List.copyOf(state.users()),
                    state.timetable(),
                    Stream.<PlaceRecord>concat(state.rules().all().stream(), state.calendars().all().stream())
                            .toList(),
                    state.level(),
                    state.lastIds().reservation());
        }
    }

    private Result<Trial> run(Call call, TrialInput moment, List<SeatCommand.SetBookingRules> proposals, int days) {
        SeatState state = withoutReservations(moment);
        SeatState baseline = withoutReservations(moment);
        var rules = new SeatRules(gateway.machine().policy());
        Instant since = gateway.now().minus(Duration.ofDays(days == 0 ? DAYS_DEFAULT : days));
        List<BookingRules> tried = new ArrayList<>();
        var untried = new TreeSet<BookingRule>();
        for (SeatCommand.SetBookingRules proposal : proposals) {
            var decision =
                    rules.decide(state, Actor.SYSTEM, gateway.now(), forTrial(state, proposal, since, tried.size()));
            if (decision.outcome() instanceof Outcome.Rejected rejected) {
                return Result.failed(new Failure.Rejected(rejected));
            }
            decision.events().forEach(state::apply);
            var after = (BookingRules) ((Outcome.Changed) decision.outcome()).record();
            RuleTerms terms = proposal.terms();
            BookingRules before = baseline.rules().get(after.scope(), terms).orElse(BookingRules.NONE);
            // The saved rules of a future period must cover the same days as the proposal that replaces them.
            var unchanged = new SeatCommand.SetBookingRules(
                    proposal.scope(),
                    new TreeMap<>(before.values()),
                    new RuleTerms(before.terms().texts(), terms.days(), terms.weekdays(), ""));
            rules.decide(baseline, Actor.SYSTEM, gateway.now(), forTrial(baseline, unchanged, since, tried.size()))
                    .events()
                    .forEach(baseline::apply);
            changedRules(before, after)
                    .filter(rule -> !RuleTrial.evaluates(rule))
                    .forEach(untried::add);
            tried.add(after);
        }
        return Result.each(
                        tried,
                        each -> Inputs.check(Inputs.worksAt(call, each.scope().branch())))
                .map(allowed ->
                        replay(new Change(baseline, state, tried, List.copyOf(untried)), made(moment, since), since));
    }

    /** The states with the current and the proposed rules. */
    private record Change(SeatState before, SeatState after, List<BookingRules> tried, List<BookingRule> untried) {}

    private SeatState withoutReservations(TrialInput moment) {
        var state = new SeatState(gateway.machine().policy());
        state.restore(moment.level());
        moment.seats().seats().forEach(seat -> state.restore(seat.seat()));
        moment.places().forEach(state::restore);
        moment.users().forEach(user -> state.restore(fresh(user)));
        return state;
    }

    private static Stream<BookingRule> changedRules(BookingRules before, BookingRules after) {
        return Stream.of(BookingRule.values())
                .filter(rule -> !before.value(rule).equals(after.value(rule))
                        || !before.text(rule).equals(after.text(rule)));
    }

    /**
     * Applies rules for future days to all days of the trial, because those days have few reservations yet.
     *
     * @param position the number of earlier proposals, which keeps their periods distinct
     */
    private SeatCommand.SetBookingRules forTrial(
            SeatState state, SeatCommand.SetBookingRules proposal, Instant since, int position) {
        RuleTerms terms = proposal.terms();
        LocalDate today = state.rules().day(proposal.scope(), gateway.now());
        if (terms.days().filter(days -> days.first().isAfter(today)).isEmpty()) {
            return proposal;
        }
        var all = new RuleTerms.Days(
                state.rules().day(proposal.scope(), since).minusDays(PROPOSALS_MAX - position),
                today.plusYears(1).plusDays(1));
        return new SeatCommand.SetBookingRules(
                proposal.scope(),
                proposal.values(),
                new RuleTerms(terms.texts(), Optional.of(all), terms.weekdays(), terms.explanation()));
    }

    /** Returns a copy of the user without any reservation history. */
    private static User fresh(User user) {
        String group = user.standing().group();
        var standing = new AccountStanding(
                Profile.of(field -> field == ProfileField.GROUP ? group : ""),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(user.id(), user.studentId(), "", "", user.role(), user.created(), standing);
    }

    /** Returns the stays reserved since the given time, in order of creation. */
    private List<Reservation> made(TrialInput moment, Instant since) {
        var found = new TreeMap<Integer, Reservation>();
        moment.seats().seats().stream()
                .flatMap(seat -> seat.after(Instant.EPOCH, Integer.MAX_VALUE).stream())
                .filter(each -> !each.created().isBefore(since))
                .forEach(each -> found.put(each.number(), each));
        PastReservations.show(gateway.machine(), moment.last(), TRIED_MAX, piece -> {
            piece.stream()
                    .map(Reservation::asUsed)
                    .filter(RuleTrial::replays)
                    .filter(each -> !each.created().isBefore(since))
                    .forEach(each -> found.putIfAbsent(each.number(), each));
            return piece.stream().anyMatch(each -> each.endsSearchSince(since));
        });
        return found.values().stream()
                .filter(each -> !each.isContinued() && !each.isNameless())
                .map(RuleTrial::asWholeStay)
                .sorted(Comparator.comparing(Reservation::created))
                .toList();
    }

    private static Trial replay(Change change, List<Reservation> made, Instant since) {
        var baseline = new RuleTrial(change.before());
        var trial = new RuleTrial(change.after());
        var reasons = new TreeMap<Refusal, Integer>();
        int number = 0;
        long minutes = 0;
        long freed = 0;
        for (Reservation each : made) {
            Optional<Outcome.Rejected> refused = trial.refused(each);
            boolean isAllowedToday = baseline.refused(each).isEmpty();
            if (each.status() != Reservation.Status.CANCELLED
                    && change.tried().stream().anyMatch(rules -> isInScope(change.after(), rules, each))) {
                number += 1;
                minutes += each.slot().length().toMinutes();
                if (refused.isPresent() && isAllowedToday) {
                    freed += each.slot().length().toMinutes();
                    reasons.merge(refused.get().refusal(), 1, Integer::sum);
                }
            }
        }
        return new Trial(since, number, minutes, freed, reasons, change.untried());
    }

    /** Returns whether the proposed rules apply to the reservation. */
    private static boolean isInScope(SeatState state, BookingRules rules, Reservation reservation) {
        Scope scope = rules.scope();
        Optional<Seat> seat = state.seat(reservation.seat());
        String group = User.groupOf(state.user(reservation.user()));
        return seat.filter(scope::has).isPresent()
                && rules.terms()
                        .applyOn(state.rules()
                                .day(Scope.of(seat.get()), reservation.slot().start()))
                && (scope.group().isEmpty() || scope.group().equals(group));
    }
}
