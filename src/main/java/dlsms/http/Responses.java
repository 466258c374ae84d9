package dlsms.http;

import com.google.api.HttpBody;
import com.google.gson.JsonObject;
import dlsms.service.Problem;
import io.netty.handler.codec.DateFormatter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Date;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;

/** Writes complete HTTP responses. Must be called on the event loop. */
public final class Responses {

    static final String JSON = "application/json";
    static final String HTML = "text/html; charset=utf-8";

    /** The Cache-Control value for a URL that changes whenever its content does. */
    static final String CACHE_FOREVER = "public, max-age=31536000, immutable";

    private static final int MILLIS_PER_SECOND = 1_000;

    private static volatile DateHeader cachedDateHeader = new DateHeader(0, "");

    private record DateHeader(long epochSecond, CharSequence text) {}

    /** The content security policy of pictures. It stops an SVG opened as a page from running or loading anything. */
    private static final String PICTURE_SECURITY_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; sandbox";

    private static final int CHUNK_BYTES = 64 << 10;

    private Responses() {}

    /** Sets the Date header from this machine's clock. */
    static void setDate(HttpServerResponse response) {
        var now = new Date();
        DateHeader date = cachedDateHeader;
        if (date.epochSecond() != now.getTime() / MILLIS_PER_SECOND) {
            date = new DateHeader(
                    now.getTime() / MILLIS_PER_SECOND, HttpHeaders.createOptimized(DateFormatter.format(now)));
            cachedDateHeader = date;
        }
        response.putHeader(HttpHeaders.DATE, date.text());
    }

    static void sendProblem(RoutingContext context, Problem problem) {
        HttpServerResponse response = context.response();
        if (problem.retryMillis() > 0) {
            setRetryAfter(context, (problem.retryMillis() + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND);
        }
        if (problem.kind() == Problem.Kind.UNAUTHENTICATED) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        sendError(context, ProblemJson.httpStatus(problem), ProblemJson.toJson(problem), problem.text());
    }

    /** Sends an error that occurred before the request was routed to a method. */
    static void sendProblem(RoutingContext context, int status, String reason, String text) {
        sendError(context, status, ProblemJson.toJson(status, reason, text), text);
    }

    private static void setRetryAfter(RoutingContext context, long seconds) {
        context.response().putHeader(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
    }

    private static void sendError(RoutingContext context, int status, String problem, String text) {
        if (status == 503 && !context.response().headers().contains(HttpHeaders.RETRY_AFTER)) {
            setRetryAfter(context, 1); // a leader may be elected by then, or another node may answer
        }
        if (ErrorPage.isEnabled(context)) {
            context.response()
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .putHeader("Content-Security-Policy", ErrorPage.SECURITY_POLICY);
            send(context, status, HTML, ResponseBody.of(ErrorPage.render(context, status, text)));
        } else if (isV1(context.request())) {
            sendJson(context, status, ProblemJson.CONTENT_TYPE, problem);
        } else {
            sendJson(context, status, JSON, originalFormatError(text));
        }
    }

    /**
     * Returns whether the request is for the current API. On all other paths, clients expect errors in the format of
     * {@link #originalFormatError}.
     */
    static boolean isV1(HttpServerRequest request) {
        return request.path().startsWith("/v1/");
    }

    /** Returns whether the browser uses TLS, either to this node or to a proxy in front of it. */
    public static boolean isSecure(HttpServerRequest request) {
        return request.isSSL() || "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto"));
    }

    /** Creates an HttpOnly, SameSite=Strict cookie. */
    public static Cookie cookie(RoutingContext context, String name, String text) {
        return Cookie.cookie(name, text)
                .setHttpOnly(true)
                .setSecure(isSecure(context.request()))
                .setSameSite(CookieSameSite.STRICT);
    }

    /** Returns an error in the original system's format. */
    static String originalFormatError(String text) {
        var error = new JsonObject();
        error.addProperty("error", text);
        return error.toString();
    }

    static void sendJson(RoutingContext context, int status, String type, String text) {
        context.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        send(context, status, type, ResponseBody.of(text));
    }

