package dlsms.term.judge;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks the {@link Promise}s from the people's side. It reads the library's settings, what pages and messages show,
 * and the {@link GroundTruth}, but knows nothing of how the rules decide.
 *
 * <p>It counts each user's usage itself, and objects both when a quota is exceeded and when it refuses what that count
 * allows. {@code JudgeTest} checks that it finds planted faults.
 *
 * <p>A term does not check the following:
 *
 * <ul>
 *   <li>The API, the pages' scripts, the preview of rules, allocations, seat imports, account expiry and a change of
 *       level.
 *   <li>Lost or deferred emails, a full queue, late push notifications, messages to staff, the early reminder, calendar
 *       entries, and other languages than English.
 *   <li>Any wording but the next step, deadlines and periods. A reader takes the seat, and whether a stay is over, from
 *       the message's data, gives whatever proof of presence is required, and gets a page's next step in the words of
 *       an email.
 *   <li>Check-in rules that differ between groups, a seat that moves to another area, and what guests are told after
 *       they have confirmed.
 *   <li>Whether a deadline leaves enough time. People act every five minutes, so readers don't ask for a start in the
 *       past, and a stay of under five minutes is not judged for them.
 *   <li>Whether a refusal is right, unless a quota, {@code open_minutes_max} or a turnover refuses a reservation or a
 *       change. The judge asks the real rules whether somebody may have a seat, so any other wrong refusal can hide a
 *       wasted one.
 *   <li>That minimum lengths, slots, steps, notice periods and limits on extensions are enforced, and the limits on
 *       undoing, restoring and confirming an invitation.
 *   <li>The length of a suspension, and the charges for no-shows and guests, which the judge reads from the account.
 *   <li>Whether use counts that ended under other rules, or in a stay that the library changed.
 *   <li>Whether a hold ends in time, because a held seat doesn't count as free.
 *   <li>The order of the waitlist, except for displaced winners, and offers after longer hours or relaxed rules.
 *   <li>Whether users are told when a change of a seat makes their draw entry impossible.
 *   <li>For entries without a period: gaps under 15 minutes, and places whose rules refuse the shortest reservation.
 *   <li>The fairness of draw entries that don't accept the whole branch, and draws of more than one batch.
 * </ul>
 */
public final class Judge {

    private final Observations observations;
    private final PenaltyCheck penalties;
    private final FairnessCheck fairness;
    private final WasteCheck waste;
    private final TimelinessCheck timeliness;
    private final List<Consumer<Step>> checks;

    public Judge(LibraryState state, GroundTruth facts) {
        observations = new Observations(state, facts);
        penalties = new PenaltyCheck(observations);
        fairness = new FairnessCheck(observations);
        waste = new WasteCheck(observations);
        timeliness = new TimelinessCheck(observations);
        checks = List.of(
                penalties::check,
                new LimitCheck(observations)::check,
                new LossCheck(observations)::check,
                new ReplacementCheck(observations)::check,
                new PositionCheck(observations)::check,
                new DeadlineCheck(observations)::check,
                new SuspensionCheck(observations)::check,
                new EvasionCheck(observations)::check,
                new ChoiceCheck(observations)::check,
                new OfferCheck(observations)::check,
                new RoundCheck(observations)::check,
                waste::check,
                fairness::check,
                new RequestCheck(observations)::check,
                new WaitCheck(observations)::check,
                timeliness::check,
                new MessageCheck(observations)::check);
    }

    /** Notes what a command may change. Call it right before the command is applied. */
    public void observeBefore(LibraryCommand command, Instant now) {
        observations.advanceTo(now);
        timeliness.prepareFor(command);
    }

    /** Judges a command. Call it right after the command was applied. */
    public void observe(Step step) {
        observations.advanceTo(step.time());
        observations.record(step);
        checks.forEach(check -> check.accept(step));
        observations.refusals.check(step.command(), step.outcome());
    }

    /** Returns when a promise next falls due without a command, or {@link Instant#MAX}. */
    public Instant nextCheckTime() {
        return waste.nextCheckTime();
    }

    /** Judges what has fallen due. Call it after the system has acted on its own deadlines up to this time. */
    public void observeTime(Instant now) {
        observations.advanceTo(now);
        waste.checkWhatIsDue();
    }

    /** Judges an arrival at a seat where somebody already sits. */
    public void observeMeetingAtSeat(Reservation arriving, ReservationId sitting, Instant time) {
        penalties.checkHolders(arriving, sitting, time);
    }

    /** Judges what needs a whole term. */
    public void finish() {
        fairness.finish();
    }

    public FairnessCheck fairness() {
        return fairness;
    }

    /** Returns how often each exemption has applied. */
    public Map<Exemption, Long> exemptions() {
        return Collections.unmodifiableMap(observations.exemptions);
    }

    /** Returns the first finding of each kind, earliest first. */
    public List<Finding> findings() {
        return observations.findings.values().stream()
                .sorted(Comparator.comparing(Finding::time))
                .toList();
    }
}
