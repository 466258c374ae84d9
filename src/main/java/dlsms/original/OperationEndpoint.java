package dlsms.original;

import dlsms.feature.cluster.WriteProbe;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import io.grpc.stub.StreamObserver;

/** Implements the original system's {@code library.OperationService}. */
final class OperationEndpoint extends OperationServiceGrpc.OperationServiceImplBase {

    private final WriteProbe writeProbe;

    OperationEndpoint(WriteProbe writeProbe) {
        this.writeProbe = writeProbe;
    }

    @Override
    public void submitOperation(OperationRequest request, StreamObserver<OperationResponse> observer) {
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
