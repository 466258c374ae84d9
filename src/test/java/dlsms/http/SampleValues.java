package dlsms.http;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Valid values for the required fields of requests to a node with the sample data. */
final class SampleValues {

    /** JSON values, keyed by field or by method and field. Other fields get a generated string. */
    private final Map<String, String> samples = new HashMap<>(Map.of(
            "seat_id", "3",
            "reservation_id", "1",
            "entry_id", "1",
            "user", "\"me\"",
            "branch", "\"Main Library\"",
            "area", "\"Silent Study Zone\"",
            "member", "\"n9\"",
            "id", "\"n9\"",
            "address", "\"127.0.0.1:9\"",
            "file", "\"QkVHSU46VkNBTEVOREFSCkVORDpWQ0FMRU5EQVIK\""));

    SampleValues(Instant now) {
        String from = "\"" + now.plus(1, ChronoUnit.DAYS) + "\"";
        samples.putAll(
                Map.of("accept", "true", "approve", "true", "kind", "\"GATE\"", "direction", "\"IN\"", "time", from));
        String until = "\"" + now.plus(25, ChronoUnit.HOURS) + "\"";
        samples.put("start_time", from);
        samples.put("end_time", until);
        samples.put("preferences", "[{\"seat_id\":6}]");
        samples.putAll(Map.of("from_date", "\"2027-04-01\"", "day_count", "7"));
        samples.put("seat_count", "1");
        samples.put("user_ids", "[9]");
        samples.put("AcceptTerms.version", "1");
        samples.put("ReportSeatProblem.kind", "\"BROKEN\"");
        Stream.of("place_id", "loan_id", "allocation_id").forEach(field -> samples.put(field, "1"));
        samples.putAll(Map.of("place_ids", "[1]", "out_of_order", "true", "AddLoanPlaces.kind", "\"SEAT\""));
        samples.putAll(Map.of("first_day", "\"2027-04-01\"", "last_day", "\"2027-09-30\""));
        String source = "{'name':'Lotto','url':'https://example.org','time':%s}".formatted(until);
        String terms = "{'title':'T','branch':'B','first_day':'2027-04-01','last_day':'2027-09-30',";
        samples.put(
                "terms",
                (terms + "'apply_until_time':%s,'number':%s,'substitute':%s}")
                        .formatted(from, source, source)
                        .replace('\'', '"'));
        samples.put("changes", "[{\"reservation_id\":1,\"cancel\":true}]");
        samples.put("reservations", "[{\"seat_id\":5,\"start_time\":%s,\"end_time\":%s}]".formatted(from, until));
    }

    JsonElement of(MethodDescriptor method, String field) {
        String own = method.getName() + "." + field;
        return OpenApiValidator.sample(samples.containsKey(own) ? own : field, samples);
    }

    boolean has(String field) {
        return samples.containsKey(field);
    }
}
