package dlsms.feature.settings;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Groups;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Profile;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.administration.RuleConflicts;
import dlsms.core.rules.administration.RuleTrial;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.FirstItems;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.ReservationSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Simulates what proposed booking rules would have changed in recent weeks. Thread-safe. */
public final class RuleTrials {

    /** The maximum number of past days that a trial covers. */
    public static final int DAYS_MAX = 100;

    /** The default number of past days that a trial covers. */
    private static final int DAYS_DEFAULT = 28;

    /** The maximum number of open reservations, and of others, that a trial replays, newest first. */
    static final int REPLAYED_RESERVATIONS_MAX = 100_000;

    private static final int PROPOSALS_MAX = 101;

    /** The rules that are meant for rooms, but also apply to the desks of their place. */
    private static final List<BookingRule> ROOM_RULES_FOR_DESKS =
            List.of(BookingRule.APPROVAL_HOURS, BookingRule.TURNOVER_MINUTES);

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
     * @param freedMinutes the total minutes of the reservations that would have been refused
     * @param reasons the number of refusals for each reason
     * @param unevaluatedRules the changed rules that the trial could not evaluate
     * @param conflicts the rules that would allow no reservation
     * @param desksReached for each proposed rule for rooms, the number of desks to which it would apply
     * @param emptyGroups the groups that the proposed rules name but nobody is in
     */
    public record Trial(
            Instant since,
            int reservations,
            long minutes,
            long freedMinutes,
            SortedMap<Refusal, Integer> reasons,
            List<BookingRule> unevaluatedRules,
            List<RuleConflicts.Conflict> conflicts,
            SortedMap<BookingRule, Integer> desksReached,
            List<String> emptyGroups) {

        public int refusedCount() {
            return reasons.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /**
     * @param proposals the rules to try, all together
     * @param days the number of past days to cover; 0 for four weeks
     */
    public Trial run(Call call, List<LibraryCommand.SetBookingRules> proposals, int days) {
        List<LibraryCommand.SetBookingRules> validProposals =
                proposals.stream().map(BookingSettings::validate).toList();
        Inputs.check(validateProposalCount(validProposals), validateDays(days));
        TrialInput input = gateway.read(call, state -> TrialInput.of(gateway.machine(), state));
        return Blocking.compute(() -> run(call, input, validProposals, days));
    }

    private static Optional<Failure> validateProposalCount(List<LibraryCommand.SetBookingRules> proposals) {
        return proposals.size() <= PROPOSALS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "more_booking_rules",
                        "rules of at most " + PROPOSALS_MAX + " places can be tried together"));
    }

