package dlsms.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.process.FreePorts;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A university mail server on loopback: Debian's Postfix with TLS and authentication, and Dovecot for IMAP. Only ben
 * and seats have a mailbox at uni.example. bin/check --release unpacks the programs.
 */
public final class CampusMail implements AutoCloseable {

    public static final String PASSWORD = UUID.randomUUID().toString();

    private static final Path TOOLS = Path.of("target/tools/mail").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Overlays /usr with the unpacked files in a private mount namespace, because the programs expect them there. */
    private static final String WITH_TOOLS = "mount -t overlay -o \"lowerdir=$0/usr:/usr\" tools /usr && \"$@\"; exit";

    public final int smtpPort = FreePorts.take(1).getFirst();
    public final int imapPort = FreePorts.take(1).getFirst();
    public final int imapsPort = FreePorts.take(1).getFirst();

    private final Path folder;
    private final List<ServerProcess> servers = new ArrayList<>();

    /**
     * @param folder an empty temporary folder
     * @param keys the folder with the servers' key and certificate
     */
    public CampusMail(Path folder, Path keys) throws IOException {
        this(folder, keys, "plain", "static", "password=" + PASSWORD);
    }

    /** Starts a server that accepts no password, but only the valid tokens of the given service. */
    public static CampusMail withOnlyOAuth(Path folder, Path keys, TokenService tokens) throws IOException {
        Path settings = Files.writeString(folder.resolve("oauth2.conf"), """
                introspection_mode = post
                introspection_url = %s
                username_attribute = username
                active_attribute = active
                active_value = true
                """.formatted(tokens.introspectionUrl()));
        return new CampusMail(folder, keys, "xoauth2", "oauth2", settings.toString());
    }

    private CampusMail(Path folder, Path keys, String mechanism, String driver, String arguments) throws IOException {
        this.folder = Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (String queue : List.of("pid", "public", "private", "incoming", "active", "deferred", "defer", "bounce")) {
            create("queue/" + queue, "daemon");
        }
        create("data", "daemon");
        create("boxes", "nobody");
        for (String name : List.of("main.cf", "master.cf", "dovecot.conf")) {
            String text = Files.readString(Path.of("src/test/resources/mail", name))
                    .replace("@folder@", folder.toString())
                    .replace("@keys@", keys.toString())
                    .replace("@mechanism@", mechanism)
                    .replace("@driver@", driver)
                    .replace("@arguments@", arguments)
                    .replace("@smtp@", "" + smtpPort)
                    .replace("@imap@", "" + imapPort)
                    .replace("@imaps@", "" + imapsPort);
            // Postfix waits until its configuration is a few seconds old.
            Files.setLastModifiedTime(Files.writeString(folder.resolve(name), text), FileTime.fromMillis(0));
        }
        start("starting up", "/usr/sbin/dovecot", "-F", "-c", folder + "/dovecot.conf");
        startPostfix();
    }

    public void killPostfix() {
        servers.removeLast().kill();
    }

    /** Starts Postfix. After a restart, it may not accept connections yet when this method returns. */
    public void startPostfix() {
        start("daemon started", "/usr/lib/postfix/sbin/master", "-s", "-c", folder.toString());
    }

    /** Returns whether the programs are unpacked and the user is root. Always true on CI, so that tests fail there. */
    public static boolean isThere() {
        return "true".equals(System.getenv("CI"))
                || (Files.isExecutable(TOOLS.resolve("usr/sbin/postfix"))
                        && "root".equals(System.getProperty("user.name")));
    }

    private void create(String name, String owner) throws IOException {
        Files.setOwner(
                Files.createDirectories(folder.resolve(name)),
                folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(owner));
    }

    private void start(String readyWords, String... program) {
        // When unshare ends, the kernel ends all processes of the server.
        List<String> command = new ArrayList<>(
                List.of("unshare", "--mount", "--pid", "--kill-child", "sh", "-c", WITH_TOOLS, TOOLS.toString()));
        command.addAll(List.of(program));
        ServerProcess server = ServerProcess.start(command, folder.resolve("mail.log"));
        servers.add(server);
        await().atMost(TIMEOUT).until(() -> !server.isRunning() || log().contains(readyWords));
        assertThat(log()).contains(readyWords);
    }

    public String log() {
        return servers.getFirst().tail();
    }

    /** Waits until an email has been delivered to Ben, and returns it. */
    public MimeMessage awaitMailToBen() throws IOException, MessagingException {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(mailsToBen()).as(log()).isNotEmpty());
        return mailsToBen().getFirst();
    }

    /** Returns the emails that have been delivered to Ben, in any order. */
    public List<MimeMessage> mailsToBen() throws IOException, MessagingException {
        Path box = folder.resolve("boxes/ben/new");
        List<MimeMessage> mails = new ArrayList<>();
        try (Stream<Path> files = Files.exists(box) ? Files.list(box) : Stream.empty()) {
            for (Path file : files.toList()) {
                // A maildir has Unix line ends. An IMAP server restores those of the wire.
                String text =
                        Files.readString(file, StandardCharsets.ISO_8859_1).replace("\n", "\r\n");
                var mail = new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
                mails.add(new MimeMessage(Session.getInstance(new Properties()), mail));
            }
        }
        return mails;
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stopWith("KILL"));
    }
}
