package dlsms.feature.messages.mail;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.net.IDN;
import java.nio.charset.StandardCharsets;

/**
 * Converts email addresses to ASCII. An unconverted address would be sent with only the low byte of each character, so
 * the email would go to a different address.
 */
final class AsciiAddress {

    private AsciiAddress() {}

    static InternetAddress of(String address) throws AddressException {
        int domainStart = address.lastIndexOf('@') + 1;
        String ascii = address.substring(0, domainStart) + toPunycode(address.substring(domainStart));
        if (!isAscii(ascii)) {
            throw new AddressException("it has letters that can't be written in ASCII");
        }
        return new InternetAddress(ascii, true);
    }

    /**
     * Returns the domain's ASCII form. Returns the domain unchanged if the JDK's conversion would produce a different
     * name, for example by replacing ß with ss.
     */
    private static String toPunycode(String domain) {
        try {
            String ascii = IDN.toASCII(domain);
            return IDN.toUnicode(ascii).equalsIgnoreCase(domain) ? ascii : domain;
        } catch (IllegalArgumentException e) {
            return domain;
        }
    }

    private static boolean isAscii(String text) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(text);
    }
}
