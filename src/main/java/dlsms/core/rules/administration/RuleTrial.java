package dlsms.core.rules.administration;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Party;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.ChangedUsers;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.context.Stays;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.core.rules.eligibility.DeadlineRules;
import dlsms.core.rules.eligibility.Eligibility;
import dlsms.core.rules.eligibility.QuotaChargeRules;
import dlsms.core.rules.eligibility.SlotRules;
import dlsms.core.rules.eligibility.TurnoverChecks;
import dlsms.core.rules.penalties.NoShowRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replays past reservations under other booking rules, including the penalties for no-shows and late cancellations.
 * Not thread-safe.
 */
public final class RuleTrial {

    /** The longest time for which a daily or weekly quota counts a reservation after its end. */
    private static final Duration QUOTA_RETENTION = Duration.ofDays(8);

    /** The refusals of the limits that don't apply to guests. */
    private static final List<Refusal> HOST_ONLY_REFUSALS =
            List.of(Refusal.TOO_MANY_OPEN, Refusal.OPEN_TOO_LONG, Refusal.GAP_TOO_SHORT);

    private final LibraryState state;
    private final boolean hasMonthOrTermQuota;
    private final SortedMap<UserId, List<Reservation>> acceptedByUser = new TreeMap<>();

    private final SortedMap<SeatId, List<Reservation>> acceptedBySeat = new TreeMap<>(); // only if turnovers are set
    private final PriorityQueue<Release> pendingReleases = new PriorityQueue<>(Comparator.comparing(Release::time));

    /** The scheduled release of an accepted reservation that is cancelled or missed. */
    private record Release(Reservation open, Instant time, Cause cause) {}

    /**
     * Creates a trial.
     *
     * @param state a state with the rules to try and no reservations
     */
    public RuleTrial(LibraryState state) {
        this.state = state;
        this.hasMonthOrTermQuota = state.rules().all().stream()
                .anyMatch(rules -> QuotaPeriod.MONTH.isLimitedBy(rules) || QuotaPeriod.TERM.isLimitedBy(rules));
    }

    /**
     * Returns whether a trial evaluates the rule. Some rules are skipped because they need data that past reservations
     * don't record.
     */
    public static boolean evaluates(BookingRule rule) {
        return switch (rule) {
            case MINUTES_MIN, MINUTES_MAX, EXTRA_MINUTES, EXTENSIONS_MAX, START_STEP_MINUTES, LENGTH_STEP_MINUTES ->
                true;
            case AHEAD_HOURS_MAX, AHEAD_DAYS_MAX, AHEAD_FROM, ONLY_FOR_NOW, RESERVATION_NEEDED, SLOTS -> true;
            case RESERVE_BEFORE_MINUTES, RESERVE_BEFORE_DAYS, GAP_MINUTES, GROUPS_ONLY, GROUPS_EXCLUDED -> true;
            case OPEN_RESERVATIONS_MAX, SEATS_AT_A_TIME_MAX, DAY_MINUTES_MAX, DAY_RESERVATIONS_MAX -> true;
            case WEEK_MINUTES_MAX, WEEK_RESERVATIONS_MAX, WEEK_START, MONTH_MINUTES_MAX, MONTH_RESERVATIONS_MAX -> true;
            case TERM_MINUTES_MAX, TERM_RESERVATIONS_MAX, TERM_STARTS, SITTING_DOWN_IS_FREE -> true;
            case CHECK_IN_LATE_MINUTES, NO_CHECK_IN, NO_SHOWS_MAX, NO_SHOW_DAYS, NO_SHOWS_USE_QUOTA -> true;
            case PAUSE_DAYS, FURTHER_PAUSE_DAYS, PAUSE_ONLY_HERE, PEOPLE_MIN, CONFIRMATIONS_MIN -> true;
            case CANCEL_BEFORE_MINUTES, LATE_CANCEL_COUNTS, LIMITS_FOR_GUESTS -> true;
            case OPEN_MINUTES_MAX, TURNOVER_MINUTES -> true;
            case EXTEND_WITHIN_MINUTES, CHECK_IN_EARLY_MINUTES -> false;
            case AWAY_MINUTES, MEAL_AWAY_MINUTES, MEAL_FROM, MEAL_UNTIL, MEALTIMES -> false;
            case LATE_RETURN_COUNTS, LEAVING_COUNTS, PRESENCE, NETWORKS, PRESENCE_ON_RETURN -> false;
            case OFFER_MINUTES, HOLD_MINUTES, CONFIRM_MINUTES, APPROVAL_HOURS, DAILY_DRAW, ROOM_QUESTION -> false;
            case LIMITS_FOR_DESK_STAFF -> false;
        };
    }

    /**
     * Returns whether a trial replays the reservation. A cancelled reservation is replayed only if its own user
     * cancelled it and the cancellation time is known.
     */
    public static boolean isReplayable(Reservation reservation) {
        return reservation.status() != Reservation.Status.CANCELLED
                || reservation.details().stay().resumableUntil().isPresent();
    }

