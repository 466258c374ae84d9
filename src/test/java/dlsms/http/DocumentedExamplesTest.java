package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the example in docs/api/api.md works. */
class DocumentedExamplesTest {

    private static final String DOCUMENTED_SERVER = "http://127.0.0.1:8081";
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

    @TempDir
    private Path folder;

    private WebNode node;

    @BeforeEach
    void start() throws IOException {
        node = WebNode.withSampleData(folder.resolve("node"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void firstReservationPrintsTheDocumentedResponses() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/curl")) && Files.isExecutable(Path.of("/usr/bin/jq")));
        String commands = codeBlocks("sh");
        assertThat(commands).contains(DOCUMENTED_SERVER, ":checkIn");

        String output = run(commands.replace(DOCUMENTED_SERVER, node.uri("").toString()));

        assertThat(withoutTimes(output)).isEqualTo(withoutTimes(codeBlocks("json")));
    }

    /** Returns the page's code blocks in one language, joined in their order. */
    private static String codeBlocks(String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("docs/api/api.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private String run(String program) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("example"), program);
        var builder = new ProcessBuilder("bash", file.toString()).redirectErrorStream(true);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return output;
    }

    private static String withoutTimes(String text) {
        return TIME.matcher(text).replaceAll("TIME");
    }
}
