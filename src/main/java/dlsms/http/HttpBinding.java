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
 * The HTTP mapping of an API method, as defined by its option {@code google.api.http}.
 *
 * @param path the path with each field in braces: {@code /v1/seats/{seat_id}}
 * @param body the field for the body; {@code *} for the whole message; empty if there is no body
 */
public record HttpBinding(MethodDescriptor method, HttpMethod verb, String path, String body) {

    private static final Pattern FIELD = Pattern.compile("\\{([a-z_]+)}");

    /** The mappings of all methods of today's API. */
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

    /** The method's name in gRPC: {@code dlsms.v1.SeatService/GetSeat}. */
    public String name() {
        return method.getService().getFullName() + "/" + method.getName();
    }

    /**
     * The path as a regular expression with a group for each field, in the order of {@link #pathFields}. The path may
     * end with a slash.
     */
    public String pattern() {
        var pattern = new StringBuilder();
        Matcher fields = FIELD.matcher(path);
        int from = 0;
        while (fields.find()) {
            pattern.append(Pattern.quote(path.substring(from, fields.start()))).append("([^/]+?)");
            from = fields.end();
        }
        return pattern.append(Pattern.quote(path.substring(from))).append("/?").toString();
    }

    public List<String> pathFields() {
        return FIELD.matcher(path).results().map(found -> found.group(1)).toList();
    }

    /** Whether the answer is a stream of messages. */
    public boolean streams() {
        return method.toProto().getServerStreaming();
    }

    /** Whether a request id prevents a repeated call from being executed twice. Operations on the cluster have none. */
    boolean takesRequestId() {
        boolean changes =
                rule().getEffect() == MethodRule.Effect.WRITES || rule().getEffect() == MethodRule.Effect.OPERATES;
        return changes && verb != HttpMethod.GET && rule().getCallers() != MethodRule.Callers.OPERATOR;
    }

    /** Whether a call may take longer than a minute. */
    boolean takesLong() {
        return rule().getTime() == MethodRule.Time.HOUR;
    }

    MethodRule rule() {
        return method.getOptions().getExtension(MethodRuleProto.rule);
    }

    /** The request's field that tells where an interrupted stream continues. */
    Optional<FieldDescriptor> resumesAfter() {
        return Optional.ofNullable(method.getInputType().findFieldByName("after_index"));
    }
}
