package dlsms.net.gate;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/**
 * The unit to which per-address limits apply: an IPv4 address, or the /64 network of an IPv6 address, which is the
 * smallest network that an ISP assigns to a customer.
 *
 * @param bits the IPv4 address, or the upper 64 bits of the IPv6 address
 */
public record CallerAddress(boolean isIpv6, long bits) {

    /** The address used for callers that don't connect over a network. */
    public static final CallerAddress UNKNOWN = new CallerAddress(false, 0);

    /**
     * Returns the caller address for an IP address. The JDK has already converted IPv4-mapped IPv6 addresses to IPv4.
     */
    public static CallerAddress of(InetAddress address) {
        var bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet4Address
                ? new CallerAddress(false, Integer.toUnsignedLong(bytes.getInt()))
                : new CallerAddress(true, bytes.getLong());
    }

    /** Returns the IPv4 address, or the first address of the IPv6 network. */
    public InetAddress address() {
        ByteBuffer bytes = isIpv6
                ? ByteBuffer.allocate(2 * Long.BYTES).putLong(bits)
                : ByteBuffer.allocate(Integer.BYTES).putInt((int) bits);
        try {
            return InetAddress.getByAddress(bytes.array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("addresses have 4 or 16 bytes", e);
        }
    }
}
