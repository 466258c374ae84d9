package dlsms.cli;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/**
 * Writes the output files of commands. If writing fails, the partial file is deleted; otherwise a retry would fail
 * because the file already exists.
 */
final class OutputFiles {

    private OutputFiles() {}

    static void write(Path file, byte[] content, OpenOption... options) throws IOException {
        write(file, new ByteArrayInputStream(content), options);
    }

    static void write(Path file, InputStream content, OpenOption... options) throws IOException {
        OutputStream out = Files.newOutputStream(file, options); // a file that can't be opened must not be deleted
        try (out) {
            content.transferTo(out);
        } catch (IOException e) {
            try {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.delete(file);
                }
            } catch (IOException deleteFailure) {
                e.addSuppressed(deleteFailure);
            }
            throw e;
        }
    }
}
