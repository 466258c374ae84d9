package dlsms.server;

import dlsms.seat.Capacity;
import dlsms.service.Gateway;
import dlsms.upkeep.AccountUpkeep;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Function;

/** Reports how full the cluster is. */
final class CapacityMetrics {

    private CapacityMetrics() {}

    /** Returns the upkeep that measures it. The caller makes it look. */
    static AccountUpkeep watch(MeterRegistry registry, Gateway gateway) {
        var upkeep = new AccountUpkeep(gateway);
        gauge(registry, "dlsms.accounts", upkeep, Capacity::users);
        gauge(registry, "dlsms.accounts.expected", upkeep, Capacity::usersExpected);
        gauge(registry, "dlsms.accounts.limit", upkeep, Capacity::usersMax);
        gauge(registry, "dlsms.seats", upkeep, Capacity::seats);
        gauge(registry, "dlsms.seats.limit", upkeep, Capacity::seatsMax);
        return upkeep;
    }

    private static void gauge(
            MeterRegistry registry, String name, AccountUpkeep upkeep, Function<Capacity, Integer> figure) {
        Gauge.builder(name, () -> upkeep.capacity().map(figure).orElse(0)).register(registry);
    }
}
