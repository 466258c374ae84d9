package dlsms.net.gate;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/**
 * The unit to which the limits per address apply: an IPv4 address, or the /64 network of an IPv6 address, which is the
 * smallest network that a customer gets.
 *
 * @param bits the address, or the network half of it
 */
public record CallerAddress(boolean isIpv6, long bits) {

    /** For callers whose address is unknown, because they don't call over a network. */
    public static final CallerAddress UNKNOWN = new CallerAddress(false, 0);

    /** The JDK has already converted an IPv4 address in IPv6 notation to IPv4. */
    public static CallerAddress of(InetAddress address) {
        var bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet4Address
                ? new CallerAddress(false, Integer.toUnsignedLong(bytes.getInt()))
                : new CallerAddress(true, bytes.getLong());
    }

    /** The address; of an IPv6 network, its first one. */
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
