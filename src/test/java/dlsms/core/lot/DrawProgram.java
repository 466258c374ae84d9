package dlsms.core.lot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.util.JsonFormat;
import dlsms.wire.v1.Draw;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the Python program from the manual that recomputes a draw. */
public final class DrawProgram {

    public static final Path FILE = Path.of("docs/using/check-draw.py");

    private static final Path PYTHON = Path.of("/usr/bin/python3");

    private DrawProgram() {}

    /**
     * Runs the program and returns its output.
     *
     * @param draws responses of {@code GetDraw} as JSON
     */
    public static String run(Path folder, String... draws) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(PYTHON), "Python is not installed");
        var command = new ArrayList<>(List.of(PYTHON.toString(), FILE.toString()));
        for (String draw : draws) {
            command.add(Files.writeString(Files.createTempFile(folder, "draw", ".json"), draw)
                    .toString());
        }
        Process python = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(python.waitFor() == 0)
                .as(printed)
                .isEqualTo(printed.lines().allMatch(line -> line.endsWith("agree.")));
        return printed;
    }

    /** Returns the draw as JSON, in the format of the HTTP API. */
    public static String json(Draw draw) throws IOException {
        return JsonFormat.printer()
                .preservingProtoFieldNames()
                .alwaysPrintFieldsWithNoPresence()
                .omittingInsignificantWhitespace()
                .print(draw);
    }
}
