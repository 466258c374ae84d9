package dlsms.feature.cluster;

import dlsms.core.statemachine.LogTail;
import dlsms.integration.projection.Projection;
import dlsms.service.Gateway;
import java.util.Optional;

/** Bundles the operator services that the APIs use. */
public record Upkeep(
        Operations operations,
        ClusterView cluster,
        Members members,
        Retentions retentions,
        Projections projections,
        StateTime time) {

    /** @param projection the PostgreSQL projection, if the node has one */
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
