package dlsms.net.gate;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The proxies in front of the nodes whose {@code x-forwarded-for} header is trusted. All other callers are identified
 * by the address of their connection.
 */
public final class TrustedProxies {

    /** Only this machine, in the format of {@link #parse}. */
    public static final String DEFAULT = "127.0.0.0/8,::1";

    /** The value for {@link #parse} that trusts no proxy. */
    public static final String NONE = "none";

    private final List<Network> networks;
    private final UntrustedProxies untrustedProxies = new UntrustedProxies();

    private TrustedProxies(List<Network> networks) {
        this.networks = List.copyOf(networks);
    }

    /**
     * Parses comma-separated addresses and networks.
     *
     * @throws IllegalArgumentException if a part is invalid; the message names it
     */
    public static TrustedProxies parse(String text) {
        var networks = new ArrayList<Network>();
        if (!text.strip().equals(NONE)) {
            for (String each : text.split(",", -1)) {
                networks.add(Network.parse(each.strip()));
            }
        }
        return new TrustedProxies(networks);
    }

    /**
     * Returns the addresses that appear to be proxies but are not configured as trusted. Based on the requests since
     * the node started.
     */
    public List<String> untrusted() {
        return untrustedProxies.detectedAddresses();
    }

    public boolean contains(InetAddress address) {
        for (Network network : networks) {
            if (network.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the address of the caller.
     *
     * @param peer remote address of the connection
     * @param forwardedFor the {@code x-forwarded-for} header. Only its last address was added by the proxy; the earlier
     *     ones may be forged
     */
    CallerAddress resolveCaller(SocketAddress peer, Optional<String> forwardedFor) {
        if (!(peer instanceof InetSocketAddress inet) || inet.getAddress() == null) {
            return CallerAddress.UNKNOWN;
        }
        CallerAddress peerAddress = CallerAddress.of(inet.getAddress());
        Optional<CallerAddress> forwardedAddress = forwardedFor
                .flatMap(header -> Network.parseLiteral(
                        header.substring(header.lastIndexOf(',') + 1).strip()))
                .map(CallerAddress::of);
        if (forwardedAddress.isEmpty() || contains(inet.getAddress())) {
            return forwardedAddress.orElse(peerAddress);
        }
        untrustedProxies.recordCaller(inet.getAddress(), forwardedAddress.get());
        return peerAddress;
    }
}
