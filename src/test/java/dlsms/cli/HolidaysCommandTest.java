package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class HolidaysCommandTest {

    @TempDir
    private Path folder;

    private String calendar(int daysAhead, String title) throws IOException {
        String date = LocalDate.now(ZoneOffset.UTC).plusDays(daysAhead).format(DateTimeFormatter.BASIC_ISO_DATE);
        String text = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:%s\nSUMMARY:%s\nEND:VEVENT\nEND:VCALENDAR\n";
        return Files.writeString(folder.resolve(date + ".ics"), text.formatted(date, title))
                .toString();
    }

    @Test
    void calendarThatIsNotInUtf8NeedsTheOption() throws IOException {
        String file = calendar(100, "Gründungstag");
        Files.writeString(Path.of(file), Files.readString(Path.of(file)), StandardCharsets.ISO_8859_1);
        String[] named = {"hours", "holidays", file, "--list", "--encoding", "windows-1252"};
        try (var node = new CliTestNode(folder, Map.of())) {
            await().atMost(Duration.ofSeconds(60)).until(() -> node.type(named).code() == 0);

            assertThat(node.type(named).out()).contains("Gründungstag");
            assertThat(node.type("hours", "holidays", file, "--list").err()).contains("UTF-8", "--encoding");
        }
    }

    @Test
    void asksAtATerminalButNotInAScript() throws IOException {
        try (var node = new CliTestNode(folder, Map.of())) {
            String first = calendar(100, "May Day");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> node.type("hours", "holidays", first).code() == 0);
            String second = calendar(101, "Founders Day");

            assertThat(node.typeAtTerminal("no", "hours", "holidays", second))
                    .contains("Founders Day", "Close the library on 1 day?");
            assertThat(node.type("hours", "list", "--json").out())
                    .contains("May Day")
                    .doesNotContain("Founders Day");
            node.typeAtTerminal("yes", "hours", "holidays", second);
            assertThat(node.type("hours", "list", "--json").out()).contains("Founders Day");
        }
    }
}
