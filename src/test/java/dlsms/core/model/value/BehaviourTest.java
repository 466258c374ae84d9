package dlsms.core.model.value;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.ReleasedVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that a flag lives for one release. "Making a release" in docs/contributing/hacking.md has the steps. */
class BehaviourTest {

    private static final Pattern SNAPSHOT_VERSION = Pattern.compile("(?m)^  <version>.*-SNAPSHOT</version>$");

    @Test
    void noFlagIsAsOldAsThePreviousRelease() {
        assertThat(Behaviour.values())
                .as("flags to delete, together with their old rules")
                .noneMatch(Level.OLDEST::has);
    }

    @Test
    void rulesExistOnlyForThePreviousLevelAndTheNewestOne() {
        assertThat(Level.OLDEST.number()).isEqualTo(Level.NEWEST.number() - 1);
    }

    @Test
    void upgradesAreTestedFromTheReleaseAtTheFence() {
        assertThat(ReleasedVersion.PREVIOUS.level).isEqualTo(Level.OLDEST.number());
    }

    /** The commit that records a release still has its flags. The next version is a snapshot, and has lost them. */
    @Test
    void fenceStandsAtTheLastRelease() throws IOException {
        boolean isSnapshot =
                SNAPSHOT_VERSION.matcher(Files.readString(Path.of("pom.xml"))).find();

        assertThat(List.of(ReleasedVersion.values()).getLast().level)
                .isBetween(Level.OLDEST.number(), (isSnapshot ? Level.OLDEST : Level.NEWEST).number());
    }
}
