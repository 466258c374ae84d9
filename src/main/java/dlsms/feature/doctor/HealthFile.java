package dlsms.feature.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Health} across restarts. Errors aren't fatal: if the file is lost, the operator merely gets the same
 * email again.
 */
final class HealthFile {

    private static final String FILE_NAME = "health";
    private static final Logger LOG = LoggerFactory.getLogger(HealthFile.class);

    private final Path file;
    private Health lastWritten = Health.UNKNOWN;

    HealthFile(Path dataFolder) {
        this.file = dataFolder.resolve(FILE_NAME);
    }

    Health read() {
        try {
            if (Files.exists(file)) {
                lastWritten = DoctorProtos.decodeHealth(Files.readAllBytes(file));
            }
        } catch (IOException | IllegalArgumentException e) {
            logFailure(e);
        }
        return lastWritten;
    }

    void writeIfChanged(Health record) {
        if (record.equals(lastWritten)) {
            return;
        }
        lastWritten = record;
        try {
            Path temporary = Files.write(file.resolveSibling(FILE_NAME + ".new"), DoctorProtos.encodeHealth(record));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            logFailure(e);
        }
    }

    private void logFailure(Exception cause) {
        LOG.warn("event=health-file-failed file={} why=\"{}\"", file, cause.toString());
    }
}
