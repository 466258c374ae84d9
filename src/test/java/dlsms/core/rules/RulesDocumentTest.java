package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.value.TextRule;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual and the API description match the limits and rules in the code. */
class RulesDocumentTest {

    /** Returns the rows of a page's tables whose first cell is in backticks, keyed by that cell. */
    private static TreeMap<String, List<String>> rows(String page) throws IOException {
        var rows = new TreeMap<String, List<String>>();
        for (String line : Files.readAllLines(Path.of(page))) {
            List<String> cells = Stream.of(line.split("\\|")).map(String::strip).toList();
            if (cells.size() > 2 && cells.get(1).startsWith("`")) {
                rows.put(cells.get(1).replace("`", ""), cells.subList(2, cells.size()));
            }
        }
        return rows;
    }

    @Test
    void everyPolicyLimitIsDocumented() throws IOException, ReflectiveOperationException {
        var rows = rows("docs/running/reference.md");
        for (RecordComponent number : Policy.class.getRecordComponents()) {
            Object value = number.getAccessor().invoke(Policy.DEFAULT);
            assertThat(rows).containsKey(number.getName());
            assertThat(rows.get(number.getName()).getFirst()).isEqualTo(inWords(value));
        }
    }

    @Test
    void everyTextLengthLimitIsDocumented() throws IOException {
        String text = Files.readString(Path.of("docs/api/api.md")).replaceAll("\\s+", " ");
        for (TextRule rule : TextRule.values()) {
            String max = inWords(rule.maxLength());
            assertThat(text).contains(rule == TextRule.PASSWORD ? max + " bytes" : "`" + rule.field() + "` " + max);
        }
    }

    @Test
    void apiDocumentsTheValidValuesOfEachBookingRule() throws IOException {
        String api = Files.readString(Path.of("proto/dlsms/v1/booking_rules.proto"));
        for (BookingRule rule : BookingRule.values()) {
            var field = Pattern.compile("((?: *//.*\n)+) *optional \\w+ " + rule.field() + " =")
                    .matcher(api);
            assertThat(field.find()).as(rule.field()).isTrue();
            assertThat(field.group(1).replaceAll("\\s+//", ""))
                    .contains(
                            switch (rule.kind()) {
                                case NUMBER -> " to "; // RuleRangesTest generates the range
                                case TIME_OF_DAY -> "time of day";
                                case FLAG -> "Whether";
                                case TEXT ->
                                    switch (rule) {
                                        case PRESENCE -> "`desk`";
                                        case ROOM_QUESTION -> TextRule.ROOM_QUESTION.maxLength() + " characters";
                                        default -> "A list of";
                                    };
                            });
        }
    }

    /** Students don't see the library's network addresses, and see the question in the form for rooms. */
    @Test
    void myRulesMentionsEveryRule() throws IOException {
        String page = Files.readString(Path.of("src/main/resources/dlsms/pages/shared/domain/rule-texts.js"));
        assertThat(Stream.of(BookingRule.values())
                        .filter(rule -> !page.contains("rules." + rule.field()) && !page.contains(rule.field() + ": ")))
                .containsExactly(BookingRule.NETWORKS, BookingRule.ROOM_QUESTION);
    }

    @Test
    void everyStatusIsExplained() throws IOException {
        String page = Files.readString(Path.of("docs/reference/reservations.md"));
        String english = Files.readString(Path.of("src/main/resources/dlsms/languages/en.json"));
        JsonObject texts = JsonParser.parseString(english).getAsJsonObject().getAsJsonObject("data");
        for (Status status : Status.values()) {
            assertThat(page).contains("\n| " + texts.get("status-" + status).getAsString() + " | ");
        }
    }

    private static String inWords(Object value) {
        return value instanceof Duration duration ? inWords(duration) : String.format(Locale.ROOT, "%,d", value);
    }

    private static String inWords(Duration duration) {
        if (duration.toHours() > 24) {
            return duration.toDays() + " days";
        }
        return duration.toHours() > 0 ? duration.toHours() + " hours" : duration.toMinutes() + " minutes";
    }
}
