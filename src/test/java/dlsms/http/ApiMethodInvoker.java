package dlsms.http;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dlsms.original.OriginalRoutes;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import dlsms.service.methods.PublicApi;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists each public method of both APIs once for gRPC and once for each HTTP route, and calls it in that way. */
final class ApiMethodInvoker implements AutoCloseable {

    private final WebNode node;
    private final GrpcTestNode grpc;

    ApiMethodInvoker(WebNode node) {
        this.node = node;
        this.grpc = GrpcTestNode.forNode(node.testNode);
    }

    /** @param route the HTTP route, or empty for gRPC */
    record Endpoint(MethodDescriptor method, Optional<HttpBinding> route) {

        String name() {
            return method.getService().getFullName() + "/" + method.getName();
        }

        MethodRule rule() {
            return MethodRules.withExtraRules(Map.of()).of(name());
        }

        @Override
        public String toString() {
            return route.map(each -> each.verb() + " " + each.path()).orElse(name());
        }
    }

    /** @param text the response; for a stream over HTTP it is empty */
    record Response(boolean isOk, boolean isForbidden, String text) {}

    List<Endpoint> endpoints() {
        Stream<MethodDescriptor> methods = Stream.concat(
                        PublicApi.v1(), Stream.of(dlsms.wire.library.Library.getDescriptor()))
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream());
        Stream<HttpBinding> routes = Stream.concat(
                HttpBinding.all().stream(),
                OriginalRoutes.all(grpc.api.directCalls(new NoOpInterceptor())).stream()
                        .map(Route::binding));
        return Stream.concat(
                        methods.map(method -> new Endpoint(method, Optional.empty())),
                        routes.map(route -> new Endpoint(route.method(), Optional.of(route))))
                .toList();
    }

    private static final class NoOpInterceptor implements ServerInterceptor {

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return next.startCall(call, headers);
        }
    }

    Response call(Endpoint endpoint, JsonCalls caller, JsonObject request) throws IOException {
        return endpoint.route().isPresent()
                ? callOverHttp(endpoint.route().get(), caller, request.deepCopy())
                : callOverGrpc(endpoint, caller, request);
    }

    private Response callOverHttp(HttpBinding route, JsonCalls caller, JsonObject request) throws IOException {
        String path = route.path();
        for (String field : route.pathFields()) {
            path = path.replace("{" + field + "}", request.has(field) ? encoded(request.remove(field)) : "none");
        }
        HttpRequest.Builder call;
        if (route.body().isEmpty()) {
            String query = request.entrySet().stream()
                    .filter(each -> each.getValue().isJsonPrimitive())
                    .map(each -> each.getKey() + "=" + encoded(each.getValue()))
                    .collect(Collectors.joining("&", "?", ""));
            call = caller.request(path + query).method(route.verb().name(), HttpRequest.BodyPublishers.noBody());
        } else {
            JsonElement body =
                    route.body().equals("*") ? request : request.asMap().getOrDefault(route.body(), new JsonObject());
            call = caller.request(path)
                    .header("Content-Type", "application/json")
                    .method(route.verb().name(), HttpRequest.BodyPublishers.ofString(body.toString()));
        }
        HttpResponse<InputStream> response = node.open(call);
        try (InputStream body = response.body()) {
            boolean isOk = response.statusCode() < 300;
            return new Response(
                    isOk,
                    response.statusCode() == 403,
                    isOk && route.isStreaming() ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static String encoded(JsonElement value) {
        return URLEncoder.encode(value.getAsString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Response callOverGrpc(Endpoint endpoint, JsonCalls caller, JsonObject request)
            throws InvalidProtocolBufferException {
        DynamicMessage.Builder message =
                DynamicMessage.newBuilder(endpoint.method().getInputType());
        JsonFormat.parser().merge(request.toString(), message);
        var method = io.grpc.MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(message.getDefaultInstanceForType()),
                        ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(
                                endpoint.method().getOutputType())))
                .setType(io.grpc.MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(endpoint.name())
                .build();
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
                                        method,
                                        CallOptions.DEFAULT,
                                        message.build())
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
