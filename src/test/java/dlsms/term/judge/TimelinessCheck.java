package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks one part of {@link Promise#REQUESTS_ARE_ANSWERED}: people hear of a result while there is time to act.
 */
final class TimelinessCheck {

    /** The refusals of a new entry that say nothing about an existing one. */
    private static final Set<Refusal> NEW_ENTRIES_ONLY = EnumSet.of(
            Refusal.NO_DRAW,
            Refusal.DRAW_NOT_OPEN_YET,
            Refusal.DRAW_UNDER_WAY,
            Refusal.DAY_NOT_OPEN_YET,
            Refusal.NOT_OPEN_YET,
            Refusal.LIMIT_REACHED);

    private static final Set<Refusal> LENGTHS_AND_SLOTS = EnumSet.of(
            Refusal.TOO_SHORT, Refusal.START_BETWEEN_STEPS, Refusal.LENGTH_BETWEEN_STEPS, Refusal.NOT_A_SLOT);

    private final Observations observations;

    /** The entries that were possible before the current command. */
    private List<Request> possible = List.of();

    /** The numbers and days of the entries whose draw staff have moved past their start. */
    private final Set<List<?>> postponed = new HashSet<>();

    /** An entry, which is possible if any of these commands to make it again is accepted. */
    private record Request(String subject, UserId user, List<? extends LibraryCommand> commands) {}

    TimelinessCheck(Observations observations) {
        this.observations = observations;
    }

    void prepareFor(LibraryCommand command) {
        boolean mayChangeSettings = command instanceof LibraryCommand.SetBookingRules
                || command.withoutPrecondition() instanceof LibraryCommand.SetOpeningHours
                || command instanceof LibraryCommand.ChangeUser
                || command instanceof LibraryCommand.EraseUser;
        possible = mayChangeSettings
                ? requests()
                        .filter(each -> !(command instanceof LibraryCommand.ChangeUser change)
                                || change.user().equals(each.user()))
                        .filter(each -> !command.equals(new LibraryCommand.EraseUser(each.user())))
                        .filter(each -> !observations.excuses(
                                Exemption.ALREADY_IMPOSSIBLE, refusal(each).isPresent()))
                        .toList()
                : List.of();
    }

    void check(Step step) {
        if (step.command() instanceof DrawCommand.ServeDraw) {
            step.changes(DrawEntry.class).forEach(change -> checkResult(step, change));
            step.added(WaitlistEntry.class).forEach(entry -> checkLosersEntry(step, entry));
        }
        for (Notifications.Notification told : observations.notifications.latest()) {
            if (told.slot().lengthMicros() <= 0
                    || !step.notifies(told.entry().user()) && !observations.isOvertaken(told)) {
                report(
                        "an offer is not announced in time",
                        told.entry().user(),
                        "entry " + told.entry().id());
            }
        }
        if (step.changesSettings()) {
            possible.forEach(request -> checkStillPossible(step, request));
            observations.state.draws().entries().stream()
                    .filter(this::isDueAfterItsStart)
                    .forEach(entry -> postponed.add(List.of(entry.number(), entry.day())));
        }
    }

    private void checkResult(Step step, Step.Change<DrawEntry> change) {
        DrawEntry entry = change.before().orElse(change.record());
        if (change.cause() != Cause.DRAW_WON
                && change.cause() != Cause.DRAW_LOST
                && change.cause() != Cause.DRAW_REFUSED) {
            return;
        }
        if (!step.notifies(entry.user())) {
            report("a draw's result is not announced", entry.user(), entry.day());
        }
        if (step.time().isAfter(entry.criteria().slot().start())
                && !observations.excuses(Exemption.OUTAGE, !isDueAfterItsStart(entry))
                && !observations.excuses(
                        Exemption.DRAW_POSTPONED, postponed.contains(List.of(entry.number(), entry.day())))) {
            report("a draw's result comes after the start", entry.user(), entry.day());
        }
    }

    private boolean isDueAfterItsStart(DrawEntry entry) {
        return observations
                .state
                .draws()
                .dueTime(entry.area(), entry.day())
                .isAfter(entry.criteria().slot().start());
    }

    private void checkLosersEntry(Step step, WaitlistEntry entry) {
        refusal(requestOf(entry))
                .filter(why -> !NEW_ENTRIES_ONLY.contains(why)
                        && !step.notifies(entry.user(), PersonalNotice.Kind.CLOSED_THEN))
                .ifPresent(why -> report(
                        "a loser of the draw waits for what is refused: " + why, entry.user(), "entry " + entry.id()));
    }

    private Stream<Request> requests() {
        return Stream.concat(
                observations.state.draws().entries().stream()
                        .filter(DrawEntry::isActive)
                        .map(entry -> new Request(
                                "a draw entry",
                                entry.user(),
                                List.of(new DrawCommand.EnterDraw(entry.criteria(), List.of())))),
                observations.state.waitlist().all().stream()
                        .filter(entry -> entry.notified().isEmpty()
                                && entry.end()
                                        .filter(observations.now()::isBefore)
                                        .isPresent())
                        .map(this::requestOf));
    }

    private Request requestOf(WaitlistEntry entry) {
        Optional<Instant> start = entry.requestedPeriod()
                .map(period -> period.from(observations.now()).start());
        var joins = observations.state.seats().stream()
                .filter(seat -> Waiting.matches(entry, seat))
                .map(seat -> new LibraryCommand.JoinWaitlist(
                        entry.user(), Optional.of(seat.id()), entry.branch(), start, entry.end(), ""))
                .toList();
        return new Request("a waitlist entry", entry.user(), joins);
    }

    private void checkStillPossible(Step step, Request request) {
        refusal(request)
                .filter(why ->
                        !NEW_ENTRIES_ONLY.contains(why) && !step.notifies(request.user()) && !mayStillBeDrawn(request))
                .ifPresent(why -> report(
                        step.command().getClass().getSimpleName() + " makes " + request.subject()
                                + " impossible without a word",
                        request.user(),
                        why + " for " + request.commands().getFirst()));
    }

    /** A draw gives more than a new entry may ask for: a period that was cut, and the areas that are already drawn. */
    private boolean mayStillBeDrawn(Request request) {
        if (!(request.commands().getFirst() instanceof DrawCommand.EnterDraw enter)) {
            return false;
        }
        SeatCriteria criteria = enter.criteria();
        Optional<DrawEntry> entry = observations.state.draws().entriesOf(request.user()).stream()
                .filter(each -> each.criteria().equals(criteria))
                .findFirst();
        boolean wasCut = entry.flatMap(DrawEntry::requested).isPresent();
        Instant dueTime = entry.map(each -> observations.state.draws().dueTime(each.area(), each.day()))
                .orElse(Instant.MIN);
        boolean isDrawnNow = entry.isPresent() && !dueTime.isAfter(observations.now());
        return observations.excuses(Exemption.DRAW_DUE, isDrawnNow)
                || observations.excuses(Exemption.CUT_BY_CLOSURE, wasCut && isRefusedForItsLength(criteria))
                || criteria.preferences().stream()
                        .map(each -> new LibraryCommand.JoinWaitlist(
                                request.user(),
                                each.seat(),
                                each.place().branch(),
                                Optional.of(criteria.slot().start()),
                                Optional.of(criteria.slot().end()),
                                each.place().area()))
                        .map(join -> observations.dryRun(request.user(), join))
                        .anyMatch(answer ->
                                answer instanceof Outcome.WaitlistJoined || isSuspendedOnlyBefore(dueTime, answer));
    }

    private static boolean isSuspendedOnlyBefore(Instant draw, Outcome answer) {
        return answer instanceof Outcome.Rejected why
                && (why.refusal() == Refusal.PAUSED || why.refusal() == Refusal.PAUSED_HERE)
                && why.possibleFrom().filter(end -> !end.isAfter(draw)).isPresent();
    }

    /** Tries each seat, because an entry for several areas gets the refusal of only one of them. */
    private boolean isRefusedForItsLength(SeatCriteria criteria) {
        return observations.state.seats().stream()
                .filter(seat -> criteria.preferences().stream()
                        .anyMatch(each -> each.seat()
                                .map(seat.id()::equals)
                                .orElseGet(() -> each.place().encloses(Scope.of(seat)))))
                .map(seat -> new DrawCommand.EnterDraw(criteria.with(List.of(SeatPreference.of(seat.id()))), List.of()))
                .anyMatch(enter -> observations.dryRun(criteria.user(), enter) instanceof Outcome.Rejected why
                        && LENGTHS_AND_SLOTS.contains(why.refusal()));
    }

    private Optional<Refusal> refusal(Request request) {
        List<Refusal> refusals = new ArrayList<>();
        for (LibraryCommand command : request.commands()) {
            if (!(observations.dryRun(request.user(), command) instanceof Outcome.Rejected why)) {
                return Optional.empty();
            }
            refusals.add(why.refusal());
        }
        return refusals.stream().max(Comparator.comparing(NEW_ENTRIES_ONLY::contains));
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.REQUESTS_ARE_ANSWERED, what, user, details);
    }
}
