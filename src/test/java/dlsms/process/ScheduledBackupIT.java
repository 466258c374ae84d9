package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.server.tools.DataTools;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the encryption and retention of scheduled backups, with a real node and the program age. */
@Tier.All
class ScheduledBackupIT {

    private static final String NIGHTLY_1 = "dlsms-20250101T030000Z.backup";
    private static final String HOURLY_1 = "dlsms-20250101T040000Z.hourly.backup";
    private static final String NIGHTLY_2 = "dlsms-20250102T030000Z.backup.age";
    private static final String HOURLY_2 = "dlsms-20250102T040000Z.hourly.backup.age";
    private static final String MANUAL = "dlsms-1.0.backup";

    @RegisterExtension
    static final ClusterExtension extension = ClusterExtension.ofNodes(1, "--sample-data");

    @TempDir
    private Path folder;

    @TempDir
    private Path backups;

    private BackupScripts scripts;

    @BeforeEach
    void layOut() throws IOException {
        scripts = new BackupScripts(folder, extension.cluster());
    }

    @Test
    void onlyAnEncryptedFileIsKeptAndEachKeyDecryptsIt() throws IOException {
        scripts.set("BACKUP_PUBLIC_KEYS", scripts.newKey("first") + ", " + scripts.newKey("second"));
        Files.createDirectories(backups.resolve("trial.killed/data"));
        String saved = backUp(backups.toString(), "2");
        assertThat(saved).endsWith("Z.backup.age");
        assertThat(files()).containsExactlyInAnyOrder(saved, ".complete");
        for (String key : List.of("first", "second")) {
            Path plain = folder.resolve(key + ".backup");
            BackupScripts.program(
                    "age", "-d", "-i", "" + folder.resolve(key), "-o", "" + plain, "" + backups.resolve(saved));
            assertThat(DataTools.checkBackup(plain)).contains("made by n1");
        }
    }

    @Test
    @Tier.Release
    void failedEncryptionLeavesNoPlainTextAndDeletesNoBackup() throws IOException {
        create(NIGHTLY_1, NIGHTLY_2);
        scripts.set("BACKUP_PUBLIC_KEYS", "age1mistyped");
        assertThat(scripts.run("backup", backups.toString(), "1").exitCode()).isNotZero();
        assertThat(files()).containsExactlyInAnyOrder(NIGHTLY_1, NIGHTLY_2, ".failed");
    }

    @Test
    @Tier.Release
    void backupWithoutAPublicKeyIsKeptButNotUploaded() throws IOException {
        Files.writeString(folder.resolve("s3"), "#!/bin/sh\ntouch \"$0.called\"\n");
        scripts.set("BACKUP_S3", "http://127.0.0.1/backups");

        var result = scripts.run("backup", backups.toString(), "1");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("nothing was uploaded", "BACKUP_PUBLIC_KEYS");
        assertThat(folder.resolve("s3.called")).doesNotExist();
        assertThat(files()).hasSize(2).contains(".failed").anyMatch(name -> name.endsWith("Z.backup"));
    }

    @Test
    void privateKeyIsRefusedAndNotLogged() {
        scripts.set("BACKUP_PUBLIC_KEYS", "AGE-SECRET-KEY-1ABC");
        assertThat(scripts.run("backup", backups.toString(), "1").output())
                .contains("must have public keys")
                .doesNotContain("1ABC");
        assertThat(files()).containsExactly(".failed");
    }

    @Test
    @Tier.Release
    void hourlyBackupsDisplaceOnlyHourlyBackups() throws IOException {
        create(NIGHTLY_1, HOURLY_1, NIGHTLY_2, HOURLY_2, MANUAL);
        String saved = backUp(backups.toString(), "2", "hourly");
        assertThat(saved).endsWith("Z.hourly.backup");
        assertThat(files()).containsExactlyInAnyOrder(NIGHTLY_1, NIGHTLY_2, HOURLY_2, MANUAL, saved, ".complete");
    }

    @Test
    @Tier.Release
    void hourlyBackupsDoNotOutliveTheOldestNightlyBackup() throws IOException {
        create(NIGHTLY_1, HOURLY_1, NIGHTLY_2, HOURLY_2, MANUAL, ".failed");
        String saved = backUp(backups.toString(), "2");
        assertThat(files()).containsExactlyInAnyOrder(NIGHTLY_2, HOURLY_2, MANUAL, saved, ".complete");
    }

    @Test
    @Tier.Release
    void backupsOfAnotherLibraryAreNeverDeleted() throws IOException {
        create(NIGHTLY_1, NIGHTLY_2, ".complete", ".library-another", "dlsms-0a1b2c3d-20250101T030000Z.backup");
        List<String> before = List.of(files());
        backUp(backups.toString(), "1");

        String saved = backUp(backups.toString(), "1");

        assertThat(saved).matches("dlsms-[0-9a-f]{8}-[0-9]{8}T[0-9]{6}Z.backup");
        assertThat(files()).containsAll(before).hasSize(before.size() + 1).contains(saved);
    }

    @Test
    @Tier.Release
    void recentBackupsWithoutAMarkerExpireOnlyInTheInstallationThatMadeThem() throws IOException {
        String recent =
                "dlsms-" + LocalDate.now(ZoneOffset.UTC).minusDays(1).toString().replace("-", "") + "T030000Z.backup";
        create(recent);
        backUp(backups.toString(), "1");
        String newcomers = backUp(backups.toString(), "1");
        assertThat(files()).containsExactlyInAnyOrder(recent, newcomers, ".complete");

        Files.delete(backups.resolve(newcomers)); // now the folder is as release 1.1 leaves it
        String saved = backUp(backups.toString(), "1");

        assertThat(files()).containsExactlyInAnyOrder(saved, ".complete");
        assertThat(backups.toFile().list()).anyMatch(name -> name.matches("[.]library-[0-9a-f]+"));
    }

    @Test
    @Tier.Release
    void ownBackupsWithoutAMarkerAreRecognizedByTheirContent() throws IOException {
        backUp(backups.toString(), "1");
        for (String name : backups.toFile().list((_, name) -> name.startsWith("."))) {
            Files.delete(backups.resolve(name)); // as if the backups had been copied to a new server
        }

        String saved = backUp(backups.toString(), "1");

        assertThat(saved).matches("dlsms-[0-9]{8}T[0-9]{6}Z.backup");
        assertThat(files()).containsExactlyInAnyOrder(saved, ".complete");
    }

    // Returns the name of the new file.
    private String backUp(String... arguments) {
        var result = scripts.run("backup", arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output().lines().toList().getLast().replace("saved " + backups + "/", "");
    }

    private void create(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(backups.resolve(name));
        }
    }

    private String[] files() {
        return backups.toFile().list((in, name) -> !name.startsWith(".library-"));
    }
}
