package dlsms.net.gate;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects proxies that are not configured as trusted, because all callers behind such a proxy share the limits of one
 * address. Anyone can forge {@code x-forwarded-for}, so this class only logs a warning. Thread-safe.
 */
final class UntrustedProxies {

    /** An address is considered a proxy once it has forwarded this many distinct callers. */
    static final int FORWARDED_CALLERS_MIN = 20;

    /** The maximum number of addresses tracked. When it is reached, all counts are reset. */
    private static final int TRACKED_ADDRESSES_MAX = 1_000;

    private static final int WARNINGS_MAX = 10;

    private static final Logger LOG = LoggerFactory.getLogger(UntrustedProxies.class);

    private final Map<InetAddress, Set<CallerAddress>> callersByProxy = new HashMap<>();
    private final Set<InetAddress> reportedProxies = new HashSet<>();

    /**
     * Counts a caller whose request an untrusted address claims to be forwarding.
     *
     * @param caller the last address in {@code x-forwarded-for}
     */
    synchronized void recordCaller(InetAddress proxy, CallerAddress caller) {
        if (reportedProxies.size() == WARNINGS_MAX || reportedProxies.contains(proxy)) {
            return;
        }
        if (callersByProxy.size() == TRACKED_ADDRESSES_MAX && !callersByProxy.containsKey(proxy)) {
            callersByProxy.clear();
        }
        Set<CallerAddress> forwardedCallers = callersByProxy.computeIfAbsent(proxy, first -> new HashSet<>());
        forwardedCallers.add(caller);
        if (forwardedCallers.size() == FORWARDED_CALLERS_MIN) {
            callersByProxy.remove(proxy);
            reportedProxies.add(proxy);
            LOG.warn(
                    "event=proxy-not-trusted address={} {} callers behind it share the limits of one address. If it is"
                            + " your proxy, add it to --trusted-proxies on all nodes",
                    proxy.getHostAddress(),
                    FORWARDED_CALLERS_MIN);
        }
    }

    synchronized List<String> detectedAddresses() {
        return reportedProxies.stream()
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
    }
}
