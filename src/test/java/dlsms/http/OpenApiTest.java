package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dlsms.service.methods.PublicApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OpenApiTest {

    private static final JsonObject DOCUMENT =
            JsonParser.parseString(OpenApi.text()).getAsJsonObject();

    /** Writes the document for bin/check, which validates it and type-checks the page scripts against it. */
    @BeforeAll
    static void writeDocument() throws IOException {
        Files.writeString(Path.of("target/openapi.json"), OpenApi.text());
    }

    @Test
    void everyMethodIsDocumentedAtItsPath() {
        assertThat(HttpBinding.all())
                .hasSizeGreaterThan(30)
                .allSatisfy(binding -> assertThat(DOCUMENT.getAsJsonObject("paths")
                                .getAsJsonObject(binding.path())
                                .getAsJsonObject(binding.verb().name().toLowerCase(java.util.Locale.ROOT))
                                .get("summary")
                                .getAsString())
                        .as(binding.name())
                        .isNotEmpty());
    }

    @Test
    void fieldsOutsideTheBodyAreDocumentedAsParameters() {
        JsonObject change = DOCUMENT.getAsJsonObject("paths")
                .getAsJsonObject("/v1/reservations/{reservation_id}")
                .getAsJsonObject("patch");
        assertThat(change.getAsJsonArray("parameters"))
                .extracting(each -> each.getAsJsonObject().get("name").getAsString())
                .contains("reservation_id", "update_mask", "reason")
                .doesNotContain("reservation");
    }

    @Test
    void everySchemaReferenceResolves() {
        var references = new ArrayList<String>();
        collect(DOCUMENT, references);
        assertThat(references)
                .hasSizeGreaterThan(30)
                .allSatisfy(reference -> assertThat(OpenApiValidator.resolve(OpenApi.object("$ref", reference)))
                        .as(reference)
                        .isNotNull());
    }

    @Test
    void documentListsRequiredFieldsHeadersAndStatusCodes() {
        JsonObject schemas = DOCUMENT.getAsJsonObject("components").getAsJsonObject("schemas");
        assertThat(required(schemas.getAsJsonObject("Reservation")))
                .contains("id", "status", "start_time", "end_time")
                .doesNotContain("check_in_time");
        assertThat(required(schemas.getAsJsonObject("ReservationChange"))).isEmpty();
        assertThat(required(schemas.getAsJsonObject("SeatTime"))).containsExactly("seat_id", "start_time", "end_time");

        JsonObject reserve = operation("/v1/reservations", "post");
        assertThat(names(reserve)).containsExactly("Idempotency-Key");
        assertThat(reserve.getAsJsonObject("responses").keySet())
                .contains("200", "400", "401", "403", "404", "409", "429", "503", "default");
        assertThat(names(operation("/v1/branches/{branch}/live", "get"))).contains("Last-Event-ID");
        assertThat(names(operation("/v1/branches", "get"))).isEmpty();
        assertThat(operation("/v1/calendars/{address}", "get")
                        .getAsJsonObject("responses")
                        .getAsJsonObject("200")
                        .getAsJsonObject("content")
                        .keySet())
                .containsExactly("text/calendar");
    }

    @Test
    void responseSchemasAllowLaterFieldsAndRequestSchemasDoNot() {
        JsonObject schemas = DOCUMENT.getAsJsonObject("components").getAsJsonObject("schemas");
        assertThat(schemas.keySet().stream()
                        .filter(name -> new JsonPrimitive(true)
                                .equals(schemas.getAsJsonObject(name).get("additionalProperties"))))
                .containsExactlyInAnyOrderElementsOf(responseSchemas(schemas))
                .contains("Reservation", "Problem")
                .doesNotContain("ReservationChange");
    }

    /** Returns the names of the schemas that can occur in a response. */
    private static Set<String> responseSchemas(JsonObject schemas) {
        var references = new ArrayList<>(List.of("Problem"));
        for (JsonElement path : DOCUMENT.getAsJsonObject("paths").asMap().values()) {
            for (JsonElement operation : path.getAsJsonObject().asMap().values()) {
                JsonObject responses = operation.getAsJsonObject().getAsJsonObject("responses");
                collect(responses.getAsJsonObject("200").get("content"), references);
            }
        }
        var names = new TreeSet<String>();
        while (!references.isEmpty()) {
            String name = references.removeLast().replaceAll(".*/", "");
            if (names.add(name)) {
                collect(schemas.get(name), references);
            }
        }
        return names;
    }

    private static JsonObject operation(String path, String verb) {
        return DOCUMENT.getAsJsonObject("paths").getAsJsonObject(path).getAsJsonObject(verb);
    }

    private static List<String> names(JsonObject operation) {
        return operation.getAsJsonArray("parameters").asList().stream()
                .map(each -> each.getAsJsonObject().get("name").getAsString())
                .toList();
    }

    private static List<String> required(JsonObject schema) {
        return OpenApiValidator.required(schema).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private static void collect(JsonElement element, List<String> references) {
        if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(each -> collect(each, references));
        } else if (element.isJsonObject()) {
            element.getAsJsonObject().entrySet().forEach(entry -> {
                if (entry.getKey().equals("$ref")) {
                    references.add(entry.getValue().getAsString());
                }
                collect(entry.getValue(), references);
            });
        }
    }

    /** The comment of a method also explains its request. */
    @Test
    void everyFieldAndEveryMessageExceptRequestsHasAComment() {
        ApiComments comments = ApiComments.read();
        List<Descriptor> requests = PublicApi.v1()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .map(MethodDescriptor::getInputType)
                .filter(message -> message.getName().endsWith("Request"))
                .toList();
        assertThat(PublicApi.v1()
                        .flatMap(file -> file.getMessageTypes().stream())
                        .flatMap(OpenApiTest::withInner))
                .allSatisfy(message -> assertThat(message.getFields())
                        .allSatisfy(field -> assertThat(comments.commentOf(field.getFullName()))
                                .as(field.getFullName())
                                .isNotEmpty()))
                .filteredOn(message -> !requests.contains(message))
                .hasSizeGreaterThan(50)
                .allSatisfy(message -> assertThat(comments.commentOf(message.getFullName()))
                        .as(message.getFullName())
                        .isNotEmpty());
    }

    private static Stream<Descriptor> withInner(Descriptor message) {
        return message.getOptions().getMapEntry()
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(message), message.getNestedTypes().stream().flatMap(OpenApiTest::withInner));
    }
}
