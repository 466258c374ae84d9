package dlsms.service.grpc;

import dlsms.feature.account.Access;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.net.gate.Gate;
import dlsms.original.OriginalApi;
import dlsms.server.Installations;
import dlsms.server.NodeOption;
import dlsms.server.ServerConfig;
import dlsms.server.V1;
import dlsms.service.OneNode;
import java.util.ArrayList;
import java.util.Map;

/** All services of the product over one node, put together as {@code Server} does it. */
public final class WholeApi {

    private WholeApi() {}

    public static GrpcApi of(OneNode one, Backups backups, Access access, Gate gate, SeatFeed feed) {
        var services = new ArrayList<>(OriginalApi.services(
                one.useCases.seats(),
                one.useCases.reservations(),
                one.useCases.reservationList(),
                one.useCases.waitlist(),
                one.useCases.notices(),
                one.upkeep,
                backups,
                access));
        services.addAll(V1.services(one.useCases, one.upkeep, backups, access, feed, one.audit, one.messageQueues));
        var config = ServerConfig.read(Map.of(NodeOption.ID, "n1"), Map.of());
        services.add(V1.privacy(one.useCases, one.audit, access, Installations.of(config)));
        return new GrpcApi(access.guard(), one.gateway, gate, services, OriginalApi.probe(one.upkeep.operations()));
    }
}
