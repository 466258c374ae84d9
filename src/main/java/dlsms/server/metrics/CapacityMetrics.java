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
        var upkeep = new AccountMaintenance(gateway);
        gauge(registry, "dlsms.accounts", upkeep, Capacity::users);
        gauge(registry, "dlsms.accounts.expected", upkeep, Capacity::usersExpected);
        gauge(registry, "dlsms.accounts.limit", upkeep, Capacity::usersMax);
        gauge(registry, "dlsms.seats", upkeep, Capacity::seats);
        gauge(registry, "dlsms.seats.limit", upkeep, Capacity::seatsMax);
        gauge(registry, "dlsms.seats.reported", upkeep, Capacity::seatsReported);
        var loans = new LoanBacklog(gateway);
        Gauge.builder("dlsms.keys.overdue", loans::overdueKeys).register(registry);
        Gauge.builder("dlsms.allocations.awaiting.number", loans::awaitingNumber)
                .register(registry);
        return List.of(upkeep::startTasks, loans::countIfDue);
    }

    private static void gauge(
            MeterRegistry registry, String name, AccountMaintenance upkeep, Function<Capacity, Integer> figure) {
        Gauge.builder(name, () -> upkeep.capacity().map(figure).orElse(0)).register(registry);
    }
}
