package dlsms.feature.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.state.LoanBook;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Counts, once a minute, the loans and allocations that need action by staff. Only one thread may call {@link
 * #countIfDue}.
 */
public final class LoanBacklog {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration COUNT_INTERVAL = Duration.ofMinutes(1);

    /** The number of loans scanned per main loop call. At this rate, 50,000 loans take less than a minute. */
    private static final int SCAN_LOANS_MAX = 2_000;

    private final Gateway gateway;
    private CompletableFuture<?> countTask = CompletableFuture.completedFuture(null);
    private volatile Instant countedAt = Instant.EPOCH;
    private volatile int overdueKeys;
    private volatile int awaitingNumber;

    // The progress of the current count. Accessed only by the main loop's thread.
    private int lastCountedLoan;
    private int partialOverdueCount;

    public LoanBacklog(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Counts the next batch of loans if a count is due. Never blocks. */
    public void countIfDue() {
        Instant now = gateway.now();
        if (countTask.isDone() && Duration.between(countedAt, now).abs().compareTo(COUNT_INTERVAL) >= 0) {
            countTask = gateway.read(Call.bySystem("", TIMEOUT).withLocalRead(0), state -> count(state.loans(), now));
        }
    }

    /** Returns the number of ended loans with an unreturned key or an unchanged code. Thread-safe. */
    public int overdueKeys() {
        return overdueKeys;
    }

    /** Returns the number of allocations waiting for two people to enter the draw's public number. Thread-safe. */
    public int awaitingNumber() {
        return awaitingNumber;
    }

    private boolean count(LoanBook book, Instant now) {
        List<Loan> next = book.loansAfter(lastCountedLoan, SCAN_LOANS_MAX);
        partialOverdueCount +=
                (int) next.stream().filter(loan -> loan.isOverdue(now)).count();
        if (next.size() == SCAN_LOANS_MAX) {
            lastCountedLoan = next.getLast().number();
            return false;
        }
        overdueKeys = partialOverdueCount;
        awaitingNumber = (int) book.recentAllocations()
                .filter(each -> each.canMakeOffers(now)
                        && AllocationView.stage(each, now) == AllocationView.Stage.AWAITS_NUMBER)
                .count();
        lastCountedLoan = 0;
        partialOverdueCount = 0;
        countedAt = now;
        return true;
    }
}