    /**
     * Returns a copy of a stay's last reservation that covers the whole stay, as if the user had made a single
     * reservation.
     */
    public static Reservation asWholeStay(Reservation lastPart) {
        if (lastPart.details().stay().start().isEmpty()) {
            return lastPart;
        }
        Instant created = ReservationDetails.Origin.of(lastPart).created();
        Slot stay = lastPart.staySlot();
        return new Reservation(
                lastPart.id(),
                lastPart.user(),
                lastPart.seat(),
                stay,
                lastPart.status(),
                created,
                lastPart.checkedIn().map(any -> stay.start()),
                Optional.empty(),
                lastPart.details());
    }

    /**
     * Returns why the trial's rules would have denied the user the seat. Call it for each reservation in the order of
     * creation.
     */
    public Optional<Outcome.Rejected> replay(Reservation reservation) {
        releaseUntil(reservation.created());
        List<Reservation> earlierReservations =
                acceptedByUser.computeIfAbsent(reservation.user(), user -> new ArrayList<>());
        if (!hasMonthOrTermQuota) {
            earlierReservations.removeIf(
                    each -> each.slot().end().plus(QUOTA_RETENTION).isBefore(reservation.created()));
        }
        List<Reservation> neighbours = acceptedBySeat.computeIfAbsent(reservation.seat(), seat -> new ArrayList<>());
        neighbours.removeIf(each -> each.slot().end().plus(Duration.ofDays(1)).isBefore(reservation.created()));
        RuleContext context =
                contextFor(reservation.user(), reservation.created()).forSlot(reservation.slot());
        BookingRules rules = context.rules(reservation);
        boolean isWalkIn = reservation.checkedIn().equals(Optional.of(reservation.created()))
                && !reservation.details().noCheckIn();
        var request = new SeatRequest(
                        isWalkIn ? BookingPath.SIT_DOWN : BookingPath.RESERVE,
                        reservation.user(),
                        withoutExtraTime(reservation, rules))
                .withUncommitted(earlierReservations);
        Optional<Outcome.Rejected> refusal = state.seat(reservation.seat())
                .flatMap(seat -> Eligibility.checkRules(context, seat, request)
                        .or(() -> TurnoverChecks.checkAgainst(
                                context, reservation.user(), seat, reservation.slot(), neighbours))
                        .or(() -> checkPartySize(reservation.party(), rules))
                        .or(() -> checkGuestLimits(reservation, rules)))
                .or(() -> rules.value(BookingRule.EXTENSIONS_MAX)
                        .filter(max -> reservation.details().extensions() > max)
                        .map(Refusal.EXTENDED_ENOUGH::rejected));
        if (refusal.isPresent()) {
            return refusal;
        }
        Reservation open = reservation
                .asConfirmed()
                .with(ReservationDetails.DEFAULT.withUncounted(
                        isWalkIn && rules.isEnabled(BookingRule.SITTING_DOWN_IS_FREE)))
                .withCheckInDeadline(state.seat(reservation.seat())
                        .flatMap(seat -> BookingRuleChecks.checkInDeadline(
                                context, seat, reservation.user(), reservation.slot())));
        earlierReservations.add(open);
        if (state.rules().isSet(BookingRule.TURNOVER_MINUTES)) {
            neighbours.add(open);
        }
        if (reservation.status() == Reservation.Status.CANCELLED) {
            scheduleCancellation(
                    open, reservation.details().stay().relinquishedAt().orElseThrow());
            return Optional.empty();
        }
        boolean isLate = !isWalkIn
                && rules.has(BookingRule.CHECK_IN_LATE_MINUTES)
                && reservation
                        .checkedIn()
                        .filter(checkInDeadline(open)::isBefore)
                        .isPresent();
        if (rules.isEnabled(BookingRule.NO_CHECK_IN) || !isLate && reservation.status() != Reservation.Status.NO_SHOW) {
            applyCharges(
                    context,
                    LibraryEvent.Changed.updated(Cause.COMPLETED, open, reservation.with(Reservation.Status.COMPLETED)),
                    Optional.empty());
            return Optional.empty();
        }
        pendingReleases.add(new Release(open, checkInDeadline(open), Cause.NO_SHOW));
        return isLate ? Optional.of(Refusal.TOO_LATE_TO_CHECK_IN.rejected()) : Optional.empty();
    }

