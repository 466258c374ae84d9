package dlsms.feature.messages;

import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * Which other systems may be told what happens to people.
 *
 * @param hosts names or addresses of hosts in lower case, such as {@code sms.uni.example}
 * @param authority trusts the hosts' certificates; absent: as Java does
 */
public record WebhookSettings(Set<String> hosts, Optional<SSLContext> authority) {}
