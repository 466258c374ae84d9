package dlsms.server.metrics;

import dlsms.core.model.state.Capacity;
import dlsms.feature.account.AccountMaintenance;
import dlsms.feature.loans.LoanBacklog;
import dlsms.service.Gateway;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Function;

/** Metrics for account and seat counts relative to their limits, and for loans that need staff attention. */
public final class CapacityMetrics {

    private CapacityMetrics() {}

    /** Registers the metrics, and returns the tasks that the caller must run periodically to update them. */
    public static List<Runnable> register(MeterRegistry registry, Gateway gateway) {
        var maintenance = new AccountMaintenance(gateway);
        registerGauge(registry, "dlsms.accounts", maintenance, Capacity::users);
        registerGauge(registry, "dlsms.accounts.expected", maintenance, Capacity::usersExpected);
        registerGauge(registry, "dlsms.accounts.limit", maintenance, Capacity::usersMax);
        registerGauge(registry, "dlsms.seats", maintenance, Capacity::seats);
        registerGauge(registry, "dlsms.seats.limit", maintenance, Capacity::seatsMax);
        registerGauge(registry, "dlsms.seats.reported", maintenance, Capacity::seatsReported);
        var loanBacklog = new LoanBacklog(gateway);
        Gauge.builder("dlsms.keys.overdue", loanBacklog::overdueKeys).register(registry);
        Gauge.builder("dlsms.allocations.awaiting.number", loanBacklog::awaitingNumber)
                .register(registry);
        return List.of(maintenance::startTasks, loanBacklog::countIfDue);
    }

    private static void registerGauge(
            MeterRegistry registry, String name, AccountMaintenance maintenance, Function<Capacity, Integer> valueOf) {
        Gauge.builder(name, () -> maintenance.capacity().map(valueOf).orElse(0)).register(registry);
    }
}
