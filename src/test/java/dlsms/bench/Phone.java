package dlsms.bench;

import dlsms.bench.StudentPage.Request;
import dlsms.bench.StudentPage.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A signed-in student's browser. It retries and reconnects as api.js and live.js do. Confined to the event loop. */
final class Phone implements StudentPage.Network {
    /** The page waits this long for a tap. It gives up on a read sooner, but slow reads should be measured. */
    static final int TIMEOUT_SECONDS = 30;

    private static final int ATTEMPTS_MAX = 3;
    private static final int RETRY_MILLIS = 300;
    private static final int RETRY_MILLIS_MAX = 1_500;
    private static final Pattern RETRY_AFTER = Pattern.compile("\"retry_after_ms\":([0-9]+)");
    private static final int RECONNECT_MILLIS = 1_000;
    private static final int REFUSED_STREAM_MILLIS = 3_000;

    /** An upper bound for what precedes a stream's first event: the gzip header and the reconnection delay. */
    private static final int PREAMBLE_BYTES = 64;

    private static final Http2Headers BROWSER_HEADERS = new DefaultHttp2Headers()
            .scheme("https")
            .authority("localhost")
            .add("user-agent", "Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0.0.0 Mobile Safari/537.36")
            .add("accept", "*/*")
            .add("accept-encoding", "gzip, deflate, br, zstd")
            .add("accept-language", "en-US,en;q=0.9")
            .add("sec-fetch-site", "same-origin")
            .add("sec-fetch-mode", "cors")
            .add("sec-fetch-dest", "empty");

    private final Http2Link.Target target;
    private final InetAddress address;
    private final String cookie;
    private final Traffic traffic;
    private final boolean isRecorded;
    private Optional<Http2Link> link = Optional.empty();
    private boolean isClosed;

    /** The key of a tap whose outcome is unknown. The next tap reuses it. */
    private Optional<UUID> unanswered = Optional.empty();

    Phone(Http2Link.Target target, InetAddress address, String token, Traffic traffic, boolean isRecorded) {
        this.target = target;
        this.address = address;
        this.cookie = "dlsms_session=" + token;
        this.traffic = traffic;
        this.isRecorded = isRecorded;
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        Http2Headers headers = headers(request);
        UUID key = unanswered.orElseGet(UUID::randomUUID);
        if (!request.body().isEmpty()) {
            headers.add("content-type", "application/json")
                    .addInt("content-length", request.body().length())
                    .add("idempotency-key", key.toString());
        }
        var result = new CompletableFuture<Response>();
        attempt(headers, request, 1, result);
        return counted(request.path(), result).thenApply(response -> {
            if (request.isPersistent()) {
                unanswered = response.isFailure() ? Optional.of(key) : Optional.empty();
            }
            if (isRecorded && request.path().startsWith("/v1/")) {
                traffic.record(response);
            }
            return response;
        });
    }

    private Http2Headers headers(Request request) {
        Http2Headers headers =
                new DefaultHttp2Headers(false).method(request.method()).path(request.path());
        headers.add(BROWSER_HEADERS).add("cookie", cookie);
        request.headers().forEach(headers::set);
        return headers;
    }

    private void attempt(Http2Headers headers, Request request, int number, CompletableFuture<Response> result) {
        transmit(headers, request.body(), new Body(response -> {
            boolean isPassing = response.status() == 0 || response.status() == 503;
            boolean persists =
                    request.isPersistent() && (isPassing || response.text().contains("\"BUSY\""));
            if (!result.isDone() && (persists || isPassing && number < ATTEMPTS_MAX)) {
                int backoff = Math.min(RETRY_MILLIS * number, RETRY_MILLIS_MAX);
                int pause = persists ? Math.max((int) (backoff * (0.5 + Math.random())), delay(response)) : backoff;
                retry(pause, () -> attempt(headers, request, number + 1, result));
            } else {
                result.complete(response);
            }
        }));
    }

