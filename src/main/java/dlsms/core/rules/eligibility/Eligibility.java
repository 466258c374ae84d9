package dlsms.core.rules.eligibility;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.accounts.ImportedBlocks;
import dlsms.core.rules.accounts.TermsRules;
import dlsms.core.rules.accounts.UserRules;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a user may occupy a seat in a period. Every {@link BookingPath} uses this one check.
 *
 * <p>A request follows the rules of the day on which it starts. If it lasts into another day, that day's rules for
 * groups, rooms, {@code reservation_needed}, days in advance and daily quotas apply too. Lengths and slots remain those
 * of the first day.
 */
public final class Eligibility {

    /** The requirements of each path, in the order in which they are checked. */
    private static final Map<BookingPath, Requirement[]> REQUIREMENTS_BY_PATH = new EnumMap<>(BookingPath.class);

    static {
        for (BookingPath path : BookingPath.values()) {
            REQUIREMENTS_BY_PATH.put(
                    path,
                    Stream.of(Requirement.values())
                            .filter(each -> each.cellFor(path) != Requirement.Cell.N)
                            .sorted(Comparator.comparing(each -> each.cellFor(path)))
                            .toArray(Requirement[]::new));
        }
    }

    private Eligibility() {}

    /**
     * Refuses a command for which the user must first accept the terms of use. This is not a {@link Requirement},
     * because requirements are also checked for offers, draws and guests, when the user can't be prompted.
     */
    public static Optional<Outcome.Rejected> checkTermsAccepted(RuleContext context, LibraryCommand command) {
        UserId actor = context.actor().user();
        if (context.actor().isStaff() || !TermsRules.requiresAcceptance(command, actor)) {
            return Optional.empty();
        }
        TermsOfUse terms = context.state().terms();
        if (!terms.isRequired()) {
            return Optional.empty();
        }
        return context.state()
                .user(actor)
                .filter(user -> !terms.isAcceptedBy(user))
                .map(user -> Refusal.TERMS_NOT_ACCEPTED.rejected());
    }

    /** Returns the refusal for the first requirement that the request doesn't meet. */
    public static Optional<Outcome.Rejected> checkAll(RuleContext context, Seat seat, SeatRequest request) {
        boolean isStaff = context.actor().isStaff();
        return findFirstRefusal(BookingAttempt.of(context, seat, request), each -> !isStaff || !each.exemptsStaff());
    }

    /** Like {@link #checkAll}, but assumes that the seat is free. */
    public static Optional<Outcome.Rejected> checkAssumingFree(RuleContext context, Seat seat, SeatRequest request) {
        boolean isStaff = context.actor().isStaff();
        return findFirstRefusal(
                BookingAttempt.of(context, seat, request),
                each -> each != Requirement.FREE_SEAT && (!isStaff || !each.exemptsStaff()));
    }

    /** Like {@link #checkAll}, but checks only the rules that restrict users, and not whether the seat is available. */
    public static Optional<Outcome.Rejected> checkRules(RuleContext context, Seat seat, SeatRequest request) {
        return checkRules(BookingAttempt.of(context, seat, request));
    }

    public static Optional<Outcome.Rejected> checkRules(BookingAttempt attempt) {
        return attempt.context().actor().isStaff()
                ? Optional.empty()
                : findFirstRefusal(attempt, each -> each.exemptsStaff() && each != Requirement.DRAW_OVER);
    }

    /** Returns a refusal for each requirement that the request doesn't meet. */
    public static List<Outcome.Rejected> listRefusals(RuleContext context, Seat seat, SeatRequest request) {
        BookingAttempt attempt = BookingAttempt.of(context, seat, request);
        return Stream.of(REQUIREMENTS_BY_PATH.get(attempt.path()))
                .filter(each -> each.appliesTo(attempt))
                .flatMap(each -> check(each, attempt).stream())
                .toList();
    }

    private static Optional<Outcome.Rejected> findFirstRefusal(BookingAttempt attempt, Predicate<Requirement> filter) {
        for (Requirement requirement : REQUIREMENTS_BY_PATH.get(attempt.path())) {
            Optional<Outcome.Rejected> refusal = filter.test(requirement) && requirement.appliesTo(attempt)
                    ? check(requirement, attempt)
                    : Optional.empty();
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    private static Optional<Outcome.Rejected> check(Requirement requirement, BookingAttempt attempt) {
        boolean isExtension = attempt.path() == BookingPath.EXTEND;
        return switch (requirement) {
            case VALID_TIME -> AvailabilityChecks.checkTime(attempt);
            case APPROVAL -> PartyChecks.checkExtension(attempt);
            case DRAW_OVER -> DrawChecks.checkNotInProgress(attempt);
            case FREE_SEAT -> AvailabilityChecks.checkSeat(attempt);
            case STANDING -> UserRules.checkMayReserve(attempt.context(), attempt.user(), attempt.seat());
            case VALID_ACCOUNT ->
                ImportedBlocks.checkValidAt(
                        attempt.context(), attempt.user(), attempt.slot().start());
            case GROUP -> attempt.checkEachDay(day -> BookingRuleChecks.checkGroup(day.rules()));
            case NOTICE -> DeadlineRules.checkLeadTime(attempt);
            case SLOTS -> attempt.checkAsRequested(SlotRules::check);
            case LENGTH ->
                attempt.checkAsRequested(
                        isExtension ? ExtensionRules::checkMaxLength : BookingRuleChecks::checkLengthAndStart);
            case HOURS_AHEAD -> attempt.checkUndelayed(Eligibility::checkHoursAhead);
            case FREE_GUESTS -> GuestChecks.checkGuestsAvailable(attempt);
            case ONE_ROOM -> GuestChecks.checkNoOtherMeeting(attempt);
            case SEATS_AT_A_TIME -> SimultaneousSeatLimit.check(attempt);
            case OPEN_RESERVATIONS -> BookingRuleChecks.checkOpenReservations(attempt);
            case OPEN_TIME -> QuotaExemptions.checkQuota(attempt, OpenTimeLimit::check);
            case MINIMUM_GAP -> BookingRuleChecks.checkGap(attempt);
            case OPENING_HOURS -> LocalDayRules.checkOpeningHours(attempt);
            case DAYS_AHEAD -> attempt.checkEachDay(LocalDayRules::checkDaysAhead);
            case DAILY_QUOTA -> QuotaExemptions.checkQuota(attempt, PeriodQuotaRules::checkDays);
            case PERIOD_QUOTA -> QuotaExemptions.checkQuota(attempt, PeriodQuotaRules::check);
            case PEOPLE ->
                attempt.checkEachDay(day -> PartyChecks.check(
                        day.context(),
                        day.seat(),
                        day.request(),
                        attempt.request().party()));
            case DATA_LIMITS -> AvailabilityChecks.checkDataLimits(attempt);
        };
    }

    private static Optional<Outcome.Rejected> checkHoursAhead(BookingAttempt attempt) {
        Instant start = attempt.slot().start();
        return attempt.checkEachDay(day -> DeadlineRules.checkHoursAhead(day.rules(), start, attempt.now()));
    }
}
