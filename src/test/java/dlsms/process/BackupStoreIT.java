package dlsms.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.servers.CampusProxy;
import dlsms.tier.Tier;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packages' scheduled backup: it is created, verified and uploaded to a real S3-compatible server. */
@Tier.Release
class BackupStoreIT {

    private static final String KEYS = "library:a/secret+\"key\"";

    /** More objects than S3 lists on one page. */
    private static final int MANY = 1_003;

    @RegisterExtension
    static final ClusterExtension extension = ClusterExtension.ofNodes(1, "--sample-data");

    @TempDir
    private Path folder;

    private Process store;
    private BackupScripts scripts;

    @BeforeEach
    void start() throws IOException {
        int port = FreePorts.address().getPort();
        Files.createDirectories(folder.resolve("store/backups"));
        Path settings = Files.write(
                folder.resolve("store.conf"),
                List.of(
                        "s3proxy.endpoint=http://127.0.0.1:" + port,
                        "s3proxy.authorization=aws-v4",
                        "s3proxy.identity=library",
                        "s3proxy.credential=a/secret+\"key\"",
                        "jclouds.provider=filesystem-nio2",
                        "jclouds.filesystem.basedir=" + folder.resolve("store")));
        store = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-jar",
                        Path.of("target/s3/s3proxy.jar").toString(),
                        "--properties",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(new File("target/s3/s3proxy.log"))
                .start();
        await().ignoreExceptions().until(() -> {
            new Socket("127.0.0.1", port).close();
            return true;
        });
        scripts = new BackupScripts(folder, extension.cluster());
        scripts.set("BACKUP_S3", "http://127.0.0.1:" + port + "/backups/main");
        scripts.set("BACKUP_S3_KEYS", keys(KEYS));
        scripts.set("BACKUP_PUBLIC_KEYS", scripts.newKey("backup-key"));
    }

    @AfterEach
    void stop() {
        store.destroyForcibly();
    }

    private String keys(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "keys", ""), text).toString();
    }

    @Test
    void newestBackupsAreUploadedToS3() throws IOException {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        for (String old : List.of("n1/dlsms-20250101T030000Z.backup", "n1/dlsms-20250102T030000Z.backup", "n2/mine")) {
            assertThat(scripts.run("s3", "put", "pom.xml", old).exitCode()).isZero();
        }
        var made = scripts.run("backup", backups.toString(), "2");
        assertThat(made.exitCode()).as(made.output()).isZero();
        String newest = String.join("", backups.toFile().list((in, name) -> name.endsWith(".backup.age")));
        assertThat(scripts.run("s3", "list").output().lines())
                .containsExactly("n1/dlsms-20250102T030000Z.backup", "n1/" + newest, "n2/mine");
        Path back = folder.resolve("back");
        assertThat(scripts.run("s3", "get", "n1/" + newest, back.toString()).exitCode())
                .isZero();
        assertThat(back).hasSameBinaryContentAs(backups.resolve(newest));

        // Nodes look for these files.
        assertThat(backups.resolve(".complete")).exists();
        scripts.set("BACKUP_S3_KEYS", keys(""));
        assertThat(scripts.run("backup", backups.toString(), "2").exitCode()).isNotZero();
        assertThat(backups.resolve(".failed")).exists();
    }

    @Test
    void backupsOfAnotherLibraryInS3AreNeverDeleted() throws IOException {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        for (String name : List.of("n1/.library-another", "n1/dlsms-20250101T030000Z.backup")) {
            assertThat(scripts.run("s3", "put", "pom.xml", name).exitCode()).isZero();
        }
        for (int night = 0; night < 2; night++) {
            assertThat(scripts.run("backup", backups.toString(), "1").exitCode())
                    .isZero();
        }
        assertThat(scripts.run("s3", "list").output().lines())
                .hasSize(2)
                .contains("n1/dlsms-20250101T030000Z.backup")
                .anyMatch(name -> name.matches("n1/dlsms-[0-9a-f]{8}-.*"));
    }

    @Test
    void transfersUseTheOutgoingProxyUnlessTheHostIsExempt() throws IOException {
        assumeTrue(CampusProxy.isThere(), "tinyproxy is not installed");
        try (var proxy = new CampusProxy(folder)) {
            scripts.set("DLSMS_OUTGOING_PROXY", "http://seats@127.0.0.1:" + proxy.port);
            scripts.set("DLSMS_OUTGOING_PROXY_PASSWORD_FILE", keys(CampusProxy.PASSWORD));
            scripts.run("s3", "put", "pom.xml", "n1/direct"); // loopback is exempt by default
            scripts.set("DLSMS_NO_PROXY", "none");
            scripts.run("s3", "put", "pom.xml", "n1/proxied");
            assertThat(scripts.run("s3", "list").output().lines()).containsExactly("n1/direct", "n1/proxied");
            assertThat(proxy.log()).contains("n1/proxied").doesNotContain("n1/direct");

            scripts.set("DLSMS_OUTGOING_PROXY_PASSWORD_FILE", keys("wrong"));
            assertThat(scripts.run("s3", "list").exitCode()).isNotZero();
        }
    }

    @Test
    void listingReturnsObjectsFromAllPages() throws IOException {
        Path there = Files.createDirectories(folder.resolve("store/backups/main/n1"));
        for (int each = 0; each < MANY; each++) {
            Files.writeString(there.resolve("dlsms-" + (10_000 + each)), "x", UTF_8);
        }
        assertThat(scripts.run("s3", "list", "n1/dlsms-").output().lines())
                .hasSize(MANY)
                .startsWith("n1/dlsms-10000", "n1/dlsms-10001")
                .endsWith("n1/dlsms-" + (10_000 + MANY - 1));
    }

    @Test
    void uploadFailuresAreReported() throws IOException {
        assertThat(scripts.run("s3", "get", "n1/none", folder.resolve("none").toString())
                        .output())
                .contains("404", "NoSuchKey");
        assertThat(folder.resolve("none")).doesNotExist();
        assertThat(scripts.run("s3", "put", "pom.xml", "a name").output()).contains("'a name' is no name here");
        scripts.set("BACKUP_S3_KEYS", keys("library:wrong"));
        var refused = scripts.run("s3", "list");
        assertThat(refused.output()).contains("403", "SignatureDoesNotMatch");
        assertThat(refused.exitCode()).isNotZero();
        scripts.set("BACKUP_S3", "backups");
        assertThat(scripts.run("s3", "list").output()).contains("BACKUP_S3 must be https://HOST/BUCKET, not 'backups'");
    }
}