    /**
     * Returns the slot that the user would have had to reserve initially. If an extended reservation exceeds the
     * maximum length by no more than {@code EXTRA_MINUTES}, the excess is cut off, because the user could have gained
     * it by extending.
     */
    private Slot withoutExtraTime(Reservation reservation, BookingRules rules) {
        Slot slot = reservation.slot();
        int extraMinutes = reservation.details().extensions() > 0
                ? rules.value(BookingRule.EXTRA_MINUTES).orElse(0)
                : 0;
        return rules.value(BookingRule.MINUTES_MAX)
                .filter(max -> extraMinutes > 0 && isLongerThan(reservation, rules, max))
                .map(max -> slot.start().plus(Duration.ofMinutes(max)))
                .filter(end -> !end.plus(Duration.ofMinutes(extraMinutes)).isBefore(slot.end()))
                .map(end -> new Slot(slot.start(), end))
                .orElse(slot);
    }

    private boolean isLongerThan(Reservation reservation, BookingRules rules, int minutes) {
        return state.seat(reservation.seat())
                .map(seat -> state.calendars().at(seat))
                .filter(calendar -> SlotRules.isLongerThan(rules, calendar, reservation.slot(), minutes))
                .isPresent();
    }

    private static Optional<Outcome.Rejected> checkPartySize(Party party, BookingRules rules) {
        return rules.value(BookingRule.CONFIRMATIONS_MIN)
                .filter(min -> party.guests().size() < min)
                .map(Refusal.TOO_FEW_GUESTS::rejected)
                .or(() -> rules.value(BookingRule.PEOPLE_MIN)
                        .filter(min -> party.people() < min)
                        .map(Refusal.TOO_FEW_PEOPLE::rejected));
    }

    /** Refuses a meeting that a confirmed guest's own limits or suspension would not have allowed. */
    private Optional<Outcome.Rejected> checkGuestLimits(Reservation room, BookingRules rules) {
        if (!rules.isEnabled(BookingRule.LIMITS_FOR_GUESTS)) {
            return Optional.empty();
        }
        return room.party().confirmedGuests().stream()
                // The trial's state holds no reservations, so the guest's reservations are passed in as uncommitted
                // reservations. Use the OFFER path, because the GUEST path doesn't count uncommitted reservations as
                // the guest's own.
                .flatMap(guest -> Eligibility.checkRules(
                        contextFor(guest, room.created()),
                        state.seat(room.seat()).orElseThrow(),
                        new SeatRequest(BookingPath.OFFER, guest, room.slot())
                                .withUncommitted(acceptedByUser.getOrDefault(guest, List.of())))
                        .stream())
                .filter(rejected -> !HOST_ONLY_REFUSALS.contains(rejected.refusal()))
                .findFirst()
                .map(any -> Refusal.GUEST_OVER_LIMIT.rejected());
    }

    /** Schedules a cancellation. If it comes after a deadline, the reservation becomes a no-show instead. */
    private void scheduleCancellation(Reservation open, Instant time) {
        boolean isInTime = time.isBefore(checkInDeadline(open))
                && DeadlineRules.checkCancelDeadline(contextFor(open.user(), time), open)
                        .isEmpty();
        pendingReleases.add(
                isInTime
                        ? new Release(open, time, Cause.CANCELLED)
                        : new Release(open, checkInDeadline(open), Cause.NO_SHOW));
    }

    private void releaseUntil(Instant moment) {
        while (!pendingReleases.isEmpty() && !pendingReleases.peek().time().isAfter(moment)) {
            Release release = pendingReleases.remove();
            Reservation open = release.open();
            RuleContext context = contextFor(open.user(), release.time());
            acceptedByUser.get(open.user()).remove(open);
            acceptedBySeat.get(open.seat()).remove(open);
            if (context.rules(open).isEnabled(BookingRule.NO_CHECK_IN)) {
                continue;
            }
            if (release.cause() == Cause.NO_SHOW) {
                applyCharges(
                        context,
                        LibraryEvent.Changed.updated(Cause.NO_SHOW, open, open.with(Reservation.Status.NO_SHOW)),
                        NoShowRules.recordNoShow(context, open, new ChangedUsers()));
            } else {
                Reservation ended = Stays.markRelinquished(context, open, open.with(Reservation.Status.CANCELLED));
                applyCharges(
                        context,
                        LibraryEvent.Changed.updated(Cause.CANCELLED, open, ended),
                        NoShowRules.recordLateCancellation(context, open));
            }
        }
    }

    /**
     * Applies the account changes caused by the end of a reservation. The {@code end} event itself is not applied,
     * because the trial's state holds no reservations.
     */
    private void applyCharges(RuleContext context, LibraryEvent end, Optional<LibraryEvent> penalty) {
        Decision ended = Decision.of(new Outcome.Done(), end);
        QuotaChargeRules.withCharges(context, penalty.map(ended::with).orElse(ended)).events().stream()
                .skip(1)
                .forEach(state::apply);
    }

    private RuleContext contextFor(UserId user, Instant time) {
        return new RuleContext(state, new Actor(user, Role.STUDENT, ""), time);
    }

    private Instant checkInDeadline(Reservation open) {
        return state.policy().seatReleaseTime(open).orElseThrow();
    }
}
