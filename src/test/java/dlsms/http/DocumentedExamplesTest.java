package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the example program in docs/api/api.md runs unchanged. */
class DocumentedExamplesTest {

    @TempDir
    private static Path folder;

    private static WebNode node;

    @BeforeAll
    static void start() throws IOException {
        node = WebNode.withSampleData(folder.resolve("node"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void pythonExampleReservesASeat() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")));
        String document = Files.readString(Path.of("docs/api/api.md"));
        var block = Pattern.compile("```python\n(.*?)```", Pattern.DOTALL).matcher(document);
        assertThat(block.find()).isTrue();
        Path program = Files.writeString(folder.resolve("example.py"), block.group(1));
        var builder = new ProcessBuilder("/usr/bin/python3", program.toString()).redirectErrorStream(true);
        builder.environment().put("DLSMS", node.uri("").toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(said).isEqualTo("Seat 1 CONFIRMED\n");
    }
}
