package dlsms.net.gate;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;

/** A range of IP addresses. */
public final class Network {

    private final byte[] address;
    private final int prefixBits;

    private Network(byte[] address, int prefixBits) {
        this.address = address;
        this.prefixBits = prefixBits;
    }

    /**
     * Parses an address, or a network such as 192.0.2.0/24.
     *
     * @throws IllegalArgumentException if the string is invalid; the message says why
     */
    public static Network parse(String text) {
        int slash = text.indexOf('/');
        byte[] address = parseLiteral(slash < 0 ? text : text.substring(0, slash))
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is no address"))
                .getAddress();
        int bits = 8 * address.length;
        String prefix = slash < 0 ? Integer.toString(bits) : text.substring(slash + 1);
        if (!prefix.matches("[0-9]{1,3}") || Integer.parseInt(prefix) > bits) {
            throw new IllegalArgumentException("'" + text + "' must end in /0 to /" + bits);
        }
        return new Network(address, Integer.parseInt(prefix));
    }

    /** Parses an IP address. Returns empty for any other text, such as a host name. */
    public static Optional<InetAddress> parseLiteral(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the prefix length: the number of leading bits that the network's addresses share. */
    public int prefixBits() {
        return prefixBits;
    }

    public boolean contains(InetAddress candidate) {
        byte[] other = candidate.getAddress();
        int wholeBytes = prefixBits / 8;
        int shift = 8 - prefixBits % 8;
        return other.length == address.length
                && Arrays.equals(address, 0, wholeBytes, other, 0, wholeBytes)
                && (shift == 8 || (address[wholeBytes] & 0xff) >> shift == (other[wholeBytes] & 0xff) >> shift);
    }
}