    private static int delay(Response response) {
        var found = RETRY_AFTER.matcher(response.text());
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }

    /** Limits the time of a call, and counts its failure. */
    private CompletableFuture<Response> counted(String path, CompletableFuture<Response> call) {
        var timeout = target.loop().schedule(() -> call.complete(Response.NONE), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return call.thenApply(response -> {
            timeout.cancel(false);
            if (response.isFailure() && !isClosed) {
                traffic.fail(path, response);
            }
            return response;
        });
    }

    @Override
    public CompletableFuture<?> watch(String path, Runnable resumed) {
        return watch(path, resumed, Map.of());
    }

    private CompletableFuture<?> watch(String path, Runnable resumed, Map<String, String> resumption) {
        var events = new Events(path, resumed);
        var request = new Request("GET", path, resumption, "", false);
        transmit(headers(request).set("accept", "text/event-stream"), "", events);
        // A resumed stream may have nothing to report.
        events.awaitedBytes = resumption.isEmpty() ? PREAMBLE_BYTES : 0;
        return counted(path, events.begun);
    }

    private void retry(int millis, Runnable request) {
        if (!isClosed) {
            traffic.retries += 1;
            target.loop().schedule(request, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void transmit(Http2Headers headers, String body, Http2Link.Receiver receiver) {
        if (!isClosed) {
            traffic.requests += 1;
            link = link.filter(Http2Link::isUsable).or(() -> Optional.of(new Http2Link(target, address)));
            link.orElseThrow().send(headers, body, receiver);
        }
    }

    void close() {
        isClosed = true;
        link.ifPresent(Http2Link::close);
    }

    /** Collects a response. */
    private final class Body implements Http2Link.Receiver {
        private final Consumer<Response> done;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int status;
        private String index = "0";
        private boolean isCompressed;

        private Body(Consumer<Response> done) {
            this.done = done;
        }

        @Override
        public void onHeaders(Http2Headers headers) {
            status = Integer.parseInt(headers.status().toString());
            index = headers.get("x-dlsms-index", "0").toString();
            isCompressed = headers.contains("content-encoding");
        }

        @Override
        public void onData(ByteBuf data) {
            traffic.bytes += data.readableBytes();
            bytes.writeBytes(ByteBufUtil.getBytes(data));
        }

        @Override
        public void onEnd(boolean isComplete) {
            done.accept(isComplete ? new Response(status, index, isCompressed, bytes.toByteArray()) : Response.NONE);
        }
    }

    /** Reads a live stream, and replaces it when it ends. Only the recorded phone decodes the events. */
    private final class Events implements Http2Link.Receiver {
        private final String path;
        private final Runnable resumed;
        private final CompletableFuture<Response> begun = new CompletableFuture<>();
        private final Body start = new Body(begun::complete);
        private final Consumer<ByteBuf> decoder = isRecorded ? traffic.recordStream() : data -> {};
        private long awaitedBytes;

        private Events(String path, Runnable resumed) {
            this.resumed = resumed;
            this.path = path;
        }

        @Override
        public void onHeaders(Http2Headers headers) {
            start.onHeaders(headers);
        }

        @Override
        public void onData(ByteBuf data) {
            if (start.status != 200) {
                start.onData(data);
                return;
            }
            traffic.bytes += data.readableBytes();
            awaitedBytes -= data.readableBytes();
            decoder.accept(data);
            if (awaitedBytes < 0 && !begun.isDone()) {
                start.onEnd(true);
            }
        }

        @Override
        public void onEnd(boolean isComplete) {
            boolean isRefused = start.status > 200;
            start.onEnd(isComplete && isRefused);
            Map<String, String> resumption =
                    awaitedBytes <= 0 ? Map.of("last-event-id", traffic.lastEventId()) : Map.of();
            int pause = isRefused ? REFUSED_STREAM_MILLIS : RECONNECT_MILLIS;
            retry(pause, () -> watch(path, resumed, resumption).thenRun(resumed));
        }
    }
}