    /** Sends a cacheable response, or 304 Not Modified if the client already has the current version. */
    static void sendCacheable(RoutingContext context, String type, ResponseBody content, String cacheControl) {
        HttpServerResponse response = context.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, cacheControl)
                .putHeader(HttpHeaders.ETAG, content.etag());
        String ifNoneMatch = context.request().getHeader(HttpHeaders.IF_NONE_MATCH);
        if (ifNoneMatch != null && (ifNoneMatch.equals("*") || ifNoneMatch.contains(content.etag()))) {
            response.setStatusCode(304).end();
        } else {
            send(context, 200, type, content);
        }
    }

    static void send(RoutingContext context, int status, String type, ResponseBody content) {
        HttpServerResponse response = context.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader("X-Content-Type-Options", "nosniff");
        response.headers().add(HttpHeaders.VARY, "Accept-Encoding");
        boolean usesGzip = content.isWorthCompressing() && acceptsGzip(context);
        if (usesGzip) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        int length = usesGzip ? content.gzip().length() : content.size();
        response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(length));
        if (isHead(context)) {
            response.end();
        } else if (usesGzip || length <= JsonBytes.UNCOMPRESSED_BYTES_MAX) {
            response.end(usesGzip ? content.gzip() : content.plain());
        } else {
            writeUncompressed(content.parts().iterator(), response).onSuccess(_ -> response.end());
        }
    }

    /** Returns whether the response must have no body. Vert.x leaves it out over HTTP/1.1, but not over HTTP/2. */
    static boolean isHead(RoutingContext context) {
        return context.request().method() == HttpMethod.HEAD;
    }

    /** Writes one part at a time, and lets the event loop serve other connections in between. */
    static Future<Void> writeUncompressed(Iterator<BodyPart> parts, HttpServerResponse response) {
        if (!parts.hasNext()) {
            return Future.succeededFuture();
        }
        Context loop = Vertx.currentContext();
        return response.write(Buffer.buffer(parts.next().uncompressed()))
                .compose(_ -> Future.<Void>future(resumed -> loop.runOnContext(resumed::complete)))
                .compose(_ -> writeUncompressed(parts, response));
    }

    /** Starts a chunked response and tells proxies not to buffer it. */
    static void beginChunked(HttpServerResponse response, String type) {
        response.setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Accel-Buffering", "no");
    }

    /**
     * Sends a picture inline, or any other file as a download. Pictures may be cached forever, because a picture's URL
     * contains the hash of its content.
     */
    static void sendFile(RoutingContext context, HttpBody file) {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return; // the caller has disconnected
        }
        if (isPicture(file)) {
            response.putHeader(HttpHeaders.CACHE_CONTROL, CACHE_FOREVER)
                    .putHeader("Content-Security-Policy", PICTURE_SECURITY_POLICY);
        } else {
            response.putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment");
        }
        response.putHeader(HttpHeaders.CONTENT_TYPE, file.getContentType())
                .putHeader(
                        HttpHeaders.CONTENT_LENGTH,
                        Integer.toString(file.getData().size()))
                .putHeader("X-Content-Type-Options", "nosniff");
        if (isHead(context)) {
            response.end();
        } else {
            sendChunksFrom(0, file, response);
        }
    }

    static boolean isPicture(HttpBody file) {
        return file.getContentType().startsWith("image/");
    }

    /** Sends the file one chunk at a time, so that a slow download does not hold a full copy in memory. */
    private static void sendChunksFrom(int start, HttpBody file, HttpServerResponse response) {
        int end = Math.min(start + CHUNK_BYTES, file.getData().size());
        Buffer chunk = Buffer.buffer(file.getData().substring(start, end).toByteArray());
        if (end == file.getData().size()) {
            response.end(chunk);
        } else {
            Context loop = Vertx.currentContext();
            response.write(chunk).onSuccess(written -> loop.runOnContext(next -> sendChunksFrom(end, file, response)));
        }
    }

    static boolean acceptsGzip(RoutingContext context) {
        return Optional.ofNullable(context.request().getHeader(HttpHeaders.ACCEPT_ENCODING))
                .map(acceptEncoding -> acceptEncoding.toLowerCase(Locale.ROOT))
                .filter(acceptEncoding -> acceptEncoding.contains("gzip"))
                .filter(acceptEncoding ->
                        !acceptEncoding.contains(";") || !acceptEncoding.matches(".*gzip *; *q=0(\\.0*)?( *,.*)?"))
                .isPresent();
    }
}
