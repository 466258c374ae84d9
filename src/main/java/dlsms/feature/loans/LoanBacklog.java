package dlsms.feature.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.state.LoanBook;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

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
    private volatile boolean isCounting;
    private volatile Instant lastCountTime = Instant.EPOCH;
    private volatile int overdueKeyCount;
    private volatile int awaitingNumberCount;

    // The progress of the current count. Accessed only by the main loop's thread.
    private int lastCountedLoan;
    private int partialOverdueCount;

    public LoanBacklog(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Counts the next batch of loans if a count is due. Never blocks. */
    public void countIfDue() {
        Instant now = gateway.now();
        if (!isCounting && Duration.between(lastCountTime, now).abs().compareTo(COUNT_INTERVAL) >= 0) {
            isCounting = true;
            Blocking.start(() -> count(now));
        }
    }

    private void count(Instant now) {
        try {
            gateway.read(Call.bySystem("", TIMEOUT).withLocalRead(0), state -> countNextBatch(state.loans(), now));
        } catch (FailureException _) {
            // The next call tries again.
        } finally {
            isCounting = false;
        }
    }

    /** Returns the number of ended loans with an unreturned key or an unchanged code. Thread-safe. */
    public int overdueKeys() {
        return overdueKeyCount;
    }

    /** Returns the number of allocations waiting for two people to enter the draw's public number. Thread-safe. */
    public int awaitingNumber() {
        return awaitingNumberCount;
    }

    private boolean countNextBatch(LoanBook book, Instant now) {
        List<Loan> batch = book.loansAfter(lastCountedLoan, SCAN_LOANS_MAX);
        partialOverdueCount +=
                (int) batch.stream().filter(loan -> loan.isOverdue(now)).count();
        if (batch.size() == SCAN_LOANS_MAX) {
            lastCountedLoan = batch.getLast().number();
            return false;
        }
        overdueKeyCount = partialOverdueCount;
        awaitingNumberCount = (int) book.unarchivedAllocations()
                .filter(each -> each.canMakeOffers(now)
                        && AllocationView.stageAt(each, now) == AllocationView.Stage.AWAITS_NUMBER)
                .count();
        lastCountedLoan = 0;
        partialOverdueCount = 0;
        lastCountTime = now;
        return true;
    }
}
