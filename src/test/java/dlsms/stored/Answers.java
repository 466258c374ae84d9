package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dlsms.process.NodeClient;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetRetentionRequest;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.GetUserWaitlistRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Asks a node everything that a release of the given level can say about its library. Each single value gets a key,
 * such as {@code /v1/users .users[2].name}, so that a later version may answer with more fields.
 */
final class Answers {

    /** The paths to read, by the first level that has them. */
    private static final Map<Integer, List<String>> PATHS = Map.of(
            1,
            List.of(
                    "/v1/settings",
                    "/v1/branches",
                    "/v1/branches/Main/areas",
                    "/v1/branches/Main/seats",
                    "/v1/branches/Main/waitlist",
                    "/v1/branches/Main/reservations?start_time=2026-03-12T00:00:00Z&end_time=2026-03-13T00:00:00Z",
                    "/v1/branches/Main/openDays?from_date=2026-04-16&day_count=4",
                    "/v1/branches/Main/report?first_day=2026-03-09&last_day=2026-03-09",
                    "/v1/bookingRules",
                    "/v1/openingHours",
                    "/v1/users:export?format=CSV",
                    "/v1/seats:export?format=CSV",
                    "/v1/openingHours:export?format=CSV"),
            2,
            List.of(
                    "/v1/library",
                    "/v1/accountEnds",
                    "/v1/users:ending",
                    "/v1/branches/Main/report?first_day=2025-12-29&last_day=2025-12-29",
                    "/v1/branches/Main/loanPlaces",
                    "/v1/branches/Main/loans?filter=ALL",
                    "/v1/allocations",
                    "/v1/webhooks",
                    "/v1/waitingMessages",
                    "/v1/announcements"),
            3,
            List.of(
                    "/v1/terms",
                    "/v1/branches/Main/draws",
                    "/v1/bookingRules:export?format=CSV",
                    "/v1/loans:export?format=CSV",
                    "/v1/reservations:export?format=CSV&first_day=2026-03-01&last_day=2026-04-30"),
            5,
            List.of("/v1/messageDefaults", "/v1/seatFeatures", "/v1/roomTimes"),
            6,
            List.of("/v1/publicNotices"),
            7,
            List.of(
                    "/v1/branches/Main/report?first_day=2026-03-09&last_day=2026-03-11",
                    "/v1/branches/Main/seatsToClear"));

    /** The paths to read under each account, by the first level that has them. */
    private static final Map<Integer, List<String>> USER_PATHS = Map.of(
            1, List.of("/reservations", "/waitlist", "/notices"),
            2, List.of("/personalData", "/messageSettings"),
            3, List.of("/drawEntries"));

    /** Values that describe the moment of the call or the latest attempt to send a message, not the library. */
    private static final Pattern VOLATILE = Pattern.compile(String.join(
            "|",
            ".*/personalData \\.create_time",
            ".*\\.free_periods\\[0]\\.start_time",
            ".*\\.(attempts|next_attempt_time|problem|mail_problem)"));

    /** An erased account has no data, and a node removes it in the background. */
    private static final String ERASED_ID_PREFIX = "erased-";

    private final LibraryNode node;
    private final int level;
    private final SortedMap<String, String> values = new TreeMap<>();

    private Answers(LibraryNode node, int level) {
        this.node = node;
        this.level = level;
    }

    static SortedMap<String, String> of(LibraryNode node, int level, Map<String, String> issued) {
        var answers = new Answers(node, level);
        answers.askOriginalApi();
        if (level >= 1) {
            answers.askHttpApi();
            answers.addCalendar("calendar", issued.get("calendar"));
        }
        if (level >= 3) {
            answers.addCalendar("room-calendar", issued.get("room-calendar"));
            answers.addOwnTexts();
        }
        if (level >= 4) {
            answers.addPicture();
        }
        if (level >= 7) {
            answers.ask("/v1/seats/" + issued.get("broken-seat") + "/report");
        }
        answers.values.keySet().removeIf(VOLATILE.asMatchPredicate());
        return answers.values;
    }

    private void askOriginalApi() {
        NodeClient client = node.operator();
        add("GetBranches", client.seats().getBranches(GetBranchesRequest.getDefaultInstance()));
        add("GetSeats", client.seats().getSeats(GetSeatsRequest.getDefaultInstance()));
        add("GetRetention", client.operator().getRetention(GetRetentionRequest.getDefaultInstance()));
        for (int user = LibraryContent.ADA; user <= LibraryContent.LIBRARIAN; user++) {
            var reservations = GetUserReservationsRequest.newBuilder().setUserId(user);
            add("GetUserReservations/" + user, client.reservations().getUserReservations(reservations.build()));
            var waitlist = GetUserWaitlistRequest.newBuilder().setUserId(user);
            add("GetUserWaitlist/" + user, client.waitlist().getUserWaitlist(waitlist.build()));
        }
    }

    private void askHttpApi() {
        atLevel(PATHS).forEach(this::ask);
        JsonArray users = node.call("GET /v1/users", "").getAsJsonArray("users");
        users.asList().removeIf(user -> text(user, "student_id").startsWith(ERASED_ID_PREFIX));
        add("/v1/users ", users);
        for (JsonElement user : users) {
            String path = "/v1/users/" + user.getAsJsonObject().get("id");
            atLevel(USER_PATHS).forEach(suffix -> ask(path + suffix));
        }
    }

