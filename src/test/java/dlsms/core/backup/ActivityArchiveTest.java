package dlsms.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.FilledDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the part of a backup file that has the activity log. */
class ActivityArchiveTest {

    @TempDir
    Path folder;

    private byte[] state;
    private byte[] backup;

    @BeforeEach
    void backUp() {
        try (FilledDatabase source = FilledDatabase.made(folder.resolve("source"), "n1")) {
            source.fill(3, 3);
            state = DecodedRecords.backup(source.database);
        }
        var bytes = new ByteArrayOutputStream();
        List.of(
                        state,
                        ActivityArchive.header(),
                        ActivityArchive.encodeBlock("Łukasz"),
                        ActivityArchive.encodeBlock("Özlem"),
                        ActivityArchive.trailer())
                .forEach(bytes::writeBytes);
        backup = bytes.toByteArray();
    }

    @Test
    void blocksReachTheDataFolder() {
        assertThat(ActivityArchive.writePending(new ByteArrayInputStream(state), folder))
                .isFalse();
        assertThat(ActivityArchive.writePending(new ByteArrayInputStream(backup), folder))
                .isTrue();

        var blocks = new ArrayList<String>();
        ActivityArchive.listPending(folder).forEach(file -> ActivityArchive.readPending(file, blocks::add));
        assertThat(blocks).containsExactly("Łukasz", "Özlem");
    }

    @Test
    void truncatedOrChangedArchiveIsRefused() {
        for (int length = state.length + 1; length < backup.length; length++) {
            assertRefused(Arrays.copyOf(backup, length));
        }
        assertRefused(Arrays.copyOf(backup, backup.length + 1));
        backup[backup.length - 16] ^= 1;
        assertRefused(backup);
        assertThat(ActivityArchive.listPending(folder)).isEmpty();
    }

    private void assertRefused(byte[] file) {
        assertThatThrownBy(() -> new BackupReader(new ByteArrayInputStream(file)).verify())
                .isInstanceOf(CorruptDataException.class);
        assertThatThrownBy(() -> ActivityArchive.writePending(new ByteArrayInputStream(file), folder))
                .isInstanceOf(CorruptDataException.class);
    }
}
