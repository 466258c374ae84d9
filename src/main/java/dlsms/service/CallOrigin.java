package dlsms.service;

import dlsms.net.gate.CallerAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a call comes from. Few calls are logged, so the words for the log are made where they are wanted: whom a proxy
 * has in front of it is the proxy's word there, and who calls without one may say anything.
 *
 * @param address whom the limits per address count
 * @param connection the other end of the connection
 * @param forwardedFor for whom it says to call; anything may stand there
 */
public record CallOrigin(CallerAddress address, Optional<SocketAddress> connection, Optional<String> forwardedFor) {

    /** The key of {@link #forwardedFor} in a call's metadata. */
    public static final String FORWARDED_FOR = "x-forwarded-for";

    private static final Pattern ADDRESSES = Pattern.compile("[0-9A-Za-z.:,%\\[\\] -]{1,100}");

    /** As it stands in a line of the log. */
    @Override
    public String toString() {
        String end = connection.map(SocketAddress::toString).orElse("unknown");
        String caller = end.startsWith("/") ? end.substring(1) : end;
        return forwardedFor
                .filter(text -> ADDRESSES.matcher(text).matches())
                .map(forwarded -> "from=\"" + forwarded + "\" via=" + caller)
                .orElse("from=\"" + caller + "\"");
    }

    /** The caller's address as the nodes see it. */
    public String addressText() {
        return address.address().getHostAddress();
    }
}
