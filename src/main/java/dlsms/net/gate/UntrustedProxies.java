package dlsms.net.gate;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds proxies that the node doesn't trust, because all callers behind one of them share the limits of one address.
 * Anybody can invent addresses in {@code x-forwarded-for}, so this only writes to the log. Thread-safe.
 */
final class UntrustedProxies {

    /** From this number of callers behind one address on, it is taken for a proxy. */
    static final int CALLERS_MIN = 20;

    /** Addresses that are watched at a time. Above it, counting begins again. */
    private static final int WATCHED_MAX = 1_000;

    private static final int LINES_MAX = 10;

    private static final Logger LOG = LoggerFactory.getLogger(UntrustedProxies.class);

    private final Map<InetAddress, Set<CallerAddress>> callers = new HashMap<>();
    private final Set<InetAddress> logged = new HashSet<>();

    /**
     * Counts a caller that an untrusted address names.
     *
     * @param caller the last address in {@code x-forwarded-for}
     */
    synchronized void look(InetAddress from, CallerAddress caller) {
        if (logged.size() == LINES_MAX || logged.contains(from)) {
            return;
        }
        if (callers.size() == WATCHED_MAX && !callers.containsKey(from)) {
            callers.clear();
        }
        Set<CallerAddress> behind = callers.computeIfAbsent(from, first -> new HashSet<>());
        behind.add(caller);
        if (behind.size() == CALLERS_MIN) {
            callers.remove(from);
            logged.add(from);
            LOG.warn(
                    "event=proxy-not-trusted address={} {} callers behind it share the limits of one address. If it is"
                            + " your proxy, add it to --trusted-proxies on all nodes",
                    from.getHostAddress(),
                    CALLERS_MIN);
        }
    }
}