    private List<String> atLevel(Map<Integer, List<String>> pathsByLevel) {
        return pathsByLevel.entrySet().stream()
                .filter(paths -> paths.getKey() <= level)
                .flatMap(paths -> paths.getValue().stream())
                .toList();
    }

    private void ask(String path) {
        String text = new String(get(node.operatorToken(), path), StandardCharsets.UTF_8);
        if (path.contains("format=CSV")) {
            addTable(path, text);
        } else {
            add(path + " ", JsonParser.parseString(text));
        }
    }

    private byte[] get(String token, String path) {
        HttpResponse<byte[]> response = node.send(token, "GET " + path, "");
        assertThat(response.statusCode())
                .as("%s: %s", path, new String(response.body(), StandardCharsets.UTF_8))
                .isEqualTo(200);
        return response.body();
    }

    private void add(String method, Message answer) {
        try {
            String json = JsonFormat.printer().alwaysPrintFieldsWithNoPresence().print(answer);
            add(method + " ", JsonParser.parseString(json));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private void add(String key, JsonElement value) {
        switch (value) {
            case JsonObject object -> object.asMap().forEach((field, part) -> add(key + "." + field, part));
            case JsonArray array when key.endsWith(".audit_entries") -> addAuditEntries(key, array);
            case JsonArray array -> {
                if (key.endsWith("messages")) { // the queue's order depends on the attempts
                    array.asList().sort(Comparator.comparing(message -> text(message, "id")));
                }
                values.put(key + ".length", "" + array.size());
                for (int i = 0; i < array.size(); i++) {
                    add(key + "[" + i + "]", array.get(i));
                }
            }
            default -> values.put(key, value.toString());
        }
    }

    /** Keys the entries by their time, and leaves out those that reading the personal data has added. */
    private void addAuditEntries(String key, JsonArray entries) {
        for (JsonElement entry : entries) {
            String event = text(entry, "event");
            if (!event.equals("DataExported")) {
                add(key + "[" + text(entry, "create_time") + " " + event + "]", entry);
            }
        }
    }

    private void addTable(String path, String text) {
        CSVFormat format = CSVFormat.DEFAULT.builder().setHeader().get();
        try (CSVParser table = CSVParser.parse(text.replace("\uFEFF", ""), format)) {
            // As the upgrade notes advise, a row of opening hours without a day is skipped.
            List<CSVRecord> rows = table.stream()
                    .filter(row -> !row.toMap().getOrDefault("student_id", "").startsWith(ERASED_ID_PREFIX))
                    .filter(row -> !"".equals(row.toMap().get("day")))
                    .toList();
            values.put(path + " .length", "" + rows.size());
            for (int i = 0; i < rows.size(); i++) {
                String row = path + " [" + i + "].";
                rows.get(i).toMap().forEach((column, cell) -> values.put(row + column, cell));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a feed at the address that the release gave out. The keys of an event's values contain its UID. */
    private void addCalendar(String name, String path) {
        String feed = new String(get("", path), StandardCharsets.UTF_8).replace("\r\n ", "");
        List<String> parts = List.of(feed.split("BEGIN:VEVENT"));
        values.put(name + " .length", "" + (parts.size() - 1));
        for (String event : parts.subList(1, parts.size())) {
            var properties = new TreeMap<String, String>();
            event.lines()
                    .takeWhile(line -> !line.equals("END:VEVENT"))
                    .map(line -> line.split(":", 2))
                    .filter(property -> property.length == 2)
                    .forEach(property -> properties.putIfAbsent(property[0], property[1]));
            // An upgrade or restore marks every entry as changed.
            properties.keySet().removeAll(List.of("DTSTAMP", "LAST-MODIFIED", "SEQUENCE"));
            properties.forEach(
                    (property, value) -> values.put(name + " [" + properties.get("UID") + "]." + property, value));
        }
    }

    /** Reads only the library's own wording, because each release has other default texts. */
    private void addOwnTexts() {
        for (JsonElement entry : node.call("GET /v1/texts/en", "").getAsJsonArray("texts")) {
            for (JsonElement each : entry.getAsJsonObject().getAsJsonArray("forms")) {
                JsonObject form = each.getAsJsonObject();
                if (form.has("own_text") && !form.get("own_text").getAsString().isEmpty()) {
                    add("/v1/texts/en " + form.get("key"), form.get("own_text"));
                }
            }
        }
    }

    private void addPicture() {
        for (JsonElement area : node.call("GET /v1/branches/Main/areas", "").getAsJsonArray("areas")) {
            if (area.getAsJsonObject().get("picture") instanceof JsonObject picture) {
                String path = "/v1/pictures/" + picture.get("hash").getAsString();
                values.put(path, Base64.getEncoder().encodeToString(get(node.operatorToken(), path)));
            }
        }
    }

    private static String text(JsonElement object, String field) {
        return object.getAsJsonObject().get(field).getAsString();
    }
}
