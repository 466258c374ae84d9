package dlsms.sim;

import static dlsms.sim.Invariant.CHECK_IN_IS_PROVEN;
import static dlsms.sim.Invariant.PASSAGE_NEVER_BACK;

import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Derives from the commands alone which users have proven their presence, and checks outcomes and states against it.
 */
final class PresenceInvariants {

    // Reimplements the order of passages, so that the rule under test is not used to verify itself.
    private static final Comparator<Passage> ORDER =
            Comparator.comparing(Passage::time).thenComparing(Passage::number);

    private final InvariantChecker checker;

    /** Each user's newest gate passage, keyed by the log index at which it became the newest. */
    private final SortedMap<UserId, NavigableMap<Long, Passage>> passages = new TreeMap<>();

    /** The users who have entered, even if a gate reported it after a later passage. */
    private final SortedSet<UserId> entered = new TreeSet<>();

    /** The reservations whose check-in is accounted for, as they were last seen. */
    private final SortedMap<ReservationId, Reservation> checkedIn = new TreeMap<>();

    private final SortedSet<ReservationId> reported = new TreeSet<>();
    private boolean areScreensOff;

    PresenceInvariants(InvariantChecker watch) {
        this.checker = watch;
    }

    /** @param needsNoProof whether a reservation is outside the area that needs a code */
    void onAccepted(PresenceLog.Accepted done, Predicate<Reservation> needsNoProof) {
        switch (done.command()) {
            case PresenceCommand.SuspendPresence suspend -> areScreensOff = true;
            case PresenceCommand.SeeScreen see -> areScreensOff = false;
            case PresenceCommand.PassGate pass -> onPassage(done, pass);
            case PresenceCommand.ReportEmpty _, PresenceCommand.FinishRound _ ->
                done.reservations().forEach(each -> reported.add(each.id()));
            default -> {}
        }
        for (Reservation each : done.reservations()) {
            boolean isThere = each.status() == Reservation.Status.CHECKED_IN && !each.isAway();
            boolean isNew = isThere && checkedIn.put(each.id(), each) == null && !needsNoCommand(each);
            if ((isNew || isThere && reported.remove(each.id())) && !needsNoProof.test(each)) {
                checker.check(CHECK_IN_IS_PROVEN, areScreensOff || isProven(done, each), () -> "no proof in " + done);
            }
        }
    }

    /** Returns whether a tick may have made the check-in: after a member's entry, or for a group that stays on. */
    private boolean needsNoCommand(Reservation reservation) {
        return reservation.isCheckedInByGate() && reservation.members().stream().anyMatch(entered::contains)
                || checkedIn.values().stream()
                        .anyMatch(before -> before.seat().equals(reservation.seat())
                                && before.slot().end().equals(reservation.slot().start())
                                && !Collections.disjoint(before.members(), reservation.members()));
    }

    private void onPassage(PresenceLog.Accepted done, PresenceCommand.PassGate pass) {
        Optional<Passage> before = newestPassage(pass.user(), done.index());
        boolean isNewer = before.stream().allMatch(known -> ORDER.compare(pass.passage(), known) > 0);
        boolean isOutdated = done.outcome() instanceof Outcome.Done;
        // An older entry may still check in or withdraw a no-show.
        boolean isExpected =
                isNewer ? !isOutdated : isOutdated || pass.passage().entered();
        checker.check(PASSAGE_NEVER_BACK, isExpected, () -> "after " + before + " comes " + done);
        if (pass.passage().entered()) {
            entered.add(pass.user());
        }
        if (isNewer) {
            passages.computeIfAbsent(pass.user(), any -> new TreeMap<>()).put(done.index(), pass.passage());
        }
    }

    private Optional<Passage> newestPassage(UserId user, long index) {
        return Optional.ofNullable(passages.get(user))
                .map(all -> all.floorEntry(index))
                .map(Map.Entry::getValue);
    }

    private boolean isProven(PresenceLog.Accepted done, Reservation there) {
        boolean hasProof = switch (done.command()) {
            case LibraryCommand.CheckIn in -> in.proof().equals(Optional.of(Proof.CODE));
            case LibraryCommand.SitDown down -> down.proof().equals(Optional.of(Proof.CODE));
            case PresenceCommand.Arrive arrive -> true;
            case PresenceCommand.PassGate pass -> pass.passage().entered();
            default -> false;
        };
        return hasProof
                || newestPassage(there.user(), done.index())
                        .filter(Passage::entered)
                        .isPresent();
    }

    void check(long index, LibraryState state) {
        for (User user : PresenceCommandGenerator.users(state)) {
            Optional<Passage> stored = user.details().history().passage();
            Optional<Passage> newest = newestPassage(user.id(), index);
            checker.check(PASSAGE_NEVER_BACK, stored.equals(newest), () -> stored + " is stored instead of " + newest);
        }
        for (Reservation each : PresenceCommandGenerator.openReservations(state)) {
            if (each.status() == Reservation.Status.CHECKED_IN) {
                checker.check(
                        CHECK_IN_IS_PROVEN,
                        checkedIn.containsKey(each.id()) || needsNoCommand(each),
                        () -> "no command has checked in " + each);
                checkedIn.put(each.id(), each);
            }
        }
    }
}
