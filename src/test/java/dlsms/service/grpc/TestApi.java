package dlsms.service.grpc;

import dlsms.feature.account.Access;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.net.gate.Gate;
import dlsms.server.ApiServices;
import dlsms.server.DoctorSetup;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.service.TestNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Wires all gRPC services to one node, as {@code Server} does. */
public final class TestApi {

    private TestApi() {}

    public static GrpcApi of(TestNode one, Backups backups, Access access, Gate gate, SeatFeed feed) {
        var config = ServerConfig.read(Map.of(NodeOption.ID, "n1", NodeOption.DATA, "target"), Map.of());
        var doctor = DoctorSetup.create(
                config,
                one.useCases.gateway(),
                one.upkeep.projections(),
                one.messageQueues,
                access.tokens().fingerprints(),
                (peer, timeout) -> new CompletableFuture<>());
        return new ApiServices(one.useCases, one.upkeep, backups, access, feed, one.audit, one.messageQueues, doctor)
                .api(gate, config);
    }
}
