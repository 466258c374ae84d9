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
        gauge(registry, "dlsms.accounts", maintenance, Capacity::users);
        gauge(registry, "dlsms.accounts.expected", maintenance, Capacity::usersExpected);
        gauge(registry, "dlsms.accounts.limit", maintenance, Capacity::usersMax);
        gauge(registry, "dlsms.seats", maintenance, Capacity::seats);
        gauge(registry, "dlsms.seats.limit", maintenance, Capacity::seatsMax);
        gauge(registry, "dlsms.seats.reported", maintenance, Capacity::seatsReported);
        var loans = new LoanBacklog(gateway);
        Gauge.builder("dlsms.keys.overdue", loans::overdueKeys).register(registry);
        Gauge.builder("dlsms.allocations.awaiting.number", loans::awaitingNumber)
                .register(registry);
        return List.of(maintenance::startTasks, loans::countIfDue);
    }

    private static void gauge(
            MeterRegistry registry, String name, AccountMaintenance maintenance, Function<Capacity, Integer> figure) {
        Gauge.builder(name, () -> maintenance.capacity().map(figure).orElse(0)).register(registry);
    }
}
