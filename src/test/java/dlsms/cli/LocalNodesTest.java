package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the operator's token is found in a node's data folder, or in a folder that contains several nodes. */
class LocalNodesTest {

    @TempDir
    Path temporary;

    @Test
    void newestTokenIsFoundInSingleNodeAndMultiNodeFolders() throws IOException {
        Path ofNodes = temporary.resolve("data");
        Path ofOne = temporary.resolve("dlsms");
        var here = new LocalNodes(List.of(ofNodes, ofOne, temporary.resolve("nowhere")));
        assertThat(here.newestToken()).isEmpty();

        token(ofNodes.resolve("n1"), "first", 1_000);
        assertThat(here.newestToken()).contains("first");
        token(ofOne, "second", 2_000);
        assertThat(here.newestToken()).contains("second");
    }

    @Test
    void missingTokenIsAllowedButAMissingFolderIsAnError() throws IOException {
        Path node = Files.createDirectories(temporary.resolve("n1"));
        assertThat(LocalNodes.findToken(node)).isEmpty();
        token(node, "mine", 1_000);
        assertThat(LocalNodes.findToken(node)).contains("mine");
        assertThatThrownBy(() -> LocalNodes.findToken(temporary.resolve("n2")))
                .isInstanceOf(FatalCondition.class)
                .hasMessageContaining("there is no folder");
    }

    private static void token(Path folder, String text, long millis) throws IOException {
        Files.createDirectories(folder);
        Path file = Files.writeString(folder.resolve("operator-token"), text + "\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
    }
}
