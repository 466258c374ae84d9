package dlsms.feature.loans;

import dlsms.core.seat.Allocation;
import dlsms.core.seat.Loan;
import dlsms.core.seat.state.LoanBook;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts once a minute what waits for staff in loans and allocations. One thread calls {@link #look}. */
public final class LoanBacklog {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration BETWEEN_COUNTS = Duration.ofMinutes(1);

    /** One look reads this many loans on the loop's thread, so it sees 50,000 in less than a minute. */
    private static final int LOOKED_AT_MAX = 2_000;

    private final Gateway gateway;
    private CompletableFuture<?> counting = CompletableFuture.completedFuture(null);
    private volatile Instant countedAt = Instant.EPOCH;
    private volatile int overdueKeys;
    private volatile int awaitingNumber;

    // Only the loop's thread touches these two.
    private int countedTo;
    private int overdueSoFar;

    public LoanBacklog(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Counts the next loans if a count is due. It never waits. */
    public void look() {
        Instant now = gateway.now();
        if (counting.isDone() && Duration.between(countedAt, now).abs().compareTo(BETWEEN_COUNTS) >= 0) {
            counting = gateway.read(Call.bySystem("", TIMEOUT).here(0), state -> count(state.loans(), now));
        }
    }

    /** Returns how many loans are over while their key is out or their code is unchanged. Any thread. */
    public int overdueKeys() {
        return overdueKeys;
    }

    /** Returns how many allocations have a public number that two people have yet to enter. Any thread. */
    public int awaitingNumber() {
        return awaitingNumber;
    }

    private boolean count(LoanBook book, Instant now) {
        List<Loan> next = book.loansAfter(countedTo, LOOKED_AT_MAX);
        overdueSoFar += (int) next.stream().filter(loan -> loan.isOverdue(now)).count();
        if (next.size() == LOOKED_AT_MAX) {
            countedTo = next.getLast().number();
            return false;
        }
        overdueKeys = overdueSoFar;
        awaitingNumber = (int)
                book.recentAllocations().filter(each -> awaitsNumber(each, now)).count();
        countedTo = 0;
        overdueSoFar = 0;
        countedAt = now;
        return true;
    }

    private static boolean awaitsNumber(Allocation allocation, Instant now) {
        return !allocation.isDrawn()
                && allocation.makesOffers(now)
                && !now.isBefore(allocation.numberAt(now).time());
    }
}
