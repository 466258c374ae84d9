package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks {@link Promise#LIMITS_HOLD}, whenever users get a seat or more time by themselves. */
final class LimitCheck {

    /** More replacement seats than anybody needs in a day. */
    private static final int REPORTS_MAX = 4;

    private final Observations observations;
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
        if (step.command() instanceof LibraryCommand.Undo
                && step.changes(Seat.class).stream().anyMatch(change -> change.cause() == Cause.SEAT_REPORT_ENDED)) {
            reports.getOrDefault(step.actor().user(), new ArrayDeque<>()).pollLast(); // an undone report doesn't count
        }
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
        boolean isGivenBack = change.cause() == Cause.UNDONE
                || change.cause() == Cause.GIVEN_AGAIN
                || step.command() instanceof LibraryCommand.Undo;
        boolean isReplacement = step.command() instanceof LibraryCommand.ReportProblem;
        Instant exempt = exemption(step, change, isChosen, isGivenBack || isReplacement);
        observations.usage.allowExemption(got, exempt);
        exemptionOfStay.put(got.stayId(), exempt);
        checkTurnovers(step, change);
        if (observations.excuses(Exemption.RESTORED, isGivenBack)
                || observations.excuses(Exemption.GIVEN_BY_STAFF, !isChosen)) {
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
        if (!observations.excuses(Exemption.REPLACEMENT, isReplacement)) {
            Slot added = step.remainder(got.slot())
                    .from(change.before().map(before -> before.slot().end()).orElse(Instant.EPOCH));
            checkDays(step, got, added);
            checkLength(step, got);
            checkSeatsAtATime(got, added, settings);
            checkHeldTime(step, got, settings);
            if (observations.isSuspended(got.user(), got.seat())
                    || observations.accountDetails(got.user()).isBlocked()) {
                report("a seat during a suspension or a block", got);
            }
            if (change.before().isEmpty()) {
                checkOpenReservations(step, got, settings);
            }
            if (!observations.excuses(
                    Exemption.FREE_WALK_IN, !exempt.isBefore(got.slot().end()))) {
                checkQuotas(step, got, added);
                checkGap(got, settings);
            }
        }
    }

    /** Only staff who name the seat may override a turnover. A user keeps the time that they had at the seat. */
    private void checkTurnovers(Step step, Step.Change<Reservation> change) {
        Reservation got = change.record();
        List<Slot> kept = step.changes(Reservation.class).stream()
                .flatMap(each -> each.before().stream())
                .filter(old -> old.status().isOpen()
                        && old.stayId().equals(got.stayId())
                        && old.seat().equals(got.seat()))
                .map(Reservation::slot)
                .toList();
        boolean isChosenBySystem = step.command() instanceof LibraryCommand.ReserveAny
                || step.command() instanceof DrawCommand.ServeDraw
                || step.command() instanceof LibraryCommand.ReportProblem
                || change.cause() == Cause.MOVED
                        && !(step.command() instanceof LibraryCommand.Move
                                || step.command() instanceof LibraryCommand.Undo
                                || step.command() instanceof LibraryCommand.Reserve);
        boolean isByUser = step.isBy(got.user()) && !observations.groundTruth.isExempt(got.user())
                || change.cause() == Cause.GIVEN_AGAIN;
        // An extension later in the same list is judged by itself.
        Map<ReservationId, Slot> beforeExtension = step.changes(Reservation.class).stream()
                .dropWhile(each -> !each.equals(change))
                .filter(each -> each.cause() == Cause.EXTENDED)
                .flatMap(each -> each.before().stream())
                .collect(Collectors.toMap(Reservation::id, Reservation::slot, (first, _) -> first));
        if (got.slot().withoutAll(kept).stream()
                        .anyMatch(part ->
                                observations.turnovers.isNearReservation(got.user(), got.seat(), part, beforeExtension))
                && !observations.excuses(Exemption.GIVEN_BY_STAFF, !isChosenBySystem && !isByUser)) {
            report("two users without the turnover between them", got);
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
        if (step.command() instanceof LibraryCommand.Undo undo) {
            // A move of an imported reservation ends its exemption, and undoing the move gives it back.
            return observations.usage.exemptionOf(undo.reservation()).orElse(before);
        }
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
            List<String> own = observations.accountDetails(got.user()).groups().names();
            if (!groups.isEmpty() && Collections.disjoint(groups, own)
                    || !Collections.disjoint(settings.listValue(BookingRule.GROUPS_EXCLUDED), own)) {
                report("a seat on a day for other groups", got);
            }
            if (settings.releaseTime(calendar, calendar.openingDay(moment))
                    .filter(step.time()::isBefore)
                    .isPresent()) {
                report("a seat before its day is released", got);
            }
            if (got.party().people() < settings.value(BookingRule.PEOPLE_MIN).orElse(1)
                    && !observations.excuses(Exemption.PARTY_ADMITTED, !isNewRequest(step))) {
                report("a room for too few people", got);
            }
        }
    }

    /** A stay that is extended or moved may have been made by staff, or under other rules. */
    private static boolean isNewRequest(Step step) {
        return !(step.command() instanceof LibraryCommand.ChangeEnd || step.command() instanceof LibraryCommand.Move);
    }

    /** After a delayed draw, the maximum length for the requested start is allowed too. */
    private void checkLength(Step step, Reservation got) {
        Stream<Instant> requestedStarts = step.changes(DrawEntry.class).stream()
                .filter(change -> change.cause() == Cause.DRAW_WON)
                .map(change -> change.record().criteria())
                .filter(wish -> wish.user().equals(got.user()) && wish.slot().overlaps(got.slot()))
                .map(wish -> wish.slot().start())
                .filter(step.time()::isAfter);
        long max = Stream.concat(Stream.of(got.staySlot().start()), requestedStarts)
                .map(start -> observations.settings(got.user(), got.seat(), start))
                .mapToLong(rules -> (long) rules.upperLimit(BookingRule.MINUTES_MAX)
                        + rules.value(BookingRule.EXTRA_MINUTES).orElse(0))
                .max()
                .orElseThrow();
        if (got.staySlot().length().toMinutes() > max + 1
                && !observations.excuses(
                        Exemption.CUT_BY_CLOSURE, shortenedEntries.contains(List.of(got.user(), got.slot())))) {
            report("a stay is longer than allowed", got);
        }
    }

    private void checkSeatsAtATime(Reservation got, Slot added, BookingRules settings) {
        settings.value(BookingRule.SEATS_AT_A_TIME_MAX).ifPresent(max -> {
            List<Slot> held = Stream.concat(
                            observations.state.reservationsOf(got.user()).stream(),
                            observations.state.parties().confirmedBy(got.user()))
                    .filter(each -> each.status().isOpen() && each.slot().overlaps(added))
                    .map(each -> each.slot().intersection(added))
                    .toList();
            if (held.stream()
                    .anyMatch(one -> held.stream()
                                    .filter(other -> other.contains(one.start()))
                                    .count()
                            > max)) {
                report("too many seats at a time", got);
            }
        });
    }

    private void checkOpenReservations(Step step, Reservation got, BookingRules settings) {
        long others = observations.state.reservationsOf(got.user()).stream()
                .filter(each -> observations
                        .source(BookingRule.OPEN_RESERVATIONS_MAX, each)
                        .equals(observations.source(BookingRule.OPEN_RESERVATIONS_MAX, got)))
                .filter(each -> each.status().isOpen()
                        && each.slot().end().isAfter(step.time())
                        && each.id().compareTo(got.id()) < 0)
                .count();
        if (others >= settings.upperLimit(BookingRule.OPEN_RESERVATIONS_MAX)) {
            report("too many open reservations", got);
        }
    }

    /** Leaves out the step's later reservations, which are judged by themselves. */
    private void checkHeldTime(Step step, Reservation got, BookingRules settings) {
        BookingRule limit = BookingRule.OPEN_MINUTES_MAX;
        if (!settings.has(limit)) {
            return;
        }
        List<Reservation> added = step.added(Reservation.class);
        Duration held = observations.heldTime(
                got.user(),
                got.seat(),
                got.slot().start(),
                each -> each.number() <= got.number() || !added.contains(each));
        boolean gainsNoTime = step.changes(Reservation.class).stream()
                .flatMap(change -> change.before().stream())
                .anyMatch(old -> old.stayId().equals(got.stayId())
                        && step.remainder(old.slot()).lengthMicros()
                                >= step.remainder(got.slot()).lengthMicros()
                        && observations.source(limit, old).equals(observations.source(limit, got)));
        if (held.compareTo(Duration.ofMinutes(settings.get(limit))) > 0
                && !observations.excuses(Exemption.NO_TIME_GAINED, gainsNoTime)) {
            report("more than open_minutes_max allows", got);
        }
    }

    private void checkQuotas(Step step, Reservation got, Slot added) {
        Usage usage = observations.usage;
        for (Quota quota : Quota.ALL) {
            if (!quota.limitsTime && isInterrupted(got)) {
                continue;
            }
            for (Instant moment : quota.momentsOf(quota.period.isPresent() ? got.slot() : added)) {
                usage.window(quota, got.user(), got.seat(), moment)
                        .filter(window -> usage.exceeds(window, usesUpTo(got, step, window), false)
                                && !observations.excuses(Exemption.NO_TIME_GAINED, wasCounted(step, got, quota)))
                        .ifPresent(window -> report("more than " + quota.rule.field() + " allows", got));
            }
        }
    }

    /** Leaves out the step's later reservations, which are judged under their own rules. */
    private List<Usage.Use> usesUpTo(Reservation got, Step step, Usage.Window window) {
        List<ReservationId> later = step.added(Reservation.class).stream()
                .map(Reservation::id)
                .filter(id -> id.compareTo(got.id()) > 0)
                .toList();
        return observations.usage.uses(window).stream()
                .filter(use -> !later.contains(use.stay()))
                .toList();
    }

    /** Returns whether the quota counted all of this time before the stay was moved. */
    private boolean wasCounted(Step step, Reservation got, Quota quota) {
        return step.changes(Reservation.class).stream()
                .flatMap(change -> change.before().stream())
                .anyMatch(old -> old.stayId().equals(got.stayId())
                        && got.slot()
                                .without(observations.usage.countedPart(old))
                                .findAny()
                                .isEmpty()
                        && observations.source(quota.rule, old).equals(observations.source(quota.rule, got)));
    }

    private void checkGap(Reservation got, BookingRules settings) {
        settings.positiveValue(BookingRule.GAP_MINUTES).map(Duration::ofMinutes).ifPresent(gap -> {
            var padded =
                    new Slot(got.slot().start().minus(gap), got.slot().end().plus(gap));
            if (othersUnder(BookingRule.GAP_MINUTES, got)
                    .anyMatch(other -> other.slot().overlaps(padded)
                            && !other.staySlot().start().equals(got.staySlot().start())
                            && observations.usage.countedPart(other).lengthMicros() > 0
                            && !isInterrupted(other))) {
                report("two stays without the gap between them", got);
            }
        });
    }

    private boolean isInterrupted(Reservation reservation) {
        return observations.losses.contains(reservation.stayId())
                || observations.wasInterruptedByLibrary(reservation.stayId());
    }

    /** Returns the user's other current stays in the place that sets a limit. */
    private Stream<Reservation> othersUnder(BookingRule limit, Reservation got) {
        Instant start = got.slot().start();
        return observations.source(limit, got.user(), got.seat(), start).stream()
                .flatMap(source -> observations.state.reservationsOf(got.user()).stream()
                        .filter(each -> !each.stayId().equals(got.stayId())
                                && observations.isUnder(source, limit, got.user(), each.seat(), start)));
    }

    private void checkReports(Step step) {
        Deque<Instant> times = reports.computeIfAbsent(step.actor().user(), any -> new ArrayDeque<>());
        times.add(step.time());
        times.removeIf(step.time().minus(Duration.ofDays(1))::isAfter);
        if (times.size() > REPORTS_MAX
                && !observations.excuses(
                        Exemption.GIVEN_BY_STAFF,
                        observations.groundTruth.isExempt(step.actor().user()))) {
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
            PresenceRequirement required = PresenceRequirement.of(observations.settings(
                    after.user(), after.seat(), after.slot().start()));
            // Nobody can give a code while the area's screens are off.
            var moment = new Slot(observations.now(), observations.now().plusMillis(1));
            boolean needsProof = required != PresenceRequirement.NONE
                    && !(required == PresenceRequirement.CODE && observations.wereScreensOffline(after.seat(), moment));
            boolean mayBeThere = after.members().stream()
                    .anyMatch(member -> observations.groundTruth.isExempt(member)
                            || observations.groundTruth.hasUnreportedPassage(member));
            boolean isThere = after.members().stream()
                    .anyMatch(member -> observations.state.seats().stream()
                            .anyMatch(seat -> observations.groundTruth.isInside(member, seat.branch())));
            if (needsProof && !isThere && !observations.excuses(Exemption.MAY_BE_PRESENT, mayBeThere)) {
                report("an empty seat is kept from home", after);
            }
        }
    }

    private void report(String what, Reservation reservation) {
        observations.report(Promise.LIMITS_HOLD, what, reservation.user(), "reservation " + reservation.id());
    }
}
