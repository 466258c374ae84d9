package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dlsms.http.OpenApiSchemas.Usage;
import dlsms.tier.Tier;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the server requires exactly the fields that the OpenAPI document marks as required. */
@Tier.All
class RequiredFieldsTest {

    private static WebNode node;
    private static SampleValues samples;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
        samples = new SampleValues(node.testNode.clock.now());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    static Stream<HttpBinding> methods() {
        return HttpBinding.all().stream()
                .filter(binding -> !binding.isStreaming() && (binding.isUpload() || !binding.isLongRunning()));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void requiredFieldsAreSufficient(HttpBinding binding) {
        HttpResponse<String> response = ask(binding, Optional.empty());
        assertThat(response.body())
                .as(binding.name())
                .doesNotContain("is missing", "must not be empty", "must be given", "must be provided", "BAD_REQUEST");
    }

    @ParameterizedTest
    @MethodSource("methods")
    void requestWithoutARequiredFieldIsRefused(HttpBinding binding) {
        for (FieldDescriptor left : required(binding)) {
            HttpResponse<String> response = ask(binding, Optional.of(left));
            boolean isRefused = response.statusCode() >= 400 && response.statusCode() <= 404;
            // An import reports problems in its response body, not by its status.
            assertThat(isRefused || response.body().contains("\"done\":false"))
                    .as(binding.name() + " without " + left.getName() + ": " + response.body())
                    .isTrue();
        }
    }

    private static List<FieldDescriptor> required(HttpBinding binding) {
        Usage use = binding.verb() == HttpMethod.PATCH ? Usage.CHANGE : Usage.REQUEST;
        return binding.method().getInputType().getFields().stream()
                .filter(field -> !binding.pathFields().contains(field.getName()))
                .filter(field -> OpenApiSchemas.isRequired(field, use))
                .toList();
    }

    private static HttpResponse<String> ask(HttpBinding binding, Optional<FieldDescriptor> without) {
        String path = binding.path();
        for (String field : binding.pathFields()) {
            path = path.replace("{" + field + "}", encoded(sample(binding, field)));
        }
        var given = new JsonObject();
        required(binding).stream()
                .filter(field -> without.filter(field::equals).isEmpty())
                .forEach(field -> given.add(field.getName(), sample(binding, field.getName())));
        if (binding.body().isEmpty()) {
            String query = given.entrySet().stream()
                    .map(each -> each.getKey() + "=" + encoded(each.getValue()))
                    .collect(Collectors.joining("&", "?", ""));
            return node.send(node.byStaff(path + query).method(binding.verb().name(), BodyPublishers.noBody()));
        }
        return node.send(node.byStaff(path)
                .header("Content-Type", "application/json")
                .method(binding.verb().name(), BodyPublishers.ofString(given.toString())));
    }

    private static JsonElement sample(HttpBinding binding, String field) {
        return samples.of(binding.method(), field);
    }

    private static String encoded(JsonElement value) {
        return URLEncoder.encode(value.getAsString(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
