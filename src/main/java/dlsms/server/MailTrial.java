package dlsms.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dlsms.feature.messages.BounceMailbox;
import dlsms.feature.messages.MailSender;
import dlsms.feature.messages.MailSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The result of sending a test email with a node's settings.
 *
 * @param problem the error and how to fix it; empty if the server accepted the email and the bounce mailbox can be
 *     opened
 */
public record MailTrial(String server, Optional<String> problem) {

    /** A placeholder for the node id, which the configuration requires. */
    private static final String ANY_ID = "test";

    /**
     * Sends the test email.
     *
     * @param environment the node's environment variables
     * @throws FatalCondition if an option is invalid, or no mail server is configured
     */
    public static MailTrial run(Map<NodeOption, String> options, Map<String, String> environment, String address) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent(NodeOption.ID.variable(), ANY_ID);
        MailSettings settings = ServerConfig.read(options, all)
                .outside()
                .mail()
                .orElseThrow(() -> FatalCondition.usage("no mail server is configured: see --mail-server"));
        // The result reports any failure, so the sender need not log it.
        ((Logger) LoggerFactory.getLogger(MailSender.class)).setLevel(Level.OFF);
        try (var sender = new MailSender(settings)) {
            return new MailTrial(
                    settings.server().toString(),
                    sender.test(address)
                            .failure()
                            .or(() -> mailboxProblem(settings).map(problem -> "The mail was sent. " + problem)));
        }
    }

    static Optional<String> mailboxProblem(MailSettings settings) {
        return settings.bounces().flatMap(bounces -> {
            try (var mailbox = new BounceMailbox(bounces, settings.trust())) {
                return mailbox.test();
            }
        });
    }
}
