package dlsms.net.proxy;

import dlsms.net.gate.Network;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The hosts that are reached without the outgoing proxy. Names are compared as written, and never resolved. */
public final class DirectHosts {

    /** This machine, in the format of {@link #parse}. */
    public static final String DEFAULT = "localhost,127.0.0.0/8,::1";

    private static final String NONE = "none";
    private static final Pattern DOMAIN_PATTERN = Pattern.compile("([a-z0-9_-]+\\.)*[a-z][a-z0-9_-]*");

    private final List<Predicate<String>> hostMatchers;

    private DirectHosts(List<Predicate<String>> hostMatchers) {
        this.hostMatchers = hostMatchers;
    }

    /**
     * Parses comma-separated domains, addresses and networks, or {@code none}. A domain includes its subdomains.
     *
     * @throws IllegalArgumentException if an entry is invalid; the message names it
     */
    public static DirectHosts parse(String text) {
        return new DirectHosts(
                text.equals(NONE)
                        ? List.of()
                        : Stream.of(text.split(",", -1))
                                .map(String::strip)
                                .map(DirectHosts::parseEntry)
                                .toList());
    }

    private static Predicate<String> parseEntry(String text) {
        String domain = text.toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", "");
        if (DOMAIN_PATTERN.matcher(domain).matches()) {
            return host -> host.equals(domain) || host.endsWith("." + domain);
        }
        try {
            Network network = Network.parse(text);
            return host -> Network.parseLiteral(host).filter(network::contains).isPresent();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a domain, address or network, such as example.org or 10.0.0.0/8", e);
        }
    }

    boolean contains(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return hostMatchers.stream().anyMatch(entry -> entry.test(name));
    }
}
