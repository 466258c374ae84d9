package dlsms.feature.imports;

import dlsms.core.rules.Decision;
import dlsms.core.rules.DisplacedRequests;
import dlsms.core.seat.Cause;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.WaitlistId;
import java.util.HashSet;
import java.util.Set;

/** Counts the requests that an import's commands would displace, each once. Not thread-safe. */
final class DisplacedCounter {

    private final Set<Integer> drawEntries = new HashSet<>();
    private final Set<WaitlistId> waitlistEntries = new HashSet<>();
    private final Set<WaitlistId> offers = new HashSet<>();

    void add(ImportJob job, Decision decision) {
        DisplacedRequests displaced = job.read(state -> DisplacedRequests.of(state, job.now(), decision.events()));
        drawEntries.addAll(displaced.drawEntryNumbers());
        waitlistEntries.addAll(displaced.waitlistEntryIds());
        decision.events().stream().flatMap(event -> event.changed().stream()).forEach(changed -> {
            if (changed.cause() == Cause.OFFER_OVER && changed.record() instanceof WaitlistEntry entry) {
                offers.add(entry.id());
            }
        });
    }

    ImportReport.Displaced counts() {
        return new ImportReport.Displaced(drawEntries.size(), waitlistEntries.size(), offers.size());
    }
}
