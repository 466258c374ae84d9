package dlsms.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.rules.Library;
import java.util.stream.Stream;

/** Lets tests that share a node set rules and opening hours without inheriting those of an earlier test. */
public final class SampleSettings {

    private SampleSettings() {}

    /**
     * Returns a request that replaces the place's rules or hours. What it omits gets the value of a new node with
     * sample data. Other requests are returned unchanged.
     */
    public static String replacing(WebNode node, String path, String body) {
        boolean setsRules = path.equals("/v1/bookingRules:set");
        if (!setsRules && !path.equals("/v1/openingHours:set")) {
            return body;
        }
        JsonObject request = JsonParser.parseString(body).getAsJsonObject();
        boolean isForAll = Stream.of("branch", "group", "first_day", "weekdays").noneMatch(request::has);
        if (setsRules && isForAll) {
            Library.MANY_SEATS.values().forEach((rule, value) -> {
                if (!request.has(rule.field())) {
                    request.addProperty(rule.field(), value);
                }
            });
        } else if (!setsRules && !request.has("time_zone")) {
            request.addProperty("time_zone", isForAll ? "UTC" : "");
        }
        request.add(
                "expected_revision",
                JsonCalls.staff(node).get(path.replace(":set", "")).get("revision"));
        return request.toString();
    }
}
