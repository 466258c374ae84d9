package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Knows which stays the library or a fault has ended or shortened, from what happened and not from their marks. */
final class Losses {

    private static final Set<Cause> FAULTS =
            EnumSet.of(Cause.APPROVAL_REFUSED, Cause.NOT_APPROVED, Cause.CHECK_IN_IMPOSSIBLE);
    private static final Set<Cause> CUTS = EnumSet.of(Cause.CANCELLED, Cause.ENDED, Cause.SHORTENED);

    private final Observations observations;
    private final Map<ReservationId, Loss> byStay = new HashMap<>();
    /** The end that gives each stay all its lost time back, or {@link Instant#MAX} if none does. */
    private final Map<ReservationId, Instant> lostEnds = new HashMap<>();

    private final List<Loss> latest = new ArrayList<>();

    private final List<Replacement> latestReplacements = new ArrayList<>();
    private final Set<ReservationId> replacementIds = new TreeSet<>();

    enum Kind {
        /** Staff closed or lent the seat, or changed the hours. */
        CLOSED,
        /** Staff ended or shortened the stay, and gave a reason. */
        ENDED_BY_STAFF,
        /** The user gave back a seat that was reported. */
        UNUSABLE,
        /** The room wasn't approved, or nobody could check in. */
        NEVER_AVAILABLE
    }

    record Loss(Kind kind, Reservation before, Reservation after) {}

    /** A reservation that a closure or a loan gave for the time that it took. */
    record Replacement(Reservation old, Reservation given) {}

    Losses(Observations observations) {
        this.observations = observations;
    }

    void record(Step step) {
        latest.clear();
        recordReplacements(step);
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation after = change.record();
            Reservation before = change.before().orElse(after);
            if (change.before().isEmpty()) {
                if (contains(after.stayId()) && observations.excuses(Exemption.STAY_RESUMED, resumes(step, after))) {
                    byStay.remove(after.stayId());
                }
            } else if (before.status().isOpen() && !after.isContinued()) {
                kindOf(step, change.cause(), before).ifPresent(kind -> {
                    latest.add(new Loss(kind, before, after));
                    boolean lostOnlyItsEnd = after.status().isOpen()
                            && after.slot().start().equals(before.slot().start());
                    if (!lostOnlyItsEnd || !contains(after.stayId())) {
                        lostEnds.put(
                                after.stayId(), lostOnlyItsEnd ? before.slot().end() : Instant.MAX);
                    }
                    byStay.put(after.stayId(), latest.getLast());
                });
            }
            if (contains(after.stayId()) && observations.excuses(Exemption.TIME_REGAINED, hasRegainedItsEnd(after))) {
                byStay.remove(after.stayId());
            }
        }
    }

    private void recordReplacements(Step step) {
        latestReplacements.clear();
        if (!step.takesSeats()) {
            return;
        }
        List<Step.Change<Reservation>> changes = step.changes(Reservation.class);
        for (int i = 1; i < changes.size(); i++) {
            if (changes.get(i).before().isEmpty()) {
                Reservation given = changes.get(i).record();
                latestReplacements.add(
                        new Replacement(changes.get(i - 1).before().orElseThrow(), given));
                replacementIds.add(given.id());
            }
        }
    }

    /** Returns the replacements of the step that is being judged. */
    List<Replacement> latestReplacements() {
        return latestReplacements;
    }

    /** Returns whether the user has another seat for the time that the latest step has cut off. */
    boolean isReplaced(Loss loss) {
        return latestReplacements.stream()
                .anyMatch(each -> each.old().equals(loss.before())
                        && each.given().user().equals(loss.before().user())
                        && each.given()
                                .slot()
                                .equals(loss.before()
                                        .slot()
                                        .from(loss.after().slot().end())));
    }

    boolean isReplacement(Reservation reservation) {
        return replacementIds.contains(reservation.id());
    }

    private boolean hasRegainedItsEnd(Reservation stay) {
        return stay.status().isOpen() && !stay.slot().end().isBefore(lostEnds.get(stay.stayId()));
    }

    private boolean resumes(Step step, Reservation next) {
        Loss loss = byStay.get(next.stayId());
        return loss.kind() == Kind.UNUSABLE
                || !step.remainder(next.slot())
                        .start()
                        .equals(step.notBeforeNow(loss.after().slot().start()));
    }

    private Optional<Kind> kindOf(Step step, Cause cause, Reservation before) {
        if (FAULTS.contains(cause)) {
            return Optional.of(Kind.NEVER_AVAILABLE);
        }
        if (!CUTS.contains(cause) || step.command() instanceof LibraryCommand.AccountScoped) {
            return Optional.empty();
        }
        boolean isRequested = namesReservations(step) && step.actor().reason().isBlank();
        if (!step.isBy(before.user()) && !observations.excuses(Exemption.ENDED_ON_REQUEST, isRequested)) {
            return Optional.of(namesReservations(step) ? Kind.ENDED_BY_STAFF : Kind.CLOSED);
        }
        Slot stay = before.staySlot();
        boolean isUnusable = cause != Cause.SHORTENED
                && (before.details().problem().isPresent()
                        || before.checkedIn().isPresent()
                                && observations
                                        .seat(before.seat())
                                        .hasOpenReport(new Slot(
                                                step.time(), before.slot().end())))
                && !observations.excuses(
                        Exemption.GIVEN_BACK_LATE, 2 * step.remainder(stay).lengthMicros() < stay.lengthMicros());
        return isUnusable ? Optional.of(Kind.UNUSABLE) : Optional.empty();
    }

    private static boolean namesReservations(Step step) {
        return step.command() instanceof LibraryCommand.ReservationScoped
                || step.command() instanceof ChangeReservations;
    }

    /** Returns whether this end would give a stay all its lost time back. */
    boolean isRegainedAt(ReservationId stay, Instant end) {
        return contains(stay) && !end.isBefore(lostEnds.get(stay));
    }

    boolean contains(ReservationId stay) {
        return byStay.containsKey(stay);
    }

    /** Returns the losses of the step that is being judged. */
    List<Loss> latest() {
        return latest;
    }
}
