package dlsms.cli;

import java.security.Security;
import java.util.List;

/**
 * Disables the JVM's DNS cache, because a restarted server or container may have a new address. By default the JVM
 * caches a result for 30 seconds and a failure for 10, whereas the system's resolver knows the real TTL.
 */
final class DnsCache {

    /** The security properties that set how many seconds the JVM caches DNS results. */
    static final List<String> PROPERTIES = List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl");

    private DnsCache() {}

    /**
     * Must be called before the first lookup. Does nothing if the start scripts have already set {@link #PROPERTIES}.
     * The scripts do so to save time: setting these properties at run time makes the JVM scan the whole class path.
     */
    static void disable() {
        for (String property : PROPERTIES) {
            if (!"0".equals(Security.getProperty(property))) {
                Security.setProperty(property, "0");
            }
        }
    }
}
