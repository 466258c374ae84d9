package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dlsms.service.Failure;
import dlsms.service.Problem;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import dlsms.wire.v1.Branch;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeepaliveResponderTest {

    private static final Branch BRANCH = Branch.newBuilder().setId("main").build();

    private static final Function<Message, ResponseBody> ENCODE = message -> ResponseBody.of("{'id':'main'}");

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final CompletableFuture<KeepaliveResponder> answer = new CompletableFuture<>();
    private URI address;

    @BeforeEach
    void start() throws Exception {
        Router router = Router.router(vertx);
        router.get("/ready").handler(RoutingContext::end);
        router.route().handler(context -> {
            var thread = vertx.getOrCreateContext();
            var usual = new UnaryResponder(context, thread, new IdentityCache<>(1, ENCODE), ENCODE, 200, false);
            answer.complete(new KeepaliveResponder(context, thread, usual, ENCODE, 1));
        });
        HttpServer server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get();
        address = URI.create("http://127.0.0.1:" + server.actualPort() + "/v1/branches");
    }

    /** Sends a request, and waits for the first keep-alive space. */
    private InputStream ask() throws Exception {
        InputStream body = client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofInputStream())
                .body();
        assertThat(body.read()).isEqualTo(' ');
        return body;
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void slowResponseIsPrecededByKeepAliveSpaces() throws Exception {
        InputStream body = ask();
        answer.get().send(BRANCH);
        answer.get().end(new DirectCalls.Completion(Optional.empty(), "", false));

        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        assertThat(text).isEqualToIgnoringWhitespace("{'id':'main'}");
    }

    @Test
    void failureAfterAKeepAliveSpaceAbortsTheResponse() throws Exception {
        InputStream body = ask();
        answer.get().end(new DirectCalls.Completion(Optional.of(Problem.of(new Failure.NotNow("away"))), "", false));

        assertThatThrownBy(() -> body.readAllBytes()).isInstanceOf(IOException.class);
    }

    @Test
    void slowHeadOverHttp2HasNoBody() throws Exception {
        client.send(HttpRequest.newBuilder(address.resolve("/ready")).build(), BodyHandlers.discarding());
        var pending = client.sendAsync(HttpRequest.newBuilder(address).HEAD().build(), BodyHandlers.ofString());
        KeepaliveResponder responder = answer.get();
        vertx.timer(50).await(); // many keep-alive intervals
        responder.send(BRANCH);
        responder.end(new DirectCalls.Completion(Optional.empty(), "", false));

        var response = pending.get();
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(response.body()).isEmpty();
        assertThat(response.headers().firstValueAsLong("Content-Length"))
                .hasValue(ENCODE.apply(BRANCH).size());
    }
}
