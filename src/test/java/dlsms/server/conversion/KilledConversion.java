package dlsms.server.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.ChildProcess;
import dlsms.server.conversion.FolderConversion.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Runs a conversion in another process, which ends after a chosen step without closing or deleting anything. */
public final class KilledConversion {

    private static final int KILLED_EXIT_CODE = 137;

    private KilledConversion() {}

    public static void run(Path data, String positions, Step lastStep) {
        try {
            Process process = ChildProcess.start(KilledConversion.class, 128, "" + data, positions, lastStep.name());
            assertThat(process.onExit().join().exitValue())
                    .as("the exit code after %s", lastStep)
                    .isEqualTo(KILLED_EXIT_CODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void main(String[] arguments) {
        new ConversionTool(Path.of(arguments[0])).convert(arguments[1], result -> {}, step -> {
            if (step == Step.valueOf(arguments[2])) {
                Runtime.getRuntime().halt(KILLED_EXIT_CODE);
            }
        });
    }
}
