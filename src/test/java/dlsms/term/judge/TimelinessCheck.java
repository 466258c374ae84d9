package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks one part of {@link Promise#REQUESTS_ARE_ANSWERED}: people hear of a result while there is time to act. */
final class TimelinessCheck {

    /** The refusals of an entry that neither time nor the user's other reservations can change. */
    private static final Set<Refusal> LASTING_REFUSALS = EnumSet.of(
            Refusal.TOO_SHORT, Refusal.LONGER_THAN_ALLOWED, Refusal.START_BETWEEN_STEPS, Refusal.LENGTH_BETWEEN_STEPS,
            Refusal.NOT_A_SLOT, Refusal.ONLY_FOR_GROUPS, Refusal.NOT_FOR_GROUP, Refusal.TOO_FEW_PEOPLE,
            Refusal.TOO_FEW_GUESTS);

    private final Observations observations;

    /** The requests whose users know that they are impossible. */
    private final Set<LibraryCommand> warned = new HashSet<>();

    TimelinessCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        if (step.command() instanceof DrawCommand.ServeDraw) {
            step.changes(DrawEntry.class).forEach(change -> checkResult(step, change));
        }
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            if (change.cause() == Cause.WAIT_HOPELESS) {
                warned.add(requestOf(change.record()));
            }
        }
        for (Notifications.Notification told : observations.notifications.latest()) {
            if (told.slot().lengthMicros() <= 0 || !step.notifies(told.entry().user()) && !observations.isOvertaken(told)) {
                report("an offer is not announced in time", told.entry().user(), "entry " + told.entry().id());
            }
        }
        if (step.changesSettings()) {
            checkEntries(step);
        }
    }

    private void checkResult(Step step, Step.Change<DrawEntry> change) {
        DrawEntry entry = change.before().orElse(change.record());
        if (change.cause() != Cause.DRAW_WON && change.cause() != Cause.DRAW_LOST && change.cause() != Cause.DRAW_REFUSED) {
            return;
        }
        if (!step.notifies(entry.user())) {
            report("a draw's result is not announced", entry.user(), entry.day());
        }
        Instant due = observations.state.draws().dueTime(entry.area(), entry.day());
        Instant start = entry.criteria().slot().start();
        if (step.time().isAfter(start) && !observations.excuses(Exemption.OUTAGE, !due.isAfter(start))) {
            report("a draw's result comes after the start", entry.user(), entry.day());
        }
    }

    /** Asks for each entry again, to find those that a change has made impossible. */
    private void checkEntries(Step step) {
        for (DrawEntry entry : observations.state.draws().entries()) {
            if (entry.isActive() && !observations.excuses(Exemption.CUT_BY_CLOSURE, entry.requested().isPresent())) {
                checkPossible(step, "a draw entry", entry.user(), entry.criteria().slot(), new DrawCommand.EnterDraw(entry.criteria(), List.of()));
            }
        }
        for (WaitlistEntry entry : observations.state.waitlist().all()) {
            if (entry.notified().isEmpty() && entry.requestedPeriod().filter(period -> period.start().isAfter(step.time())).isPresent()) {
                checkPossible(step, "a waitlist entry", entry.user(), entry.requestedPeriod().orElseThrow(), requestOf(entry));
            }
        }
    }

    private static LibraryCommand requestOf(WaitlistEntry entry) {
        return new LibraryCommand.JoinWaitlist(entry.user(), entry.seat(), entry.branch(), entry.desired(), entry.end(), entry.area());
    }

    private void checkPossible(Step step, String subject, UserId user, Slot slot, LibraryCommand request) {
        if (observations.dryRun(user, request) instanceof Outcome.Rejected why && isLasting(why, slot)) {
            boolean isNews = warned.add(request);
            if (!step.notifies(user) && !observations.excuses(Exemption.TOLD_EARLIER, !isNews)) {
                report(step.command().getClass().getSimpleName() + " makes " + subject + " impossible without a word", user, why.refusal() + " for " + request);
            }
        }
    }

    private static boolean isLasting(Outcome.Rejected why, Slot slot) {
        return LASTING_REFUSALS.contains(why.refusal())
                || Quota.ALL.stream().anyMatch(quota -> quota.limitsTime && quota.refusal == why.refusal())
                        && slot.length().toMinutes() > why.limit().orElseThrow().max();
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.REQUESTS_ARE_ANSWERED, what, user, details);
    }
}
