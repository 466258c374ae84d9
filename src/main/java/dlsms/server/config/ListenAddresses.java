package dlsms.server.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/**
 * The local addresses on which the ports listen. Each is empty if its option is not set.
 *
 * @param defaultAddress the default address, for ports without their own option
 * @param peerAddress the address for the peer port, whose callers can act as nodes
 * @param httpAddress the address for the HTTP port, which monitoring uses
 */
public record ListenAddresses(
        Optional<String> defaultAddress, Optional<String> peerAddress, Optional<String> httpAddress) {

    String grpcHost() {
        return defaultAddress.orElse(NodeOption.BIND.defaultValue());
    }

    String httpHost() {
        return httpAddress.orElseGet(this::grpcHost);
    }

    /** @param advertisedHost this node's advertised address */
    String peerHost(String advertisedHost) {
        return peerAddress.or(() -> defaultAddress).orElse(advertisedHost);
    }

    /**
     * Returns the host on which the peer port listens. A wildcard address such as 0.0.0.0 is narrowed to
     * {@code memberHost}, so that the port stays closed on other interfaces. The wildcard is kept if
     * {@code --peer-bind} is set, or if {@code memberHost} is not an address of this machine.
     */
    String peerHost(String advertisedHost, Optional<String> memberHost) {
        String host = peerHost(advertisedHost);
        return peerAddress.isEmpty() && isWildcard(host)
                ? memberHost.filter(ListenAddresses::isLocalAddress).orElse(host)
                : host;
    }

    /** Returns whether the peer port listens on all interfaces although {@code --peer-bind} is not set. */
    public boolean exposesPeerPortImplicitly(String host) {
        return peerAddress.isEmpty() && isWildcard(host);
    }

    private static boolean isWildcard(String host) {
        return parseLiteral(host).filter(InetAddress::isAnyLocalAddress).isPresent();
    }

    // Returns whether the host is a numeric address of this machine. Names don't count, because they may resolve
    // differently on other machines.
    private static boolean isLocalAddress(String host) {
        return parseLiteral(host)
                .filter(address -> !address.isAnyLocalAddress())
                .filter(address -> {
                    try {
                        return NetworkInterface.getByInetAddress(address) != null;
                    } catch (SocketException e) {
                        return false;
                    }
                })
                .isPresent();
    }

    private static Optional<InetAddress> parseLiteral(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
