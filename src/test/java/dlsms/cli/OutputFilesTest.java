package dlsms.cli;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a failed write leaves on disk. */
class OutputFilesTest {

    @Test
    void aPartlyWrittenFileIsDeleted(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("data.json");
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        var content = new SequenceInputStream(new ByteArrayInputStream(new byte[10]), closed);
        assertThatIOException().isThrownBy(() -> OutputFiles.write(file, content, CREATE_NEW));
        assertThat(file).doesNotExist();
    }

    @Test
    void anExistingFileIsKept(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("data.json"), "earlier export");
        assertThatIOException().isThrownBy(() -> OutputFiles.write(file, new byte[10], CREATE_NEW));
        assertThat(file).hasContent("earlier export");
    }
}
