package dlsms.http;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dlsms.original.OriginalRoutes;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import dlsms.service.methods.PublicApi;
import dlsms.wire.library.Library;
import io.grpc.protobuf.ProtoUtils;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way to call a public method. It builds the request from the JSON form of the method's message.
 *
 * @param route the HTTP route, or empty for gRPC
 */
public record Endpoint(MethodDescriptor method, Optional<HttpBinding> route) {

    /** Lists each public method of both APIs once for gRPC and once for each HTTP route. */
    public static List<Endpoint> all() {
        Stream<MethodDescriptor> methods = Stream.concat(PublicApi.v1(), Stream.of(Library.getDescriptor()))
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream());
        Stream<HttpBinding> routes = Stream.concat(
                HttpBinding.all().stream(),
                OriginalRoutes.all(null).stream().map(Route::binding)); // no handler is called
        return Stream.concat(
                        methods.map(method -> new Endpoint(method, Optional.empty())),
                        routes.map(route -> new Endpoint(route.method(), Optional.of(route))))
                .toList();
    }

    String name() {
        return method.getService().getFullName() + "/" + method.getName();
    }

    MethodRule rule() {
        return MethodRules.withExtraRules(Map.of()).of(name());
    }

    /** @param start begins a request for a path with its query */
    public HttpRequest.Builder httpRequest(Function<String, HttpRequest.Builder> start, JsonObject message) {
        HttpBinding binding = route.orElseThrow();
        JsonObject rest = message.deepCopy();
        String path = binding.path();
        for (String field : binding.pathFields()) {
            path = path.replace("{" + field + "}", rest.has(field) ? encoded(rest.remove(field)) : "none");
        }
        if (binding.body().isEmpty()) {
            return start.apply(path + query(rest)).method(binding.verb().name(), HttpRequest.BodyPublishers.noBody());
        }
        JsonElement body =
                binding.body().equals("*") ? rest : rest.asMap().getOrDefault(binding.body(), new JsonObject());
        return start.apply(path)
                .header("Content-Type", "application/json")
                .method(binding.verb().name(), HttpRequest.BodyPublishers.ofString(body.toString()));
    }

    private static String query(JsonObject fields) {
        return fields.entrySet().stream()
                .flatMap(field -> (field.getValue().isJsonArray()
                                ? field.getValue().getAsJsonArray().asList().stream()
                                : Stream.of(field.getValue()))
                        .filter(JsonElement::isJsonPrimitive)
                        .map(value -> field.getKey() + "=" + encoded(value)))
                .collect(Collectors.joining("&", "?", ""));
    }

    private static String encoded(JsonElement value) {
        return URLEncoder.encode(value.getAsString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    public Message grpcRequest(JsonObject message) throws InvalidProtocolBufferException {
        DynamicMessage.Builder request = DynamicMessage.newBuilder(method.getInputType());
        JsonFormat.parser().merge(message.toString(), request);
        return request.build();
    }

    /** Describes the method as a stream, because a unary method can be called like one. */
    public io.grpc.MethodDescriptor<Message, Message> grpcMethod() {
        return io.grpc.MethodDescriptor.newBuilder(
                        ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(method.getInputType())),
                        ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(method.getOutputType())))
                .setType(io.grpc.MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(name())
                .build();
    }

    @Override
    public String toString() {
        return route.map(each -> each.verb() + " " + each.path()).orElse(name());
    }
}
