package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dlsms.core.model.value.Role;
import dlsms.http.ApiMethodInvoker.Response;
import dlsms.http.OpenApiSchemas.Usage;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Puts the first and last possible times, and long texts, into every field of every method that takes them. */
@Tier.Release
class ExtremeInputIT {

    private static final String FIRST = "0001-01-01T00:00:00Z";
    private static final String LAST = "9999-12-31T23:59:59.999999Z";

    /** Short enough for a URL. */
    private static final String LONG_TEXT = "x".repeat(5_000);

    private static final Pattern DATE_FIELD = Pattern.compile("(.*_)?(dates?|day)");
    private static final Pattern END_FIELD = Pattern.compile(".*(end|until|last).*");
    private static final Pattern YEAR_OUT_OF_RANGE = Pattern.compile("(\\+1\\d{4}|\\b0000)-\\d\\d-\\d\\d");
    private static final Pattern SECONDS = Pattern.compile("\\bseconds: (-?\\d+)");

    private final Set<String> faults = new TreeSet<>();

    private WebNode node;
    private ApiMethodInvoker invoker;
    private SampleValues samples;
    private JsonCalls staff;

    private record Period(String start, String end) {}

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        invoker = new ApiMethodInvoker(node);
        samples = new SampleValues(node.testNode.clock.now());
        staff = JsonCalls.staff(node);
    }

    @AfterEach
    void stop() {
        invoker.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pacific/Kiritimati", "Pacific/Pago_Pago"})
    void noTimeOrDateFailsACallOrYieldsAYearOutOfRange(String zone) throws IOException {
        staff.ok("POST /v1/openingHours:set", "{'time_zone':'" + zone + "'}");
        var student = new JsonCalls(node, node.token(WebNode.ALICE, Role.STUDENT));
        addRecordsToChange(student);
        var periods = List.of(
                new Period("9999-12-31T23:00:00Z", LAST),
                new Period("9999-12-30T10:00:00Z", "9999-12-30T11:00:00Z"),
                new Period(FIRST, "0001-01-01T01:00:00Z"),
                new Period(node.testNode.clock.now().plus(1, ChronoUnit.DAYS).toString(), LAST),
                new Period(FIRST, LAST));
        int calls = 0;
        for (Endpoint endpoint : endpoints()) {
            List<RequestField> fields =
                    fields(endpoint).filter(ExtremeInputIT::isTime).toList();
            for (JsonCalls caller : List.of(student, staff)) {
                for (List<RequestField> chosen : eachAndAll(fields)) {
                    for (Period period : periods) {
                        JsonObject request = sampleRequest(endpoint, caller == student ? "me" : "2");
                        chosen.forEach(field -> field.set(request, valueFor(field, period)));
                        check(endpoint, caller, request, chosen + " " + period);
                        calls += 1;
                    }
                }
            }
        }
        // Some of the times are now stored.
        for (Endpoint endpoint : endpoints()) {
            if (endpoint.method().getName().matches("(Get|List|Export).*")) {
                check(endpoint, staff, sampleRequest(endpoint, "2"), "afterwards");
            }
        }

        assertThat(faults).isEmpty();
        assertThat(calls).isGreaterThan(1_000);
    }

    /** Adds the reservation and the loan that the sample requests name. */
    private void addRecordsToChange(JsonCalls student) {
        Instant start = node.testNode.clock.now().plus(2, ChronoUnit.DAYS);
        student.ok(
                "POST /v1/reservations",
                "{'seat_id':3,'start_time':'%s','end_time':'%s'}".formatted(start, start.plus(1, ChronoUnit.HOURS)));
        staff.ok("POST /v1/branches/Main Library/loanPlaces", "{'kind':'LOCKER','area':'Basement','labels':'L1'}");
        staff.ok(
                "POST /v1/loans",
                "{'place_id':1,'user':'1','first_day':'%s','last_day':'%1$s'}"
                        .formatted(LocalDate.ofInstant(start, ZoneOffset.UTC)));
    }

    @Test
    void longInputIsTruncatedAndCausesNoInternalError() throws IOException {
        int calls = 0;
        for (Endpoint endpoint : endpoints()) {
            for (RequestField field : fields(endpoint).toList()) {
                // Only JSON can carry a text in a field of another type.
                if (endpoint.route().isPresent() || isString(field)) {
                    JsonObject request = sampleRequest(endpoint, "2");
                    field.set(request, LONG_TEXT);
                    check(endpoint, staff, request, field.toString());
                    calls += 1;
                }
            }
        }

        assertThat(faults).isEmpty();
        assertThat(calls).isGreaterThan(1_000);
    }

    /**
     * Leaves out streams, and the methods that make the node contact an address from the request. Reservations come
     * first, because closures and blocks cancel them.
     */
    private List<Endpoint> endpoints() {
        return Endpoint.all().stream()
                .filter(endpoint -> !endpoint.method().isServerStreaming())
                .filter(endpoint -> !endpoint.method().getService().getName().equals("OperatorService"))
                .filter(endpoint -> Stream.of("url", "endpoint")
                        .allMatch(name -> endpoint.method().getInputType().findFieldByName(name) == null))
                .sorted(Comparator.comparing(
                        endpoint -> !endpoint.method().getService().getName().startsWith("Reservation")))
                .toList();
    }

    private static Stream<RequestField> fields(Endpoint endpoint) {
        return RequestField.allOf(endpoint.method().getInputType()).stream();
    }

    private static List<List<RequestField>> eachAndAll(List<RequestField> fields) {
        var choices = new ArrayList<>(fields.stream().map(List::of).toList());
        if (fields.size() > 1) {
            choices.add(fields);
        }
        return choices;
    }

    private static boolean isString(RequestField each) {
        return each.field().getJavaType() == FieldDescriptor.JavaType.STRING;
    }

    private static boolean isDate(RequestField each) {
        return isString(each) && DATE_FIELD.matcher(each.field().getName()).matches();
    }

    private static boolean isTime(RequestField each) {
        return each.field().getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? each.field().getMessageType() == Timestamp.getDescriptor()
                : isDate(each) || isString(each) && each.field().getName().endsWith("_time");
    }

    private static String valueFor(RequestField each, Period period) {
        String time = END_FIELD.matcher(each.field().getName()).matches() ? period.end() : period.start();
        return isDate(each) ? time.substring(0, time.indexOf('T')) : time;
    }

    private JsonObject sampleRequest(Endpoint endpoint, String user) {
        var request = new JsonObject();
        for (FieldDescriptor field : endpoint.method().getInputType().getFields()) {
            String name = field.getName();
            if (name.equals("user")) {
                request.addProperty(name, user);
            } else if (name.equals("weeks")) {
                request.addProperty(name, 100);
            } else if (name.equals("blocked") && endpoint.method().getName().equals("UpdateUser")) {
                request.addProperty(name, true);
            } else if (name.equals("changes") && field.getMessageType().findFieldByName("cancel") != null) {
                request.add(name, JsonParser.parseString("[{'reservation_id':1}]"));
            } else if (needsSample(endpoint, field)) {
                request.add(name, samples.of(endpoint.method(), name));
            }
        }
        return request;
    }

    /** The original API marks no field as required, and neither API marks those of the path. */
    private boolean needsSample(Endpoint endpoint, FieldDescriptor field) {
        boolean isRequired = OpenApiSchemas.isRequired(field, Usage.REQUEST);
        if (!samples.has(field.getName())) {
            return isRequired && field.getJavaType() == FieldDescriptor.JavaType.STRING && !field.isRepeated();
        }
        return isRequired
                || endpoint.name().startsWith("library.")
                || field.getName().matches("branch|.+_id");
    }

    private void check(Endpoint endpoint, JsonCalls caller, JsonObject request, String input) throws IOException {
        Response response = invoker.call(endpoint, caller, request);
        String text = response.text();
        if (!response.isOk() && text.matches("(?is).*internal.*")) {
            faults.add(endpoint + " fails with " + input);
        } else if (!response.isOk() && text.length() > 2_000) {
            faults.add(endpoint + " quotes " + input);
        } else if (hasYearOutOfRange(text)) {
            faults.add(endpoint + " answers with a year out of range to " + input);
        }
    }

    private static boolean hasYearOutOfRange(String response) {
        return YEAR_OUT_OF_RANGE.matcher(response).find()
                || SECONDS.matcher(response)
                        .results()
                        .anyMatch(each -> !Timestamps.isValid(Long.parseLong(each.group(1)), 0));
    }
}
