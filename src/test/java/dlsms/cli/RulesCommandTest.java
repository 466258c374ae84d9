package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that try, set, list and remove booking rules with dates and lists, on a real node. */
@Tier.All
class RulesCommandTest {

    private static final String WINTER = "\"first_day\": \"2027-01-18\", \"last_day\": \"2027-02-12\"";
    private static final String RULES = """
            [{"branch": "Main Library", "slots": "13:00-18:00; 8:00-13:00", "groups_excluded": ""},
             {"branch": "Main Library", %s, "reservation_needed": true, "explanation": "Exam weeks"},
             {"branch": "Main Library", "first_day": "2027-06-14", "last_day": "2027-07-09", "minutes_max": 300},
             {"branch": "Main Library", "weekdays": ["SUNDAY", "SATURDAY"], "minutes_max": 200}]
            """.formatted(WINTER);

    @TempDir
    private Path folder;

    @Test
    void branchCanHaveRulesForSeveralPeriods() throws IOException {
        try (var node = new CliTestNode(folder, Map.of())) {
            awaitSampleRules(node);
            assertThat(typed(node, "try", RULES)).contains("would have been refused");
            typed(node, "set", RULES);
            assertThat(node.type("rules", "list").out().lines())
                    .anyMatch(line -> line.contains("slots=") && line.contains("seats_at_a_time_max="));
            assertThat(node.type(
                                    "rules",
                                    "set",
                                    "--replace",
                                    folder.resolve("rules.json").toString())
                            .code())
                    .isZero();
            assertThat(node.type("rules", "list").out().replaceAll(" +", " ").lines())
                    .contains(
                            "BRANCH AREA GROUP DAYS RULES",
                            "Main Library all all all slots=\"08:00-13:00, 13:00-18:00\" groups_excluded=\"\"",
                            "Main Library all all 2027-01-18 to 2027-02-12 explanation=\"Exam weeks\""
                                    + " reservation_needed=true",
                            "Main Library all all 2027-06-14 to 2027-07-09 minutes_max=300",
                            "Main Library all all SATURDAY,SUNDAY minutes_max=200");

            String saved = node.type("rules", "list", "--json").out();
            typed(node, "set", "{\"branch\": \"Main Library\", " + WINTER + "}");
            assertThat(node.type("rules", "list").out())
                    .contains("2027-06-14", "slots")
                    .doesNotContain("2027-01-18");
            typed(node, "set", saved);
            assertThat(node.type("rules", "list", "--json").out()).isEqualTo(saved);
        }
    }

    @Test
    void roomQuestionIsSetAndAnswered() throws IOException {
        try (var node = new CliTestNode(folder, Map.of())) {
            awaitSampleRules(node);
            typed(node, "set", "{\"room_question\": \"Purpose?\"}");
            Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
            String make = "reservation make S2021002 %s --room-answer Seminar --from " + start + " --to "
                    + start.plusSeconds(3_600);

            for (String seats : List.of("1", "2 3")) {
                assertThat(node.type(make.formatted(seats).split(" ")).text()).contains("ROOM ANSWER", "Seminar");
            }
        }
    }

    /** Waits for the sample rules, which are set only after the new cluster has raised its level. */
    private static void awaitSampleRules(CliTestNode node) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> node.type("rules", "list").out().contains("offer_minutes"));
    }

    private String typed(CliTestNode node, String command, String json) throws IOException {
        Path file = Files.writeString(folder.resolve("rules.json"), json);
        CliTestNode.Said said = node.type("rules", command, file.toString());
        assertThat(said.code()).as(said.text()).isZero();
        return said.out();
    }
}
