package dlsms.bench;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dlsms.http.Endpoint;
import dlsms.process.RealNode;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Calls any method of one node over HTTP or gRPC. A live stream counts as answered when it starts. Thread-safe. */
final class CallClient implements AutoCloseable {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String site;
    private final ManagedChannel channel;

    /** @param text the response as JSON, or the error */
    record Reply(boolean isOk, Instant start, Instant end, Supplier<String> text) {

        /** @param path field names and list indexes, separated by dots. {@code :last} takes a URL's last segment */
        String valueAt(String path) {
            JsonElement value = JsonParser.parseString(text.get());
            if (value instanceof JsonObject wrapper && wrapper.size() == 1 && !wrapper.has(path.split("[.:]")[0])) {
                value = wrapper.asMap().values().iterator().next(); // the original API wraps records only over gRPC
            }
            for (String part : path.replace(":last", "").split("[.]")) {
                value = value instanceof JsonArray list
                        ? list.get(part.equals("last") ? list.size() - 1 : Integer.parseInt(part))
                        : value.getAsJsonObject().get(part);
                Objects.requireNonNull(value, () -> "%s is not in %.300s".formatted(path, text.get()));
            }
            return path.endsWith(":last") ? value.getAsString().replaceAll(".*/", "") : value.getAsString();
        }
    }

    CallClient(RealNode node) {
        site = "http://" + node.host() + ":" + node.httpPort();
        channel = Grpc.newChannelBuilderForAddress(node.host(), node.grpcPort(), InsecureChannelCredentials.create())
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    Reply call(Endpoint endpoint, Map<String, String> headers, JsonObject request) {
        try {
            return endpoint.route().isPresent()
                    ? callOverHttp(endpoint, headers, request)
                    : callOverGrpc(endpoint, headers, request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Reply callOverHttp(Endpoint endpoint, Map<String, String> headers, JsonObject request) throws IOException {
        HttpRequest.Builder call =
                endpoint.httpRequest(path -> HttpRequest.newBuilder(URI.create(site + path)), request);
        headers.forEach(call::header);
        Instant start = Instant.now();
        HttpResponse<InputStream> response = http.sendAsync(call.build(), HttpResponse.BodyHandlers.ofInputStream())
                .join();
        try (InputStream stream = response.body()) {
            boolean isOk = response.statusCode() < 300;
            byte[] body = isOk && isLive(endpoint) ? new byte[0] : stream.readAllBytes();
            return new Reply(isOk, start, Instant.now(), () -> new String(body, StandardCharsets.UTF_8));
        }
    }

    private static boolean isLive(Endpoint endpoint) {
        return endpoint.method().getName().startsWith("Watch");
    }

    private Reply callOverGrpc(Endpoint endpoint, Map<String, String> headers, JsonObject request) throws IOException {
        var metadata = new Metadata();
        headers.forEach((name, value) -> metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        var withHeaders = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(metadata));
        Message message = endpoint.grpcRequest(request);
        var method = endpoint.grpcMethod();
        Instant start = Instant.now();
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context before = call.attach();
            try {
                Iterator<Message> responses =
                        ClientCalls.blockingServerStreamingCall(withHeaders, method, CallOptions.DEFAULT, message);
                Message first = responses.next();
                while (!isLive(endpoint) && responses.hasNext()) {
                    responses.next();
                }
                return new Reply(true, start, Instant.now(), () -> toJson(first));
            } catch (StatusRuntimeException refused) {
                return new Reply(false, start, Instant.now(), refused::getMessage);
            } finally {
                call.detach(before);
            }
        }
    }

    private static String toJson(Message message) {
        try {
            return JsonFormat.printer()
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        http.shutdownNow();
    }
}
