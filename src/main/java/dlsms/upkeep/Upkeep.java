package dlsms.upkeep;

import dlsms.messages.MessageQueues;
import dlsms.projection.OutboxSearch;
import dlsms.projection.Projection;
import dlsms.service.Gateway;
import dlsms.service.SeatVisitors;
import dlsms.statemachine.LogTail;
import java.util.Optional;

/** All that operators can do with a cluster, for the edges. Its methods are checked as those of the use cases are. */
public record Upkeep(
        Operations operations,
        ClusterView cluster,
        Members members,
        Retentions retentions,
        Projections projections,
        AuditLog audit,
        SeatStays stays,
        StateTime time,
        MessageQueues messages) {

    /** @param projection to PostgreSQL, where there is one */
    public static Upkeep of(
            Gateway gateway,
            LogTail log,
            OutboxSearch outbox,
            Optional<Projection> projection,
            MessageQueues messages) {
        var projections = new Projections(gateway, projection);
        var audit = new AuditLog(gateway, projections, outbox);
        return new Upkeep(
                new Operations(gateway),
                new ClusterView(gateway, log, projections),
                new Members(gateway),
                new Retentions(gateway),
                projections,
                audit,
                new SeatStays(new SeatVisitors(gateway), audit),
                new StateTime(gateway),
                messages);
    }
}
