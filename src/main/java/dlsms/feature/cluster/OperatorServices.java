package dlsms.feature.cluster;

import dlsms.core.statemachine.LogTail;
import dlsms.integration.projection.Projection;
import dlsms.service.Gateway;
import java.util.Optional;

/** Bundles the operator services that the APIs use. */
public record OperatorServices(
        WriteProbe probe,
        ClusterView cluster,
        Members members,
        RetentionSettings retention,
        Projections projections,
        StateTime stateTime) {

    /** @param projection the PostgreSQL projection, if the node has one */
    public static OperatorServices of(Gateway gateway, LogTail log, Optional<Projection> projection) {
        var projections = new Projections(gateway, projection);
        return new OperatorServices(
                new WriteProbe(gateway),
                new ClusterView(gateway, log, projections),
                new Members(gateway),
                new RetentionSettings(gateway),
                projections,
                new StateTime(gateway));
    }
}
