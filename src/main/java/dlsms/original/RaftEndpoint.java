package dlsms.original;

import dlsms.feature.cluster.Operations;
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

    private final Operations operations;

    RaftEndpoint(Operations operations) {
        this.operations = operations;
    }

    @Override
    public ServerServiceDefinition bindService() {
        var submit = RaftServiceGrpc.getSubmitOperationMethod();
        var whole = RaftServiceGrpc.getServiceDescriptor();
        var service = ServiceDescriptor.newBuilder(whole.getName())
                .setSchemaDescriptor(whole.getSchemaDescriptor())
                .addMethod(submit)
                .build();
        return ServerServiceDefinition.builder(service)
                .addMethod(submit, ServerCalls.asyncUnaryCall(this::submitOperation))
                .build();
    }

    private void submitOperation(OperationRequest request, StreamObserver<OperationResponse> to) {
        Replies.send(
                to,
                incoming -> operations.probe(
                        incoming.call(request.getRequestId()), request.getOperation(), request.getSourceId()),
                answer -> {
                    var response = OperationResponse.newBuilder()
                            .setSuccess(answer.problem().isEmpty())
                            .setResult(answer.result())
                            .setLeaderId(answer.leader());
                    answer.problem()
                            .ifPresent(why -> response.setReason(why.reason())
                                    .putAllDetails(why.details())
                                    .setWhy(why.text()));
                    return response.build();
                });
    }
}
