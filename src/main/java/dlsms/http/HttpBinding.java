package dlsms.http;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dlsms.service.methods.PublicApi;
import dlsms.wire.v1.MethodRule;
import dlsms.wire.v1.MethodRuleProto;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP mapping of an API method, as defined by its {@code google.api.http} option.
 *
 * @param path the path template, such as {@code /v1/seats/{seat_id}}
 * @param body the field that the body maps to; {@code *} for the whole message; empty if there is no body
 * @param name the method's full gRPC name, such as {@code dlsms.v1.SeatService/GetSeat}
 * @param resumeField the request field that specifies where to resume an interrupted stream, if the method has one
 */
public record HttpBinding(
        MethodDescriptor method,
        HttpMethod verb,
        String path,
        String body,
        String name,
        MethodRule rule,
        Optional<FieldDescriptor> resumeField) {

    private static final Pattern FIELD_PATTERN = Pattern.compile("\\{([a-z_]+)}");

    public HttpBinding(MethodDescriptor method, HttpMethod verb, String path, String body) {
        this(
                method,
                verb,
                path,
                body,
                method.getService().getFullName() + "/" + method.getName(),
                method.getOptions().getExtension(MethodRuleProto.rule),
                Optional.ofNullable(method.getInputType().findFieldByName("after_index")));
    }

    /** Returns the mappings of all methods of the current API. */
    static List<HttpBinding> all() {
        return PublicApi.v1()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .map(HttpBinding::of)
                .toList();
    }

    private static HttpBinding of(MethodDescriptor method) {
        HttpRule rule = method.getOptions().getExtension(AnnotationsProto.http);
        return switch (rule.getPatternCase()) {
            case GET -> new HttpBinding(method, HttpMethod.GET, rule.getGet(), rule.getBody());
            case POST -> new HttpBinding(method, HttpMethod.POST, rule.getPost(), rule.getBody());
            case PATCH -> new HttpBinding(method, HttpMethod.PATCH, rule.getPatch(), rule.getBody());
            case PUT -> new HttpBinding(method, HttpMethod.PUT, rule.getPut(), rule.getBody());
            case DELETE -> new HttpBinding(method, HttpMethod.DELETE, rule.getDelete(), rule.getBody());
            case CUSTOM, PATTERN_NOT_SET ->
                throw new IllegalArgumentException(method.getFullName() + " has no google.api.http");
        };
    }

    /**
     * Returns the path as a regular expression with one group per field, in the order of {@link #pathFields}. A
     * trailing slash is allowed.
     */
    public String pattern() {
        var pattern = new StringBuilder();
        Matcher fields = FIELD_PATTERN.matcher(path);
        int from = 0;
        while (fields.find()) {
            pattern.append(Pattern.quote(path.substring(from, fields.start()))).append("([^/]+?)");
            from = fields.end();
        }
        return pattern.append(Pattern.quote(path.substring(from))).append("/?").toString();
    }

    public List<String> pathFields() {
        return FIELD_PATTERN
                .matcher(path)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Returns whether the response is a stream of messages. */
    public boolean isStreaming() {
        return method.toProto().getServerStreaming();
    }

    /** Returns whether the method uses a request id to deduplicate retries. Cluster operations don't. */
    boolean takesRequestId() {
        boolean changesState =
                rule().getEffect() == MethodRule.Effect.WRITES || rule().getEffect() == MethodRule.Effect.OPERATES;
        return changesState && verb != HttpMethod.GET && rule().getPermission() != MethodRule.Permission.OPERATE;
    }

    /** Returns whether a call may take longer than a minute. */
    boolean isLongRunning() {
        return rule().getTime() == MethodRule.Time.HOUR || isUpload();
    }

    /**
     * Returns whether the server may send spaces before a slow response to keep the connection open. This is not
     * allowed if the response is a file, which the spaces would corrupt.
     */
    boolean allowsKeepalivePadding() {
        return isLongRunning() && rule().getFilesCount() == 0;
    }

    /** Returns whether the request may hold a large file. */
    boolean isUpload() {
        return rule().getTime() == MethodRule.Time.UPLOAD;
    }
}
