package dlsms.feature.messages.webhook;

import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * The hosts that may receive notices by webhook.
 *
 * @param hosts host names or IP addresses in lower case, such as {@code sms.uni.example}
 * @param sslContext the SSL context that validates the hosts' certificates; empty for Java's default
 */
public record WebhookSettings(Set<String> hosts, Optional<SSLContext> sslContext) {}
