package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.UserId;
import java.util.Optional;

/**
 * Checks that a deadline costs no waitlist entry and no room unless its user could act. It judges the people who know
 * only their messages, by what they have read.
 */
final class DeadlineCheck {

    private final Observations observations;

    DeadlineCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            if (change.cause() == Cause.OFFER_OVER && Waiting.isSpent(change.record())) {
                checkLostEntry(step, change.before().orElseThrow());
            }
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            if (change.cause() == Cause.NOT_CONFIRMED
                    && step.time().isBefore(change.record().slot().end())) {
                Reservation room = change.before().orElseThrow();
                room.party().guests().forEach(guest -> checkLostRoom(room, guest.user()));
            }
        }
    }

    private void checkLostEntry(Step step, WaitlistEntry entry) {
        if (!readsMessages(entry.user())
                || Waiting.isOver(entry, step.time())
                || observations.excuses(Exemption.ENTRIES_MERGED, Waiting.hasTwin(observations, entry))) {
            return;
        }
        Optional<GroundTruth.ReadOffer> read = observations.groundTruth.offerAsRead(entry);
        if (read.isEmpty()) {
            report("an entry is lost " + circumstances(entry.user()), entry);
        } else if (read.get()
                .deadline()
                .filter(told -> !step.time().isBefore(told))
                .isEmpty()) {
            report("an entry is lost before the deadline that its user has read", entry);
        }
    }

    /** A guest who knows only their messages answers each invitation in time. */
    private void checkLostRoom(Reservation room, UserId guest) {
        if (readsMessages(guest)
                && room.party().awaitsAnswerOf(guest)
                && observations.groundTruth.hasComplied(guest, room.stayId())) {
            observations.report(
                    Promise.NO_UNFAIR_PENALTY,
                    "a room is lost " + circumstances(guest),
                    guest,
                    "reservation " + room.id());
        }
    }

    private boolean readsMessages(UserId user) {
        return observations.groundTruth.knowsOnlyMessages(user)
                && !observations.state.accounts().getOrPlaceholder(user).isErased();
    }

    private String circumstances(UserId reader) {
        if (observations.groundTruth.isAsleep(reader)) {
            return "while its reader sleeps";
        }
        return observations.state.messages().queuedFor(reader).findAny().isPresent()
                ? "while its email is queued"
                : "at a deadline that its reader was not told";
    }

    private void report(String what, WaitlistEntry entry) {
        observations.report(Promise.LOSSES_COST_NOTHING, what, entry.user(), "entry " + entry.id());
    }
}
