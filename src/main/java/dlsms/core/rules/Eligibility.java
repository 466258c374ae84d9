package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.UserId;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a user may occupy a seat in a period. Every {@link BookingPath} uses this one check. */
final class Eligibility {

    /** The requirements of each path, in the order in which they are checked. */
    private static final Map<BookingPath, Requirement[]> ORDER = new EnumMap<>(BookingPath.class);

    static {
        for (BookingPath path : BookingPath.values()) {
            ORDER.put(
                    path,
                    Stream.of(Requirement.values())
                            .filter(each -> each.on(path) != Requirement.Cell.N)
                            .sorted(Comparator.comparing(each -> each.on(path)))
                            .toArray(Requirement[]::new));
        }
    }

    private Eligibility() {}

    /**
     * Refuses a command for which the user must first accept the terms of use. This is not a {@link Requirement},
     * because those are checked again for offers, draws and guests, when the user can't be asked.
     */
    static Optional<Outcome.Rejected> refusedByTerms(RuleContext context, SeatCommand command) {
        UserId actor = context.actor().user();
        if (context.actor().staff() || !TermsRules.areNeededFor(command, actor)) {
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
    static Optional<Outcome.Rejected> refused(RuleContext context, Seat seat, SeatRequest request) {
        boolean isStaff = context.actor().staff();
        return first(RuledRequest.of(context, seat, request), each -> !isStaff || !each.isRuleForUsers());
    }

    /** Like {@link #refused}, but assumes that the seat is free. */
    static Optional<Outcome.Rejected> refusedIfFree(RuleContext context, Seat seat, SeatRequest request) {
        boolean isStaff = context.actor().staff();
        return first(
                RuledRequest.of(context, seat, request),
                each -> each != Requirement.FREE_SEAT && (!isStaff || !each.isRuleForUsers()));
    }

    /** Like {@link #refused}, but checks only the rules that bind users, and not whether the seat is available. */
    static Optional<Outcome.Rejected> refusedByRules(RuleContext context, Seat seat, SeatRequest request) {
        return refusedByRules(RuledRequest.of(context, seat, request));
    }

    static Optional<Outcome.Rejected> refusedByRules(RuledRequest asked) {
        return asked.context().actor().staff()
                ? Optional.empty()
                : first(asked, each -> each.isRuleForUsers() && each != Requirement.DRAW_OVER);
    }

    private static Optional<Outcome.Rejected> first(RuledRequest asked, Predicate<Requirement> applies) {
        for (Requirement requirement : ORDER.get(asked.path())) {
            Optional<Outcome.Rejected> refused = applies.test(requirement) && requirement.appliesTo(asked)
                    ? check(requirement, asked)
                    : Optional.empty();
            if (refused.isPresent()) {
                return refused;
            }
        }
        return Optional.empty();
    }

    private static Optional<Outcome.Rejected> check(Requirement requirement, RuledRequest asked) {
        boolean isExtension = asked.path() == BookingPath.EXTEND;
        return switch (requirement) {
            case VALID_TIME -> Availability.invalidTime(asked);
            case APPROVAL -> PartyRules.extensionRefused(asked);
            case DRAW_OVER -> DailyDraw.underWay(asked);
            case FREE_SEAT -> Availability.seatRefused(asked);
            case STANDING -> UserRules.refused(asked.context(), asked.user(), asked.seat());
            case GROUP -> asked.onEachDay(day -> BookingRuleChecks.wrongGroup(day.rules()));
            case NOTICE -> DeadlineRules.wrongNotice(asked);
            case SLOTS -> SlotRules.refused(asked.asRequested());
            case LENGTH ->
                isExtension
                        ? ExtensionRules.tooLong(asked.asRequested())
                        : BookingRuleChecks.wrongTime(asked.asRequested());
            case HOURS_AHEAD ->
                asked.onEachDay(day ->
                        DeadlineRules.tooEarlyToAsk(day.rules(), asked.slot().start(), asked.now()));
            case FREE_GUESTS -> GuestChecks.busyGuest(asked);
            case ONE_ROOM -> GuestChecks.inAnotherRoom(asked);
            case SEATS_AT_A_TIME -> BookingRuleChecks.hasSeatThen(asked, asked.added());
            case OPEN_RESERVATIONS -> BookingRuleChecks.tooMany(asked);
            case GAP -> BookingRuleChecks.tooClose(asked);
            case OPENING_HOURS -> LocalDayRules.closed(asked);
            case DAYS_AHEAD -> asked.onEachDay(LocalDayRules::tooEarlyToAsk);
            case DAILY_QUOTA -> Exemptions.checkQuota(asked, Eligibility::tooMuchOfAnyDay);
            case PERIOD_QUOTA -> Exemptions.checkQuota(asked, PeriodRules::refused);
            case PEOPLE ->
                asked.onEachDay(day -> PartyRules.refused(
                        day.context(),
                        day.seat(),
                        day.request(),
                        asked.request().party()));
            case CAPACITY -> Availability.full(asked);
        };
    }

    private static Optional<Outcome.Rejected> tooMuchOfAnyDay(RuledRequest asked) {
        return LocalDayRules.tooMuchOfADay(asked)
                .or(() -> asked.onEachDay(day -> day == asked ? Optional.empty() : LocalDayRules.tooMuchOfADay(day)));
    }
}
