package dlsms.original;

import dlsms.feature.cluster.WriteProbe;
import dlsms.service.grpc.Replies;
import dlsms.wire.raft.OperationRequest;
import dlsms.wire.raft.OperationResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

/**
 * Implements SubmitOperation, the only method of {@code raft.RaftService} that clients may call. The other methods are
 * available only on the peer port.
 */
final class RaftEndpoint implements BindableService {

    private final WriteProbe writeProbe;

    RaftEndpoint(WriteProbe writeProbe) {
        this.writeProbe = writeProbe;
    }

    @Override
    public ServerServiceDefinition bindService() {
        var submitMethod = RaftServiceGrpc.getSubmitOperationMethod();
        var fullService = RaftServiceGrpc.getServiceDescriptor();
        var service = ServiceDescriptor.newBuilder(fullService.getName())
                .setSchemaDescriptor(fullService.getSchemaDescriptor())
                .addMethod(submitMethod)
                .build();
        return ServerServiceDefinition.builder(service)
                .addMethod(submitMethod, ServerCalls.asyncUnaryCall(this::submitOperation))
                .build();
    }

    private void submitOperation(OperationRequest request, StreamObserver<OperationResponse> observer) {
        Replies.send(observer, context -> {
            WriteProbe.ProbeResult answer = writeProbe.probe(
                    context.call(request.getRequestId()), request.getOperation(), request.getSourceId());
            var response = OperationResponse.newBuilder()
                    .setSuccess(answer.problem().isEmpty())
                    .setResult(answer.result())
                    .setLeaderId(answer.leader());
            answer.problem()
                    .ifPresent(problem -> response.setReason(problem.reason())
                            .putAllDetails(problem.details())
                            .setWhy(problem.text()));
            return response.build();
        });
    }
}
