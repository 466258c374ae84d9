package dlsms.http;

import com.google.gson.JsonObject;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dlsms.service.grpc.GrpcTestNode;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** Calls an {@link Endpoint} of a node in the test's JVM. */
final class ApiMethodInvoker implements AutoCloseable {

    private final WebNode node;
    private final GrpcTestNode grpc;

    ApiMethodInvoker(WebNode node) {
        this.node = node;
        this.grpc = GrpcTestNode.forNode(node.testNode);
    }

    /** @param text the response; for a stream over HTTP it is empty */
    record Response(boolean isOk, boolean isForbidden, String text) {}

    Response call(Endpoint endpoint, JsonCalls caller, JsonObject request) throws IOException {
        return endpoint.route().isPresent()
                ? callOverHttp(endpoint, caller, request)
                : callOverGrpc(endpoint, caller, request);
    }

    private Response callOverHttp(Endpoint endpoint, JsonCalls caller, JsonObject request) throws IOException {
        HttpResponse<InputStream> response = node.open(endpoint.httpRequest(caller::request, request));
        try (InputStream body = response.body()) {
            boolean isOk = response.statusCode() < 300;
            return new Response(
                    isOk,
                    response.statusCode() == 403,
                    isOk && endpoint.method().isServerStreaming()
                            ? ""
                            : new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private Response callOverGrpc(Endpoint endpoint, JsonCalls caller, JsonObject request)
            throws InvalidProtocolBufferException {
        Message message = endpoint.grpcRequest(request);
        try (Context.CancellableContext stream = Context.current().withCancellation()) {
            Context before = stream.attach();
            try {
                return new Response(
                        true,
                        false,
                        ClientCalls.blockingServerStreamingCall(
                                        grpc.anonymous()
                                                .withToken(caller.token())
                                                .channel(),
                                        endpoint.grpcMethod(),
                                        CallOptions.DEFAULT,
                                        message)
                                .next()
                                .toString());
            } catch (StatusRuntimeException refused) {
                return new Response(
                        false, refused.getStatus().getCode() == Status.Code.PERMISSION_DENIED, refused.getMessage());
            } finally {
                stream.detach(before);
            }
        }
    }

    @Override
    public void close() {
        grpc.close();
    }
}
