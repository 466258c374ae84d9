package dlsms.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The nodes to call, the caller's token and the timeouts.
 *
 * @param token called for every request, because the token may be renewed
 * @param timeout the timeout of a call, including all retries
 * @param tryTimeout the maximum timeout of one attempt at one node; the first attempts have shorter timeouts
 * @param authority file with the CA certificate of the nodes; empty for unencrypted calls
 */
public record ClientSettings(
        List<NodeAddress> nodes,
        Supplier<Optional<String>> token,
        Duration timeout,
        Duration tryTimeout,
        Optional<Path> authority) {

    public ClientSettings {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("no node is given");
        }
    }

    public static ClientSettings of(List<NodeAddress> nodes) {
        return new ClientSettings(
                nodes, Optional::empty, Duration.ofSeconds(10), Duration.ofSeconds(3), Optional.empty());
    }

    public ClientSettings withToken(Supplier<Optional<String>> newToken) {
        return new ClientSettings(nodes, newToken, timeout, tryTimeout, authority);
    }

    public ClientSettings withTimeout(Duration newTimeout) {
        Duration shorter = tryTimeout.compareTo(newTimeout) < 0 ? tryTimeout : newTimeout;
        return new ClientSettings(nodes, token, newTimeout, shorter, authority);
    }

    public ClientSettings withAuthority(Optional<Path> certificate) {
        return new ClientSettings(nodes, token, timeout, tryTimeout, certificate);
    }
}
