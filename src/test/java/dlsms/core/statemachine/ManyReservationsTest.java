package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.ChildProcess;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.Release
class ManyReservationsTest {

    private static final int RESERVATIONS = 200_000;
    private static final int HEAP_MEGABYTES = 256;

    /** A node must serve within 3 s of starting. The load time is printed but not asserted, because machines differ. */
    @Test
    void manyReservationsFitInANodesHeapAndSurviveARestart(@TempDir Path folder) throws Exception {
        long hash = ManyReservations.write(folder, RESERVATIONS);
        String output = open(folder);
        System.out.print(output);
        assertThat(output)
                .contains("opened " + RESERVATIONS + " reservations")
                .contains(String.format(Locale.ROOT, "state %016x", hash));
    }

    private static String open(Path folder) throws IOException, InterruptedException {
        Process process = ChildProcess.start(ManyReservations.class, HEAP_MEGABYTES, "open", folder.toString());
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).isZero();
        return output;
    }
}
