package dlsms.feature.imports.table;

import dlsms.core.model.Cause;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.administration.DisplacedRequests;
import dlsms.core.rules.context.Decision;
import dlsms.service.RecipientCounter;
import dlsms.service.ReservationChange;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the draw entries, waitlist entries, offers, reservations and passwords that an import's commands would
 * displace. Each is counted once, even if several commands affect it. Not thread-safe.
 */
public final class DisplacedCounter {

    private final Set<Integer> drawEntries = new HashSet<>();
    private final Set<WaitlistId> waitlistEntries = new HashSet<>();
    private final Set<WaitlistId> offers = new HashSet<>();
    private final Set<ReservationId> reservations = new HashSet<>();
    private final Set<ReservationId> movedReservations = new HashSet<>();
    private final Set<UserId> passwordOwners = new HashSet<>();
    private final RecipientCounter recipients = new RecipientCounter();

    public void add(ImportJob job, Decision decision) {
        DisplacedRequests displaced = job.read(state -> DisplacedRequests.of(state, job.now(), decision.events()));
        drawEntries.addAll(displaced.drawEntryNumbers());
        waitlistEntries.addAll(displaced.waitlistEntryIds());
        for (ReservationChange change : ReservationChange.allIn(decision.events())) {
            (change.isMove() ? movedReservations : reservations)
                    .add(change.before().id());
        }
        decision.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .forEach(changed -> {
                    if (changed.cause() == Cause.OFFER_OVER && changed.record() instanceof WaitlistEntry entry) {
                        offers.add(entry.id());
                    } else if (changed.before().orElse(null) instanceof User before
                            && changed.record() instanceof User after
                            && !before.passwordHash().equals(after.passwordHash())) {
                        passwordOwners.add(after.id());
                    }
                });
        if (!(drawEntries.isEmpty() && waitlistEntries.isEmpty() && offers.isEmpty() && reservations.isEmpty())
                || hasMoves()) {
            job.read(state -> recipients
                    .addEvents(state, job.actor(), job.now(), decision.events())
                    .addDisplaced(state, displaced));
        }
    }

    /**
     * Returns whether reservations would move. Such an import must be written as one command, or a later command could
     * close the seats that an earlier one has given to people.
     */
    public boolean hasMoves() {
        return !movedReservations.isEmpty();
    }

    public ImportReport.Displaced counts() {
        return new ImportReport.Displaced(
                drawEntries.size(),
                waitlistEntries.size(),
                offers.size(),
                reservations.size(),
                movedReservations.size(),
                passwordOwners.size(),
                recipients.counts());
    }
}
