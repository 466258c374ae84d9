package dlsms.http;

import dlsms.net.gate.Gate;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.service.CallOrigin;
import dlsms.service.Failure;
import dlsms.service.Problem;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Reads a request body of any content type and decompresses gzip. The caller is not authenticated yet, so the bytes
 * count against the per-IP limit until the response is sent.
 */
final class RequestBodies {

    private static final String BODY_KEY = "body";
    private static final Set<String> PLAIN = Set.of("", "identity");
    private static final Set<String> GZIP = Set.of("gzip", "x-gzip");

    private final Gate gate;

    RequestBodies(Gate gate) {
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

    static boolean isEmpty(RoutingContext context) {
        return bytes(context).length() == 0;
    }

    private static Buffer bytes(RoutingContext context) {
        return Optional.<Buffer>ofNullable(context.get(BODY_KEY)).orElseGet(Buffer::buffer);
    }

    /**
     * Reads the whole body and then calls the next handler. Ignores the body of a GET or HEAD request.
     *
     * @param max the maximum body size in bytes
     */
    void read(RoutingContext context, int max) {
        HttpServerRequest request = context.request();
        boolean reads = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
        if (reads || context.get(BODY_KEY) != null) {
            context.next();
            return;
        }
        String encoding = encoding(request);
        if (!PLAIN.contains(encoding) && !GZIP.contains(encoding)) {
            context.response().putHeader(HttpHeaderNames.ACCEPT_ENCODING, "gzip, identity");
            String text = "The body has Content-Encoding: " + encoding + ", and only gzip is understood";
            Responses.problem(context, 415, "UNSUPPORTED_MEDIA_TYPE", text);
            return;
        }
        if (contentLength(request) > max) {
            context.fail(413);
            return;
        }
        Permit permit = gate.read(
                RemoteAddress.address(request), Optional.ofNullable(request.getHeader(CallOrigin.FORWARDED_FOR)));
        context.addEndHandler(over -> permit.giveBack());
        new Reading(context, permit, max).begin();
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
    private static final class Reading {

        private final RoutingContext context;
        private final Permit permit;
        private final int max;
        private final Buffer body = Buffer.buffer();
        private boolean refused;

        Reading(RoutingContext context, Permit permit, int max) {
            this.context = context;
            this.permit = permit;
            this.max = max;
        }

        void begin() {
            context.request()
                    .handler(this::take)
                    .endHandler(all -> end())
                    .exceptionHandler(gone -> refused = true); // the caller has disconnected; send no response
        }

        private void take(Buffer more) {
            if (!refused && hasRoomFor(body.length(), more.length())) {
                body.appendBuffer(more);
            }
        }

        /** Returns whether {@code more} additional bytes are within the limits. If not, sends an error response. */
        private boolean hasRoomFor(int before, int more) {
            permit.hold(more);
            Optional<Limit> full = permit.tooLargeFor();
            if (before + more > max) {
                refused = true;
                context.fail(413);
            } else if (full.isPresent()) {
                refused = true;
                Responses.problem(
                        context, Problem.of(new Failure.Busy(full.get().text())));
            }
            return !refused;
        }

        private void end() {
            if (refused) {
                return;
            }
            if (!GZIP.contains(encoding(context.request()))) {
                proceed(body);
                return;
            }
            try {
                Buffer plain = unpacked();
                if (hasRoomFor(0, plain.length())) {
                    proceed(plain);
                }
            } catch (IOException e) {
                String text = "The body has Content-Encoding: gzip, but it is not, or not all of it is there";
                Responses.problem(context, 400, "BAD_REQUEST", text);
            }
        }

        private void proceed(Buffer whole) {
            context.put(BODY_KEY, whole);
            context.next();
        }

        /** Decompresses at most one byte more than allowed, which is enough to detect a body that is too long. */
        private Buffer unpacked() throws IOException {
            if (body.length() == 0) {
                return body;
            }
            try (var gzip = new GZIPInputStream(new ByteArrayInputStream(body.getBytes()))) {
                return Buffer.buffer(gzip.readNBytes(max + 1));
            }
        }
    }
}
