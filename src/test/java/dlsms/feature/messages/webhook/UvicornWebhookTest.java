package dlsms.feature.messages.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Webhook;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import dlsms.servers.ServerProcess;
import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Sends webhooks to Debian's uvicorn, which can't serve a request with {@code Upgrade: h2c}. */
@EnabledIf("isThere")
@Tier.All
class UvicornWebhookTest {

    private static final String PYTHON = "/usr/bin/python3";
    private static final String SECRET = "whsec_c2VjcmV0";
    private static final String TOKEN = "of-this-test";

    private final int port = FreePorts.take(1).getFirst();

    static boolean isThere() {
        return "true".equals(System.getenv("CI"))
                || (Files.isExecutable(Path.of(PYTHON))
                        && Tool.run(PYTHON, List.of("-c", "import uvicorn, httptools"))
                                        .exitCode()
                                == 0);
    }

    @Test
    void receiverVerifiesTokenAndSignatureAndCanAskForAPause(@TempDir Path folder) {
        Path log = folder.resolve("log");
        var receiver = ServerProcess.start(
                List.of(PYTHON, "src/test/resources/webhooks/receiver.py", "" + port, SECRET, TOKEN), log);
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(log).content().contains("Uvicorn running"));

            assertThat(send("/seats", TOKEN)).isEqualTo(new DeliveryResult.Sent());
            assertThat(send("/seats", ""))
                    .isEqualTo(new DeliveryResult.TemporaryFailure("the receiver answered 401", Duration.ofMinutes(1)));
            assertThat(send("/busy", TOKEN))
                    .isEqualTo(
                            new DeliveryResult.TemporaryFailure("the receiver answered 429", Duration.ofMinutes(10)));
        } finally {
            receiver.stopWith("KILL");
        }
    }

    private DeliveryResult send(String path, String token) {
        var webhook = new Webhook(
                "sms", "http://127.0.0.1:" + port + path, SECRET, Instant.EPOCH, "", List.of(), false, token);
        var settings = new WebhookSettings(Set.of("127.0.0.1"), Optional.empty());
        try (var sender = new WebhookSender(settings, name -> Optional.of(webhook), Instant::now)) {
            return sender.send(SampleMessages.offer(1), "sms");
        }
    }
}
