package dlsms.service;

import dlsms.net.gate.CallerAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The network origin of a call. The log text is built on demand, because few calls are logged.
 *
 * @param address the address to which per-address limits apply
 * @param connection the remote address of the connection
 * @param forwardedFor the unverified X-Forwarded-For header; a caller that is not behind a proxy can send any value
 */
public record CallOrigin(CallerAddress address, Optional<SocketAddress> connection, Optional<String> forwardedFor) {

    /** The key of {@link #forwardedFor} in a call's metadata. */
    public static final String FORWARDED_FOR = "x-forwarded-for";

    private static final Pattern ADDRESS_LIST_PATTERN = Pattern.compile("[0-9A-Za-z.:,%\\[\\] -]{1,100}");

    /** Formats the origin for a log line. */
    @Override
    public String toString() {
        String remoteAddress = connection.map(SocketAddress::toString).orElse("unknown");
        String caller = remoteAddress.startsWith("/") ? remoteAddress.substring(1) : remoteAddress;
        return forwardedFor
                .filter(text -> ADDRESS_LIST_PATTERN.matcher(text).matches())
                .map(forwarded -> "from=\"" + forwarded + "\" via=" + caller)
                .orElse("from=\"" + caller + "\"");
    }

    /** Returns the caller's IP address as the nodes see it. */
    public String addressText() {
        return address.address().getHostAddress();
    }
}
