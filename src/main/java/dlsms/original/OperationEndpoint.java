package dlsms.original;

import dlsms.feature.cluster.Operations;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import io.grpc.stub.StreamObserver;

/** Implements the original system's {@code library.OperationService}. */
final class OperationEndpoint extends OperationServiceGrpc.OperationServiceImplBase {

    private final Operations operations;

    OperationEndpoint(Operations operations) {
        this.operations = operations;
    }

    @Override
    public void submitOperation(OperationRequest request, StreamObserver<OperationResponse> to) {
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
