package dlsms.http;

import com.google.protobuf.ByteString;
import dlsms.net.gate.Gate;
import dlsms.net.gate.Permit;
import dlsms.service.Blocking;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Problem;
import dlsms.service.grpc.DirectCalls;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.zip.GZIPInputStream;

/**
 * Reads a request body of any content type and decompresses gzip. Until the response is sent, the body counts against a
 * memory limit: the limit for uploads if it contains a spreadsheet, or else the limit for the caller's network address.
 * Only authorized callers may send a spreadsheet.
 */
final class RequestBodies {

    /** The maximum size of a body with a spreadsheet: 32 MiB in Base64, with line breaks. */
    static final int UPLOAD_BYTES_MAX = 45 << 20;

    /** The time limit for receiving a spreadsheet. It allows for the largest one at 1 Mbit/s. */
    private static final long UPLOAD_TIMEOUT_MILLIS = 600_000;

    private static final String BODY_KEY = "body";
    private static final String FILE_KEY = "file";
    private static final Set<String> IDENTITY_ENCODINGS = Set.of("", "identity");
    private static final Set<String> GZIP_ENCODINGS = Set.of("gzip", "x-gzip");

    private final Gate gate;
    private final DirectCalls calls;
    private final Map<String, String> uploadMethodsByPath = new HashMap<>(); // method names by path

    RequestBodies(Gate gate, DirectCalls calls, List<Route> routes) {
        routes.stream().map(Route::binding).filter(HttpBinding::isUpload).forEach(binding -> {
            uploadMethodsByPath.put(binding.path(), binding.name());
            uploadMethodsByPath.put(binding.path() + "/", binding.name());
        });
        this.calls = calls;
        this.gate = gate;
    }

