package dlsms.feature.cluster;

import dlsms.core.statemachine.LogTail;
import dlsms.integration.projection.Projection;
import dlsms.service.Gateway;
import java.util.Optional;

/** All that operators can do with a cluster, for the edges. Its methods are checked as those of the use cases are. */
public record Upkeep(
        Operations operations,
        ClusterView cluster,
        Members members,
        Retentions retentions,
        Projections projections,
        StateTime time) {

    /** @param projection to PostgreSQL, where there is one */
    public static Upkeep of(Gateway gateway, LogTail log, Optional<Projection> projection) {
        var projections = new Projections(gateway, projection);
        return new Upkeep(
                new Operations(gateway),
                new ClusterView(gateway, log, projections),
                new Members(gateway),
                new Retentions(gateway),
                projections,
                new StateTime(gateway));
    }
}
