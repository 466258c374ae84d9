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
    static final int CALLERS_MIN = 20;

    /** The maximum number of addresses tracked. When it is reached, all counts are reset. */
    private static final int TRACKED_ADDRESSES_MAX = 1_000;

    private static final int WARNINGS_MAX = 10;

    private static final Logger LOG = LoggerFactory.getLogger(UntrustedProxies.class);

    private final Map<InetAddress, Set<CallerAddress>> callers = new HashMap<>();
    private final Set<InetAddress> logged = new HashSet<>();

    /**
     * Counts a caller whose request an untrusted address claims to be forwarding.
     *
     * @param caller the last address in {@code x-forwarded-for}
     */
    synchronized void recordCaller(InetAddress from, CallerAddress caller) {
        if (logged.size() == WARNINGS_MAX || logged.contains(from)) {
            return;
        }
        if (callers.size() == TRACKED_ADDRESSES_MAX && !callers.containsKey(from)) {
            callers.clear();
        }
        Set<CallerAddress> forwardedCallers = callers.computeIfAbsent(from, first -> new HashSet<>());
        forwardedCallers.add(caller);
        if (forwardedCallers.size() == CALLERS_MIN) {
            callers.remove(from);
            logged.add(from);
            LOG.warn(
                    "event=proxy-not-trusted address={} {} callers behind it share the limits of one address. If it is"
                            + " your proxy, add it to --trusted-proxies on all nodes",
                    from.getHostAddress(),
                    CALLERS_MIN);
        }
    }

    synchronized List<String> detected() {
        return logged.stream().map(InetAddress::getHostAddress).sorted().toList();
    }
}