    /** @throws BadInputException if the body is not valid UTF-8 */
    static String text(RoutingContext context) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(bytes(context).getBytes());
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new BadInputException("", "the body is not in UTF-8");
        }
    }

    /**
     * Returns the uploaded file, which was extracted from the request body. The file is removed from the context so
     * that its memory can be freed; a second call returns empty.
     */
    static Optional<ByteString> takeFile(RoutingContext context) {
        return Optional.ofNullable(context.remove(FILE_KEY));
    }

    static boolean isEmpty(RoutingContext context) {
        return bytes(context).length() == 0;
    }

    private static Buffer bytes(RoutingContext context) {
        return Optional.<Buffer>ofNullable(context.get(BODY_KEY)).orElseGet(Buffer::buffer);
    }

    /** Reads the whole body and then calls the next handler. Ignores the body of a GET or HEAD request. */
    void read(RoutingContext context) {
        HttpServerRequest request = context.request();
        String path = context.normalizedPath();
        Optional<String> uploadMethod = request.method() == HttpMethod.POST
                ? Optional.ofNullable(uploadMethodsByPath.get(path))
                : Optional.empty();
        setTimeout(context, uploadMethod.isPresent() ? UPLOAD_TIMEOUT_MILLIS : HttpLimits.REQUEST_TIMEOUT_MILLIS);
        if (request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD) {
            context.next();
            return;
        }
        String encoding = encoding(request);
        if (!IDENTITY_ENCODINGS.contains(encoding) && !GZIP_ENCODINGS.contains(encoding)) {
            context.response().putHeader(HttpHeaderNames.ACCEPT_ENCODING, "gzip, identity");
            String text = "The body has Content-Encoding: " + encoding + ", and only gzip is understood";
            Responses.sendProblem(context, 415, "UNSUPPORTED_MEDIA_TYPE", text);
            return;
        }
        Context eventLoop = context.vertx().getOrCreateContext();
        Optional<Problem> refusal =
                uploadMethod.flatMap(method -> calls.checkAccess(method, MethodCaller.callerOf(context, eventLoop)));
        if (refusal.isPresent()) {
            Responses.sendProblem(context, refusal.get());
            return;
        }
        Permit permit = uploadMethod.isPresent()
                ? gate.permits().acquireUpload()
                : gate.acquireRead(
                        RemoteAddress.of(request), Optional.ofNullable(request.getHeader(CallOrigin.FORWARDED_FOR)));
        context.addEndHandler(ended -> permit.release());
        new BodyReader(context, eventLoop, permit, uploadMethod.isPresent()).begin();
    }

    /** Limits how long an incomplete request can occupy a connection. */
    private static void setTimeout(RoutingContext context, long millis) {
        HttpServerRequest request = context.request();
        boolean mayHaveBody = request.version() == HttpVersion.HTTP_2
                || request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                || request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING);
        if (mayHaveBody && !request.isEnded()) {
            long timerId = context.vertx().setTimer(millis, late -> {
                if (!request.isEnded()) {
                    request.response().reset(); // closes the connection in HTTP/1, only the stream in HTTP/2
                }
            });
            context.addEndHandler(ended -> context.vertx().cancelTimer(timerId));
        }
    }

    private static long contentLength(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaderNames.CONTENT_LENGTH);
        return length == null ? 0 : Long.parseLong(length); // Netty has already rejected anything but a number
    }

    private static String encoding(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader(HttpHeaderNames.CONTENT_ENCODING))
                .map(text -> text.strip().toLowerCase(Locale.ROOT))
                .orElse("");
    }

    /** A body that is being received. */
    private final class BodyReader {

        private static final int CHUNK_BYTES = 64 << 10;

        private final RoutingContext context;
        private final Context eventLoop;
        private final Permit permit;
        private final boolean isUpload;
        private final boolean isCompressed;
        private final int bytesMax;
        private final LongFunction<Optional<Failure.HeapFull>> heapCheck;
        private final Deque<Buffer> chunks = new ArrayDeque<>();
        private final long announcedSize;
        private long size;
        private volatile boolean isRefused;

        BodyReader(RoutingContext context, Context eventLoop, Permit permit, boolean isUpload) {
            this.context = context;
            this.eventLoop = eventLoop;
            this.permit = permit;
            this.announcedSize = contentLength(context.request());
            this.isUpload = isUpload;
            this.heapCheck = isUpload ? calls.heapGuard().beginUpload() : _ -> Optional.empty();
            this.isCompressed = GZIP_ENCODINGS.contains(encoding(context.request()));
            this.bytesMax = isUpload ? UPLOAD_BYTES_MAX : HttpLimits.REQUEST_BYTES_MAX;
        }

        void begin() {
            if (announcedSize > bytesMax) {
                refuseAsTooLarge();
                return;
            }
            context.request()
                    .handler(this::append)
                    .endHandler(all -> end())
                    .exceptionHandler(error -> isRefused = true); // the caller has disconnected; send no response
        }

        private void append(Buffer data) {
            if (isRefused) {
                return;
            }
            size += data.length();
            permit.addBytes(data.length());
            if (chunks.isEmpty() || chunks.getLast().length() + data.length() > CHUNK_BYTES) {
                chunks.add(Buffer.buffer(data.length()));
            }
            chunks.getLast().appendBuffer(data);
            if (size > bytesMax) {
                refuseAsTooLarge();
            } else {
                permit.exceededByteLimit()
                        .<Failure>map(Failure.Busy::of)
                        .or(() -> heapCheck.apply(Math.max(size, announcedSize)))
                        .ifPresent(failure -> refuse(() -> Responses.sendProblem(context, Problem.of(failure))));
            }
        }

        private void end() {
            if (isRefused) {
                return;
            }
            if (isUpload) {
                Blocking.startComputing(this::endUpload); // too much work for the event loop
            } else if (decompress()) {
                Buffer body = chunks.isEmpty() ? Buffer.buffer() : chunks.remove();
                chunks.forEach(body::appendBuffer);
                chunks.clear();
                context.put(BODY_KEY, body).next();
            }
        }

        private void endUpload() {
            if (!decompress()) {
                return;
            }
            try {
                var body = new UploadBody();
                while (!chunks.isEmpty()) {
                    body.add(chunks.remove().getBytes());
                }
                permit.addBytes(body.file().map(ByteString::size).orElse(0)
                        + body.json().length()
                        - size);
                eventLoop.runOnContext(nothing -> {
                    if (!context.response().closed()) {
                        body.file().ifPresent(file -> context.put(FILE_KEY, file));
                        context.put(BODY_KEY, body.json()).next();
                    }
                });
            } catch (BadInputException e) {
                refuse(() -> Responses.sendProblem(context, ProblemJson.of(e)));
            }
        }

        /**
         * Decompresses the received chunks. The size limits also apply to the decompressed body. Returns false if the
         * request was refused.
         */
        private boolean decompress() {
            if (!isCompressed || size == 0) {
                return true;
            }
            ByteString compressed = ByteString.EMPTY;
            while (!chunks.isEmpty()) {
                compressed =
                        compressed.concat(ByteString.copyFrom(chunks.remove().getBytes()));
            }
            permit.addBytes(-size);
            size = 0;
            try (var gzip = new GZIPInputStream(compressed.newInput())) {
                for (byte[] data = gzip.readNBytes(CHUNK_BYTES);
                        data.length > 0 && !isRefused;
                        data = gzip.readNBytes(CHUNK_BYTES)) {
                    append(Buffer.buffer(data));
                }
            } catch (IOException e) {
                String text = "The body has Content-Encoding: gzip, but it is not, or not all of it is there";
                refuse(() -> Responses.sendProblem(context, 400, "BAD_REQUEST", text));
            }
            return !isRefused;
        }

        private void refuseAsTooLarge() {
            refuse(() -> Responses.sendProblem(
                    context, 413, "REQUEST_ENTITY_TOO_LARGE", "The request has more than " + bytesMax + " bytes"));
        }

        private void refuse(Runnable response) {
            if (!isRefused) {
                isRefused = true;
                chunks.clear();
                permit.release(); // at once, so that competing uploads are not refused too
                eventLoop.runOnContext(nothing -> response.run());
            }
        }
    }
}
