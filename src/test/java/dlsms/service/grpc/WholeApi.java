package dlsms.service.grpc;

import dlsms.feature.account.Access;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.net.gate.Gate;
import dlsms.server.ApiServices;
import dlsms.server.NodeOption;
import dlsms.server.ServerConfig;
import dlsms.service.OneNode;
import java.util.Map;

/** Wires all gRPC services to one node, as {@code Server} does. */
public final class WholeApi {

    private WholeApi() {}

    public static GrpcApi of(OneNode one, Backups backups, Access access, Gate gate, SeatFeed feed) {
        return new ApiServices(one.useCases, one.upkeep, backups, access, feed, one.audit, one.messageQueues)
                .api(gate, ServerConfig.read(Map.of(NodeOption.ID, "n1"), Map.of()));
    }
}
