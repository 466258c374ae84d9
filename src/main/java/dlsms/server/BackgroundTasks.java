package dlsms.server;

import dlsms.feature.cluster.Bootstrap;
import dlsms.feature.cluster.ExpiryScheduler;
import dlsms.feature.cluster.LevelRaiser;
import dlsms.feature.cluster.SampleRules;
import dlsms.feature.cluster.StateComparison;
import dlsms.feature.doctor.DailyChecks;
import dlsms.feature.doctor.LiveCluster;
import dlsms.feature.notices.NoticeList;
import dlsms.feature.presence.ScreenMonitor;
import dlsms.feature.privacy.NameSweeper;
import dlsms.feature.settings.TimeZones;
import dlsms.integration.auth.Passwords;
import dlsms.server.config.ServerConfig;
import dlsms.server.conversion.ReturningMember;
import dlsms.server.metrics.CapacityMetrics;
import dlsms.service.Gateway;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A node's background tasks: cluster initialization, upgrades, deadlines, retention and health checks. */
final class BackgroundTasks {

    private final ServerConfig config;
    private final Gateway gateway;
    private final CloseableStack closeables;
    private final Bootstrap bootstrap;

    BackgroundTasks(ServerConfig config, Gateway gateway, Passwords passwords, CloseableStack closeables) {
        this.config = config;
        this.gateway = gateway;
        this.closeables = closeables;
        this.bootstrap = closeables.register(new Bootstrap(gateway, () -> initialData(passwords)));
    }

    void start(Replica replica, NoticeList notices, MeterRegistry registry) {
        var levelRaiser = new LevelRaiser(gateway, replica.links()::reports);
        var checks = new ArrayList<Runnable>(List.of(
                new StateComparison(gateway, replica.links()::reports, replica.divergenceFuture())::compareStates,
                levelRaiser::raiseIfPossible,
                new TimeZones(gateway)::renewIfDue,
                new ScreenMonitor(gateway)::checkScreens,
                new ErasureRepeater(gateway, config.dataDir())::repeatErasures,
                () -> ReturningMember.deleteOldDatabase(
                        config.dataDir(), gateway.machine().level())));
        checks.addAll(CapacityMetrics.register(registry, gateway));
        if (config.loadsSampleData()) {
            checks.add(new SampleRules(gateway)::proposeMissing);
        }
        closeables.register(new PeriodicChecks(checks)).start();
        closeables.register(new ExpiryScheduler(gateway)).start();
        closeables.register(new NameSweeper(gateway, notices)).start();
        bootstrap.start();
    }

    /** Starts the daily checks on their own thread, because they block while waiting for other servers. */
    void startDailyChecks(LiveCluster cluster, Optional<DailyChecks.Operator> operatorMailer) {
        var dailyChecks = new DailyChecks(
                config.id().value(),
                cluster,
                cluster.doctor().history(),
                config.dataDir(),
                operatorMailer,
                Instant.now());
        closeables
                .register(new PeriodicChecks(List.of(() -> dailyChecks.runIfDue(Instant.now()))))
                .start(DailyChecks.INTERVAL, DailyChecks.INTERVAL);
    }

    private Bootstrap.InitialData initialData(Passwords passwords) {
        return new Bootstrap.InitialData(
                config.loadsSampleData(),
                config.access()
                        .firstStaff()
                        .map(staff -> new Bootstrap.FirstStaff(
                                staff.studentId(), staff.studentId(), hash(passwords, staff.password()))));
    }

    private static String hash(Passwords passwords, String password) {
        return passwords
                .hash(Passwords.Lane.FIRST, password, Optional.empty())
                .orElseThrow()
                .join();
    }
}
