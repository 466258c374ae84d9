package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.api.AnnotationsProto;
import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import dlsms.integration.language.Translations;
import dlsms.net.gate.Limit;
import dlsms.service.CallTimeouts;
import dlsms.service.grpc.GrpcLimits;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import dlsms.service.methods.PublicApi;
import dlsms.wire.library.Library;
import io.grpc.health.v1.HealthProto;
import io.grpc.reflection.v1.ServerReflectionProto;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that nginx.conf matches the nodes' methods, limits and errors. */
class NginxConfTest {
    private static final Pattern TEXT = Pattern.compile("(?m)^\\s*(\\w+Max|default|~.*) \"([^\"$]+)\";$");
    private static final Pattern DETAILS = Pattern.compile("\\b(CA[0-9A-Za-z+/]{60,});");

    private final String conf = ComposeTexts.of(Path.of("nginx.conf"));

    private String value(String directive) {
        var found = Pattern.compile("(?m)^\\s*" + directive + " (\\S+);").matcher(conf);
        assertThat(found.find()).as(directive).isTrue();
        return found.group(1);
    }

    @Test
    void nginxVersionsKnownToCrashAreSkipped() {
        assertThat(Stream.of("1.22.1", "1.25.0", "1.25.3", "1.25.10", "1.26.3", "1.30.8", "2.0.1"))
                .allMatch(version -> Nginx.canServe("nginx version: nginx/" + version + "\n"));
        assertThat(Stream.of("1.18.0", "1.21.6", "1.25.1", "1.25.2"))
                .noneMatch(version -> Nginx.canServe("nginx version: nginx/" + version + "\n"));
        assertThat(conf).contains("1.25.1 and 1.25.2    don't use them");
    }

    @Test
    void longRunningMethodsHaveAMultiHourNginxTimeout() {
        var patient = Pattern.compile(Pattern.compile("location ~ (\\S+) \\{[^}]*grpc_read_timeout \\d+h")
                .matcher(conf)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining("|")));
        var rules = MethodRules.withExtraRules(Map.of());
        var others =
                Stream.of(Library.getDescriptor(), HealthProto.getDescriptor(), ServerReflectionProto.getDescriptor());
        var methods = Stream.concat(PublicApi.v1(), others)
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .toList();
        assertThat(methods).hasSizeGreaterThan(20).allSatisfy(method -> {
            var path = method.getService().getFullName() + "/" + method.getName();
            assertThat(patient.matcher("/" + path).find())
                    .as(path)
                    .isEqualTo(streams(method) || rules.of(path).time() != MethodRule.Time.USUAL);
        });
    }

    @Test
    void eventStreamsAreNotBuffered() {
        var live = Pattern.compile("location ~ (\\S+) \\{\\s*limit_conn live \\d+;\\s*proxy_")
                .matcher(conf);
        assertThat(live.find()).isTrue();
        var rules = MethodRules.withExtraRules(Map.of());
        var paths = PublicApi.v1()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> rules.of(method.getService().getFullName() + "/" + method.getName())
                                .time()
                        == MethodRule.Time.ENDLESS)
                .map(method ->
                        method.getOptions().getExtension(AnnotationsProto.http).getGet());
        assertThat(Stream.concat(paths, Stream.of("/notifications/stream")).toList())
                .hasSizeGreaterThan(1)
                .allMatch(path -> path.replaceAll("\\{.*?}", "a b").matches(live.group(1)));
    }

    private static boolean streams(MethodDescriptor method) {
        return method.isServerStreaming() || method.isClientStreaming();
    }

    @Test
    void limitsPerAddressAreThoseOfTheApiDocument() {
        int calls = documented(Limit.CALLS_PER_ADDRESS);
        int live = documented(Limit.LIVE_PER_ADDRESS);

        assertThat(numbers("limit_conn calls (\\d+);", conf)).containsOnly(calls);
        assertThat(numbers("limit_conn live (\\d+);", conf)).containsExactly(live, live); // gRPC and HTTP
        assertThat(numbers("allow at least ([\\d,]+) per address", conf).getFirst())
                .isGreaterThan(calls + live);
        assertThat(Integer.parseInt(value("worker_processes")) * Integer.parseInt(value("worker_connections")))
                .isGreaterThan(2 * (calls + live));
    }

    private static int documented(Limit limit) {
        String api = ComposeTexts.of(Path.of("docs/api/api.md"));
        assertThat(numbers("([\\d,]+) \\(`" + limit.text() + "`\\)", api)).containsExactly(limit.max());
        return limit.max();
    }

    private static List<Integer> numbers(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1).replace(",", "")))
                .toList();
    }

    @Test
    void errorPageHasTheTextsOfEachLanguage() {
        for (String tag : List.of("de", "en", "es", "fr", "zh")) {
            var texts = Translations.bundledFile(tag);
            assertThat(conf)
                    .contains("<html lang=\"%s\">$error_head<h1>%s</h1><p><a href=\"/\">%s</a>"
                            .formatted(
                                    tag,
                                    texts.get("app:not-shown").defaultForm(),
                                    texts.get("app:start-page").defaultForm()));
        }
    }

    @Test
    void noNginxLimitIsStricterThanTheNodesLimit() {
        assertThat(Integer.parseInt(value("http2_max_concurrent_streams")))
                .isEqualTo(GrpcLimits.CALLS_PER_CONNECTION_MAX);
        assertThat(Integer.parseInt(value("client_max_body_size").replace("m", "")) << 20)
                .isGreaterThan(GrpcLimits.REQUEST_BYTES_MAX);
        assertThat(Integer.parseInt(value("grpc_read_timeout").replace("s", "")))
                .isGreaterThan((int) CallTimeouts.MAX.toSeconds());
        assertThat(conf).contains("large_client_header_buffers 2 8k;");
        assertThat(GrpcLimits.METADATA_BYTES_MAX).isEqualTo(2 * 8 * 1024);
    }

    /** In a container nginx sees the host's processors, not those that the container may use. */
    @Test
    void workerCountMatchesTheContainersLimits() {
        var limits = ComposeFile.read(Map.of()).services().get("nginx").keys().get("deploy");
        assertThat(limits.toString()).contains("cpus=" + value("worker_processes") + ",");
    }

    @Test
    void nginxNeverRetriesACallThatWasSent() {
        assertThat(conf.lines().filter(line -> !line.strip().startsWith("#")))
                .noneMatch(line -> line.contains("non_idempotent"));
        assertThat(conf).contains("grpc_next_upstream error timeout;");
    }

    @Test
    void errorDetailsMatchTheErrorMessage() {
        var texts = Stream.concat(
                        TEXT.matcher(conf).results().map(found -> found.group(2)),
                        Stream.of("Internal error, see the log of nginx"))
                .toList();
        var details = DETAILS.matcher(conf)
                .results()
                .map(found -> decoded(found.group(1)))
                .toList();
        assertThat(details).hasSize(6).extracting(Status::getMessage).containsExactlyElementsOf(texts);
        assertThat(details).allSatisfy(status -> {
            var info = info(status);
            assertThat(info.getDomain()).isEqualTo("dlsms");
            assertThat(ComposeTexts.of(Path.of("docs/api/api.md"))).contains("| `" + info.getReason() + "` |");
            info.getMetadataMap()
                    .values()
                    .forEach(limit -> assertThat(status.getMessage()).contains(limit));
        });
    }

    private static Status decoded(String base64) {
        try {
            return Status.parseFrom(Base64.getDecoder().decode(base64));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static ErrorInfo info(Status status) {
        try {
            Any only = status.getDetailsList().getFirst();
            return only.unpack(ErrorInfo.class);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