    private static Optional<Failure> validateDays(int days) {
        return days >= 0 && days <= DAYS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "day_count",
                        "day_count is 1 to " + DAYS_MAX + ", or 0 for 28"));
    }

    /**
     * The parts of the state that a trial needs.
     *
     * @param places the booking rules and opening hours of all places
     */
    private record TrialInput(
            IdTable<User> users, ReservationSnapshot reservations, List<PlaceRecord> places, Level level) {

        static TrialInput of(LibraryMachine machine, LibraryState state) {
            return new TrialInput(
                    state.users(),
                    ReservationSnapshot.of(machine, state),
                    Stream.<PlaceRecord>concat(state.rules().all().stream(), state.calendars().all().stream())
                            .toList(),
                    state.level());
        }
    }

    private Trial run(Call call, TrialInput input, List<LibraryCommand.SetBookingRules> proposals, int days) {
        LibraryState state = buildStateWithoutUsers(input);
        LibraryState baseline = buildStateWithoutUsers(input);
        var rules = new LibraryRules(gateway.machine().policy());
        Instant since = gateway.now().minus(Duration.ofDays(days == 0 ? DAYS_DEFAULT : days));
        List<BookingRules> tried = new ArrayList<>();
        var untried = new TreeSet<BookingRule>();
        for (LibraryCommand.SetBookingRules proposal : proposals) {
            var decision = rules.decide(
                    state, Actor.SYSTEM, gateway.now(), extendToTrialPeriod(state, proposal, since, tried.size()));
            if (decision.outcome() instanceof Outcome.Rejected rejected) {
                throw new FailureException(rejected);
            }
            decision.events().forEach(state::apply);
            var after = (BookingRules) ((Outcome.Changed) decision.outcome()).record();
            RuleTerms terms = proposal.terms();
            BookingRules before = baseline.rules().get(after.scope(), terms).orElse(BookingRules.NONE);
            // A proposal for a future period is tested as if it applied on the trial's days (see extendToTrialPeriod).
            // For a fair comparison, the rules that are currently saved for that period must apply on the trial's days
            // too.
            var baselineCommand = new LibraryCommand.SetBookingRules(
                    proposal.scope(),
                    new TreeMap<>(before.values()),
                    new RuleTerms(before.terms().texts(), terms.days(), terms.weekdays(), ""));
            rules.decide(
                            baseline,
                            Actor.SYSTEM,
                            gateway.now(),
                            extendToTrialPeriod(baseline, baselineCommand, since, tried.size()))
                    .events()
                    .forEach(baseline::apply);
            changedRules(before, after)
                    .filter(rule -> !RuleTrial.evaluates(rule))
                    .forEach(untried::add);
            tried.add(after);
        }
        SortedMap<BookingRule, Integer> desksReached = countDesksReached(state, tried);
        for (BookingRules each : tried) {
            Inputs.check(Inputs.checkBranchAccess(call, each.scope().branch()));
        }
        var comparison = new RuleComparison(
                baseline,
                state,
                tried,
                List.copyOf(untried),
                findConflicts(input, proposals),
                desksReached,
                gateway.read(call.withLocalRead(), current -> current.accounts().groupsWithoutMembers(tried)));
        boolean linksPeople =
                Stream.of(state, baseline).anyMatch(each -> each.rules().isSet(BookingRule.LIMITS_FOR_GUESTS));
        List<Reservation> replayed = reservationsSince(
                input.reservations(),
                seat -> tried.stream().anyMatch(each -> each.scope().contains(seat)),
                linksPeople,
                since);
        replayed.stream()
                .flatMap(each -> Stream.concat(Stream.of(each.user()), each.party().confirmedGuests().stream()))
                .distinct()
                .flatMap(id -> input.users().get(id.value()).stream())
                .map(RuleTrials::withoutHistory)
                .forEach(user -> List.of(state, baseline).forEach(each -> each.restore(user)));
        return replay(comparison, replayed, since);
    }

    private SortedMap<BookingRule, Integer> countDesksReached(LibraryState state, List<BookingRules> tried) {
        var counts = new TreeMap<BookingRule, Integer>();
        for (BookingRule rule : ROOM_RULES_FOR_DESKS) {
            List<BookingRules> sources =
                    tried.stream().filter(each -> each.isEnabled(rule)).toList();
            state.seats().stream()
                    .filter(seat -> !seat.isShared() && !seat.details().retired())
                    .filter(desk -> sources.stream().anyMatch(source -> reaches(state, source, rule, desk)))
                    .forEach(_ -> counts.merge(rule, 1, Integer::sum));
        }
        return counts;
    }

    /** Returns whether the seat gets the rule's value from {@code source} on any day of the coming week. */
    private boolean reaches(LibraryState state, BookingRules source, BookingRule rule, Seat seat) {
        if (!source.scope().contains(seat)) {
            return false;
        }
        Scope scope = Scope.of(seat).of(source.scope().group());
        LocalDate today = state.rules().effectiveDay(scope, gateway.now());
        return today.datesUntil(today.plusWeeks(1))
                .filter(source.terms()::appliesOn)
                .anyMatch(day -> state.rules().at(scope, day).isEnabled(rule)
                        && state.rules()
                                .source(rule, scope, day, day.getDayOfWeek())
                                .equals(Optional.of(source)));
    }

    /** Unlike the replay, this applies each proposal on its own dates. */
    private List<RuleConflicts.Conflict> findConflicts(
            TrialInput input, List<LibraryCommand.SetBookingRules> proposals) {
        LibraryState state = buildStateWithoutUsers(input);
        var rules = new LibraryRules(gateway.machine().policy());
        List<BookingRules> changes = new ArrayList<>();
        for (LibraryCommand.SetBookingRules proposal : proposals) {
            var decision = rules.decide(state, Actor.SYSTEM, gateway.now(), proposal);
            decision.events().forEach(state::apply);
            if (decision.outcome() instanceof Outcome.Changed(BookingRules changed)) {
                changes.add(changed);
            }
        }
        return RuleConflicts.find(state, changes, gateway.now());
    }

    /** The states with the current and the proposed rules. */
    private record RuleComparison(
            LibraryState before,
            LibraryState after,
            List<BookingRules> tried,
            List<BookingRule> untried,
            List<RuleConflicts.Conflict> conflicts,
            SortedMap<BookingRule, Integer> desksReached,
            List<String> emptyGroups) {}

    private LibraryState buildStateWithoutUsers(TrialInput input) {
        var state = new LibraryState(gateway.machine().policy());
        state.restore(input.level());
        input.reservations().timetable().seats().forEach(seat -> state.restore(seat.seat()));
        input.places().forEach(state::restore);
        return state;
    }

    private static Stream<BookingRule> changedRules(BookingRules before, BookingRules after) {
        return Stream.of(BookingRule.values())
                .filter(rule -> !before.value(rule).equals(after.value(rule))
                        || !before.textValue(rule).equals(after.textValue(rule)));
    }

    /**
     * Changes the dates of a proposal for a future period so that it applies on all days of the trial. The future
     * period itself has too few reservations to replay. Other proposals are returned unchanged.
     *
     * @param position the proposal's index in the list. The first day is shifted by this many days, so that no two
     *     proposals get the same period
     */
    private LibraryCommand.SetBookingRules extendToTrialPeriod(
            LibraryState state, LibraryCommand.SetBookingRules proposal, Instant since, int position) {
        RuleTerms terms = proposal.terms();
        LocalDate today = state.rules().effectiveDay(proposal.scope(), gateway.now());
        if (terms.days().filter(days -> days.first().isAfter(today)).isEmpty()) {
            return proposal;
        }
        var all = new RuleTerms.Days(
                state.rules().effectiveDay(proposal.scope(), since).minusDays(PROPOSALS_MAX - position),
                today.plusYears(1).plusDays(1));
        return new LibraryCommand.SetBookingRules(
                proposal.scope(),
                proposal.values(),
                new RuleTerms(terms.texts(), Optional.of(all), terms.weekdays(), terms.explanation()));
    }

    /** Returns a copy of the user without any reservation history. */
    private static User withoutHistory(User user) {
        var details = new AccountDetails(
                Profile.of(field ->
                        field == ProfileField.GROUP ? user.details().groups().text() : ""),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(user.id(), user.studentId(), "", "", user.role(), user.created(), details);
    }

    /**
     * Returns the stays reserved since the given time, in order of creation. It takes only the people who have used an
     * affected seat, but also their stays elsewhere, which count towards their limits.
     *
     * @param linksPeople whether meetings count towards their guests' limits. Then the members of any meeting can make
     *     a difference
     */
    private static List<Reservation> reservationsSince(
            ReservationSnapshot snapshot, Predicate<Seat> isAffected, boolean linksPeople, Instant since) {
        var period = new Slot(since.minus(Duration.ofDays(1)), Instant.MAX);
        IntPredicate isReplayed =
                snapshot.timetable().seats().stream().map(SeatSchedule::seat).allMatch(isAffected)
                        ? _ -> true
                        : findPeople(snapshot, isAffected, linksPeople, period)::get;
        var open = new FirstItems<>(ReservationSummary.NEWEST_FIRST, REPLAYED_RESERVATIONS_MAX);
        var finished = new FirstItems<>(ReservationSummary.NEWEST_FIRST, REPLAYED_RESERVATIONS_MAX);
        snapshot.search(_ -> true, period, found -> {
            if (isReplayed.test(found.user())) {
                (found.status().isOpen() ? open : finished).add(found);
            }
        });
        return Stream.of(open, finished)
                .flatMap(newest -> newest.toList().stream())
                .flatMap(found -> snapshot.read(found).stream())
                .map(Reservation::asCountedInReports)
                .filter(each -> RuleTrial.isReplayable(each) && !each.created().isBefore(since))
                .filter(each -> !each.isContinued() && !each.isAnonymous())
                .map(RuleTrial::asWholeStay)
                .sorted(Comparator.comparing(Reservation::created).thenComparing(Reservation::id))
                .toList();
    }

    private static BitSet findPeople(
            ReservationSnapshot snapshot, Predicate<Seat> isAffected, boolean linksPeople, Slot period) {
        var people = new BitSet();
        snapshot.search(isAffected, period, found -> people.set(found.user()));
        if (linksPeople) {
            snapshot.search(_ -> true, period, found -> {
                if (found.hasGuests()) {
                    people.set(found.user());
                    snapshot.read(found)
                            .ifPresent(meeting ->
                                    meeting.party().confirmedGuests().forEach(guest -> people.set(guest.value())));
                }
            });
        }
        return people;
    }

    private static Trial replay(RuleComparison comparison, List<Reservation> replayed, Instant since) {
        var baseline = new RuleTrial(comparison.before());
        var trial = new RuleTrial(comparison.after());
        var reasons = new TreeMap<Refusal, Integer>();
        int count = 0;
        long minutes = 0;
        long freed = 0;
        for (Reservation each : replayed) {
            Optional<Outcome.Rejected> refusal = trial.replay(each);
            boolean isCurrentlyAllowed = baseline.replay(each).isEmpty();
            if (each.status() != Reservation.Status.CANCELLED
                    && comparison.tried().stream().anyMatch(rules -> isInScope(comparison.after(), rules, each))) {
                count += 1;
                minutes += each.slot().length().toMinutes();
                if (refusal.isPresent() && isCurrentlyAllowed) {
                    freed += each.slot().length().toMinutes();
                    reasons.merge(refusal.get().refusal(), 1, Integer::sum);
                }
            }
        }
        return new Trial(
                since,
                count,
                minutes,
                freed,
                reasons,
                comparison.untried(),
                comparison.conflicts(),
                comparison.desksReached(),
                comparison.emptyGroups());
    }

    /** Returns whether the proposed rules apply to the reservation. */
    private static boolean isInScope(LibraryState state, BookingRules rules, Reservation reservation) {
        Scope scope = rules.scope();
        Optional<Seat> seat = state.seat(reservation.seat());
        Groups groups = User.groupsOf(state.user(reservation.user()));
        return seat.filter(scope::contains).isPresent()
                && rules.terms()
                        .appliesOn(state.rules()
                                .effectiveDay(
                                        Scope.of(seat.get()), reservation.slot().start()))
                && (scope.group().isEmpty() || groups.contains(scope.group()));
    }
}
