package dlsms.feature.loans;

import dlsms.core.seat.Loan;
import dlsms.core.seat.state.LoanBook;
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
    private static final Duration BETWEEN_COUNTS = Duration.ofMinutes(1);

    /** The number of loans scanned per main loop call. At this rate, 50,000 loans take less than a minute. */
    private static final int SCANNED_MAX = 2_000;

    private final Gateway gateway;
    private CompletableFuture<?> counting = CompletableFuture.completedFuture(null);
    private volatile Instant countedAt = Instant.EPOCH;
    private volatile int overdueKeys;
    private volatile int awaitingNumber;

    // The progress of the current count. Accessed only by the main loop's thread.
    private int countedTo;
    private int overdueSoFar;

    public LoanBacklog(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Counts the next batch of loans if a count is due. Never blocks. */
    public void countIfDue() {
        Instant now = gateway.now();
        if (counting.isDone() && Duration.between(countedAt, now).abs().compareTo(BETWEEN_COUNTS) >= 0) {
            counting = gateway.read(Call.bySystem("", TIMEOUT).here(0), state -> count(state.loans(), now));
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
        List<Loan> next = book.loansAfter(countedTo, SCANNED_MAX);
        overdueSoFar += (int) next.stream().filter(loan -> loan.isOverdue(now)).count();
        if (next.size() == SCANNED_MAX) {
            countedTo = next.getLast().number();
            return false;
        }
        overdueKeys = overdueSoFar;
        awaitingNumber = (int) book.recentAllocations()
                .filter(each ->
                        each.makesOffers(now) && AllocationView.stage(each, now) == AllocationView.Stage.AWAITS_NUMBER)
                .count();
        countedTo = 0;
        overdueSoFar = 0;
        countedAt = now;
        return true;
    }
}
