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
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
    private InputStream body;

    /** Sends a request, and waits for the first keep-alive space. */
    @BeforeEach
    void ask() throws Exception {
        Router router = Router.router(vertx);
        router.get().handler(context -> {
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
        URI there = URI.create("http://127.0.0.1:" + server.actualPort() + "/v1/branches");
        body = client.send(HttpRequest.newBuilder(there).build(), HttpResponse.BodyHandlers.ofInputStream())
                .body();
        assertThat(body.read()).isEqualTo(' ');
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void slowResponseIsPrecededByKeepAliveSpaces() throws Exception {
        answer.get().send(BRANCH);
        answer.get().end(new DirectCalls.Completion(Optional.empty(), "", false));

        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        assertThat(text).isEqualToIgnoringWhitespace("{'id':'main'}");
    }

    @Test
    void failureAfterAKeepAliveSpaceAbortsTheResponse() throws Exception {
        answer.get().end(new DirectCalls.Completion(Optional.of(Problem.of(new Failure.NotNow("away"))), "", false));

        assertThatThrownBy(() -> body.readAllBytes()).isInstanceOf(IOException.class);
    }
}
