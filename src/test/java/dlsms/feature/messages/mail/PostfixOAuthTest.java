package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult.Sent;
import dlsms.net.tls.CertificateAuthority;
import dlsms.process.Tool;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.servers.CampusMail;
import dlsms.servers.CampusProxy;
import dlsms.servers.TokenService;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Sends emails through a real Postfix that accepts only XOAUTH2, and has Dovecot verify each token. */
@EnabledIf("dlsms.servers.CampusMail#isThere")
@Tier.Release
class PostfixOAuthTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String BEN = "ben@uni.example";

    @TempDir
    private Path folder;

    @TempDir
    private Path mailFolder;

    private final AtomicLong nanos = new AtomicLong();
    private final Map<NodeOption, String> options = new TreeMap<>();
    private TokenService tokens;
    private CampusMail server;

    @BeforeEach
    void start() throws Exception {
        Path keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("mail", List.of("localhost"), Instant.now());
        tokens = new TokenService(keys);
        server = CampusMail.withOnlyOAuth(mailFolder, keys, tokens);
        options.put(NodeOption.ID, "n1");
        options.put(NodeOption.MAIL_SERVER, "smtp://" + TokenService.MAILBOX + "@localhost:" + server.smtpPort);
        options.put(NodeOption.MAIL_FROM, TokenService.MAILBOX);
        options.put(NodeOption.MAIL_CA, folder.resolve("ca/ca.crt").toString());
        options.put(NodeOption.MAIL_OAUTH, tokens.tokenUrl().toString());
        options.put(NodeOption.MAIL_OAUTH_CLIENT, TokenService.CLIENT);
        options.put(NodeOption.MAIL_OAUTH_SECRET_FILE, file("secret", TokenService.SECRET));
    }

    @AfterEach
    void stop() {
        server.close();
        tokens.close();
    }

    private String file(String name, String line) throws IOException {
        return Files.writeString(folder.resolve(name), line + "\n").toString();
    }

    private MailSender sender() {
        MailSettings settings =
                ServerConfig.read(options, Map.of()).externalServices().mail().orElseThrow();
        return new MailSender(settings, Optional.empty(), nanos::get, PATIENCE);
    }

    private void awaitDelivered(int count) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                mailFolder.resolve("boxes/ben/new").toFile().list())
                        .hasSize(count));
    }

    @Test
    void emailsAreDeliveredBeforeAndAfterTheTokenExpires() {
        try (MailSender sender = sender()) {
            assertThat(sender.send(SampleMessages.offer(1), BEN)).isEqualTo(new Sent());
            assertThat(sender.send(SampleMessages.offer(2), BEN)).isEqualTo(new Sent());
            assertThat(sender.checkServer()).isEmpty();
            assertThat(tokens.requestCount()).isEqualTo(1);

            nanos.addAndGet(TokenService.LIFETIME.toNanos());
            tokens.expireTokens();

            assertThat(sender.send(SampleMessages.offer(3), BEN)).isEqualTo(new Sent());
            assertThat(tokens.requestCount()).isEqualTo(2);
        }
        awaitDelivered(3);
        assertThat(server.log()).contains("sasl_method=XOAUTH2").doesNotContain("auth=0/1");
    }

    @Test
    void tokenThatEndsEarlyIsReplacedAtOnce() {
        try (MailSender sender = sender()) {
            assertThat(sender.checkServer()).isEmpty();
            tokens.expireTokens();

            assertThat(sender.send(SampleMessages.offer(1), BEN)).isEqualTo(new Sent());
        }
        awaitDelivered(1);
        assertThat(server.log()).containsOnlyOnce("auth=0/1");
    }

    @Test
    void passwordIsRefusedWithTheAdviceToUseOAuth() throws IOException {
        options.keySet().removeIf(option -> option.name().startsWith("MAIL_OAUTH"));
        options.put(NodeOption.MAIL_PASSWORD_FILE, file("password", CampusMail.PASSWORD));
        try (MailSender sender = sender()) {
            assertThat(sender.sendTest(BEN).failure().orElseThrow())
                    .contains("offers no sign-in by password", "--mail-oauth");
        }
    }

    @Test
    @EnabledIf("dlsms.servers.CampusProxy#isThere")
    void tokenIsRequestedThroughTheOutgoingProxy() throws IOException {
        try (var proxy = new CampusProxy(folder)) {
            options.put(NodeOption.OUTGOING_PROXY, "http://seats@127.0.0.1:" + proxy.port);
            options.put(NodeOption.OUTGOING_PROXY_PASSWORD_FILE, file("proxy", CampusProxy.PASSWORD));
            options.put(NodeOption.NO_PROXY, "none");
            var words = new ArrayList<>(List.of("mail", "test", BEN));
            options.forEach((option, value) -> words.add(option.flag() + "=" + value));

            Tool.Result result = Tool.run("bin/dlsms", words);

            assertThat(result.exitCode()).as(result.output()).isZero();
            assertThat(proxy.log()).contains("CONNECT " + tokens.tokenUrl().getAuthority());
        }
        awaitDelivered(1);
    }
}
