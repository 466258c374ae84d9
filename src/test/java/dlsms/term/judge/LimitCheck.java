package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks {@link Promise#LIMITS_HOLD}, whenever users get a seat or more time by themselves. */
final class LimitCheck {

    /** More replacement seats than anybody needs in a day. */
    private static final int REPORTS_MAX = 4;

    private final Observations observations;
    private final Map<ReservationId, Instant> exemptUntil = new TreeMap<>();
    private final Map<ReservationId, Instant> exemptionOfStay = new TreeMap<>();
    private final Map<UserId, Deque<Instant>> reports = new TreeMap<>();
    private final Set<ReservationId> staysNeedingProof = new TreeSet<>();

    /** The users and periods of draw entries that a closure has cut, and that need not fit the rules for lengths. */
    private final Set<List<Object>> shortenedEntries = new HashSet<>();

    LimitCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        step.changes(DrawEntry.class).stream()
                .filter(change -> change.cause() == Cause.DRAW_CHANGED)
                .forEach(change -> shortenedEntries.add(List.of(
                        change.record().criteria().user(),
                        change.record().criteria().slot())));
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation after = change.record();
            boolean addsTime = change.before().stream()
                    .allMatch(before -> after.slot().end().isAfter(before.slot().end()));
            if (after.status().isOpen() && addsTime) {
                checkNewTime(step, change);
            }
            if (change.cause() == Cause.PROBLEM_REPORTED) {
                checkReports(step);
            }
            if (change.cause() == Cause.CHECKED_IN) {
                checkConfirmations(after);
            }
            checkProof(change);
        }
    }

    private void checkNewTime(Step step, Step.Change<Reservation> change) {
        Reservation got = change.record();
        boolean isChosen = step.isBy(got.user()) && !observations.groundTruth.isExempt(got.user())
                || step.command() instanceof DrawCommand.ServeDraw;
        boolean isGivenBack = change.cause() == Cause.UNDONE || change.cause() == Cause.GIVEN_AGAIN;
        boolean isReplacement = step.command() instanceof LibraryCommand.ReportProblem;
        Instant exempt = exemption(step, change, isChosen, isGivenBack || isReplacement);
        exemptUntil.put(got.id(), exempt);
        exemptionOfStay.put(got.stayId(), exempt);
        if (!isChosen || isGivenBack) {
            return;
        }
        BookingRules settings =
                observations.settings(got.user(), got.seat(), got.slot().start());
        boolean needsApproval = Stream.of(got.slot().start(), got.slot().end().minusMillis(1))
                .anyMatch(moment ->
                        observations.settings(got.user(), got.seat(), moment).isEnabled(BookingRule.APPROVAL_HOURS));
        if (change.before().isEmpty() && needsApproval && !got.awaitsApproval()) {
            report("a room without its approval", got);
        }
        if (!isReplacement) {
            Slot added = step.remainder(got.slot())
                    .from(change.before().map(before -> before.slot().end()).orElse(Instant.EPOCH));
            checkDays(step, got, added);
            checkLength(
                    got,
                    observations.settings(got.user(), got.seat(), got.staySlot().start()));
            checkSeatsAtATime(got, added, settings);
            if (exempt.isBefore(got.slot().end())) {
                checkQuotas(got, added, settings);
                if (change.before().isEmpty() && got.id().equals(got.stayId())) {
                    checkCount(got, settings);
                }
            }
        }
    }

    /** Returns until when the library has exempted a reservation: by staff or an import, or as a free walk-in. */
    private Instant exemption(Step step, Step.Change<Reservation> change, boolean isChosen, boolean isContinuation) {
        Reservation got = change.record();
        Instant before = exemptionOfStay.getOrDefault(got.stayId(), Instant.EPOCH);
        BookingRules settings = observations.settings(got.user(), got.seat(), step.time());
        boolean isWalkIn = got.status() == Reservation.Status.CHECKED_IN
                && (change.cause() == Cause.SAT_DOWN || before.isAfter(step.time()))
                && settings.isEnabled(BookingRule.SITTING_DOWN_IS_FREE)
                && !settings.isEnabled(BookingRule.RESERVATION_NEEDED);
        if (isContinuation) {
            return before;
        }
        if (!isChosen || isWalkIn) {
            return !isChosen && before.isAfter(got.slot().end())
                    ? before
                    : got.slot().end();
        }
        return change.before().isPresent() ? before : Instant.EPOCH;
    }

    private void checkDays(Step step, Reservation got, Slot added) {
        Calendar calendar = observations.calendar(got.seat());
        for (Instant moment : List.of(added.start(), added.end().minusMillis(1))) {
            BookingRules settings = observations.settings(got.user(), got.seat(), moment);
            List<String> groups = settings.listValue(BookingRule.GROUPS_ONLY);
            if (!groups.isEmpty()
                    && !groups.contains(observations.accountDetails(got.user()).group())) {
                report("a seat on a day for other groups", got);
            }
            if (settings.releaseTime(calendar, calendar.openingDay(moment))
                    .filter(step.time()::isBefore)
                    .isPresent()) {
                report("a seat before its day is released", got);
            }
            if (got.party().people() < settings.value(BookingRule.PEOPLE_MIN).orElse(1) && isNewRequest(step)) {
                report("a room for too few people", got);
            }
        }
    }

    /** A stay that is extended or moved may have been made by staff, or under other rules. */
    private static boolean isNewRequest(Step step) {
        return !(step.command() instanceof LibraryCommand.ChangeEnd || step.command() instanceof LibraryCommand.Move);
    }

    /** Counts the day's stays, except those that the library or a fault has cost at least half of their time. */
    private void checkCount(Reservation got, BookingRules settings) {
        Calendar calendar = observations.calendar(got.seat());
        LocalDate day = calendar.day(got.slot().start());
        long stays = sharingLimit(
                        got, BookingRule.DAY_RESERVATIONS_MAX, got.slot().start())
                .filter(each -> !each.isContinued()
                        && calendar.day(each.slot().start()).equals(day)
                        && !observations.wasInterruptedByLibrary(each))
                .filter(each -> counted(each).equals(each.slot()) && each.slot().lengthMicros() > 0)
                .filter(each -> !each.details().interrupted()
                        || each.details().stay().relinquishedAt().isEmpty()
                        || observations.wasRelinquishedLate(each))
                .count();
        if (stays > settings.upperLimit(BookingRule.DAY_RESERVATIONS_MAX)) {
            report("more reservations than a day allows", got);
        }
    }

    private void checkLength(Reservation got, BookingRules settings) {
        long max = (long) settings.upperLimit(BookingRule.MINUTES_MAX)
                + settings.value(BookingRule.EXTRA_MINUTES).orElse(0);
        if (got.staySlot().length().toMinutes() > max + 1
                && !shortenedEntries.contains(List.of(got.user(), got.slot()))) {
            report("a stay is longer than allowed", got);
        }
    }

    private void checkSeatsAtATime(Reservation got, Slot added, BookingRules settings) {
        boolean hasAnother = observations.state.reservationsOf(got.user()).stream()
                .anyMatch(other -> !other.id().equals(got.id())
                        && other.status().isOpen()
                        && other.slot().overlaps(added));
        if (hasAnother && settings.upperLimit(BookingRule.SEATS_AT_A_TIME_MAX) == 1) {
            report("two seats at a time", got);
        }
    }

    private void checkQuotas(Reservation got, Slot added, BookingRules settings) {
        Calendar calendar = observations.calendar(got.seat());
        for (Instant moment : List.of(added.start(), added.end().minusMillis(1))) {
            var day = new Slot(
                    calendar.startOfDay(calendar.day(moment)),
                    calendar.startOfDay(calendar.day(moment).plusDays(1)));
            long minutes = counted(got, BookingRule.DAY_MINUTES_MAX, moment)
                    .filter(day::overlaps)
                    .mapToLong(slot -> slot.intersection(day).length().toMinutes())
                    .sum();
            if (minutes
                    > observations.settings(got.user(), got.seat(), moment).upperLimit(BookingRule.DAY_MINUTES_MAX)) {
                report("more time than a day allows", got);
            }
        }
        RuleTerms.Days days =
                QuotaPeriod.WEEK.daysContaining(calendar.day(got.slot().start()), settings);
        var week = new Slot(
                calendar.startOfDay(days.first()),
                calendar.startOfDay(days.last().plusDays(1)));
        long minutes = sharingLimit(
                        got, BookingRule.WEEK_MINUTES_MAX, got.slot().start())
                .filter(each -> week.contains(each.slot().start()))
                .mapToLong(each -> counted(each).length().toMinutes())
                .sum();
        if (minutes > settings.upperLimit(BookingRule.WEEK_MINUTES_MAX)) {
            report("more time than a week allows", got);
        }
    }

    private Stream<Slot> counted(Reservation got, BookingRule limit, Instant moment) {
        return sharingLimit(got, limit, moment).map(this::counted);
    }

    private Slot counted(Reservation reservation) {
        return reservation.slot().from(exemptUntil.getOrDefault(reservation.id(), Instant.MAX));
    }

    /** Returns the user's reservations under the same limit. Those from before the current settings are left out. */
    private Stream<Reservation> sharingLimit(Reservation got, BookingRule limit, Instant moment) {
        Optional<Scope> place =
                observations.state.rules().sourceScope(limit, observations.scope(got.user(), got.seat()), moment);
        return place.isEmpty()
                ? Stream.empty()
                : observations.reservationsOf(got.user()).stream()
                        .filter(each -> each.user().equals(got.user())
                                && each.status().occupiesSeat()
                                && (each.id().equals(got.id())
                                        || each.created().isAfter(observations.settingsChangedAt())))
                        .filter(each -> observations
                                .state
                                .rules()
                                .sourceScope(
                                        limit,
                                        observations.scope(got.user(), each.seat()),
                                        each.slot().start())
                                .equals(place));
    }

    private void checkReports(Step step) {
        Deque<Instant> times = reports.computeIfAbsent(step.actor().user(), any -> new ArrayDeque<>());
        times.add(step.time());
        times.removeIf(step.time().minus(Duration.ofDays(1))::isAfter);
        if (times.size() > REPORTS_MAX
                && !observations.groundTruth.isExempt(step.actor().user())) {
            observations.report(
                    Promise.LIMITS_HOLD,
                    "one person reports seat after seat",
                    step.actor().user(),
                    times);
        }
    }

    private void checkConfirmations(Reservation room) {
        List<UserId> guests = room.party().confirmedGuests();
        long blocked = guests.stream()
                .filter(guest -> observations.accountDetails(guest).isBlocked())
                .count();
        if (blocked > 0 && guests.size() - blocked < room.party().confirmationsNeeded()) {
            report("a blocked account confirms a room", room);
        }
    }

    /** After a report that the seat is empty, only somebody who is in one of the buildings can keep it. */
    private void checkProof(Step.Change<Reservation> change) {
        Reservation after = change.record();
        if (change.cause() == Cause.REPORTED_EMPTY) {
            staysNeedingProof.add(after.stayId());
        } else if (after.status() == Reservation.Status.CHECKED_IN
                && !after.isAway()
                && staysNeedingProof.remove(after.stayId())) {
            boolean needsProof = PresenceRequirement.of(observations.settings(
                            after.user(), after.seat(), after.slot().start()))
                    != PresenceRequirement.NONE;
            boolean mayBeThere = after.members().stream()
                    .anyMatch(member -> observations.groundTruth.isExempt(member)
                            || observations.groundTruth.hasUnreportedPassage(member)
                            || observations.state.seats().stream()
                                    .anyMatch(seat -> observations.groundTruth.isInside(member, seat.branch())));
            if (needsProof && !mayBeThere) {
                report("an empty seat is kept from home", after);
            }
        }
    }

    private void report(String what, Reservation reservation) {
        observations.report(Promise.LIMITS_HOLD, what, reservation.user(), "reservation " + reservation.id());
    }
}
