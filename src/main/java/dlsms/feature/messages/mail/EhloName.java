package dlsms.feature.messages.mail;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the name with which a node greets the mail server. Servers refuse or throttle clients whose name is not fully
 * qualified (RFC 5321, 4.1.4), such as {@code localhost} or a container's id.
 *
 * @param configuredName the name that the operator has set
 * @param siteHost the host of the site's public URL
 */
public record EhloName(Optional<String> configuredName, Optional<String> siteHost) {

    private static final Pattern QUALIFIED_NAME = Pattern.compile("(?i)([a-z0-9-]{1,63}\\.){1,20}[a-z][a-z0-9-]{1,62}");
    private static final Pattern LOCAL_NAME = Pattern.compile("(?i)localhost\\d?\\..*|.*\\.local(host|domain\\d?)?");
    private static final Pattern ADDRESS_LITERAL =
            Pattern.compile("\\[(\\d{1,3}(\\.\\d{1,3}){3}|IPv6:[\\p{XDigit}:.]+)]");

    /**
     * The EHLO name of last resort, used if neither the machine's name, the site's host nor the domain of the sender
     * address is fully qualified. With such a sender address, only a mail server on the same machine would accept
     * emails anyway.
     */
    private static final String LOOPBACK = "[127.0.0.1]";

    /** @throws IllegalArgumentException if the configured name is invalid */
    public EhloName {
        if (configuredName.isPresent()
                && !isQualified(configuredName.get())
                && !ADDRESS_LITERAL.matcher(configuredName.get()).matches()) {
            throw new IllegalArgumentException(
                    "--mail-ehlo must be a public host name, such as seats.example.org, or an"
                            + " address such as [192.0.2.1], not '" + configuredName.get() + "'");
        }
    }

    /** Returns the name. This may wait for a DNS server. */
    String resolveForSender(String address) {
        return configuredName.orElseGet(() -> choose(machineName(), address));
    }

    String choose(String machineName, String sender) {
        return Stream.of(machineName, siteHost.orElse(""), sender.substring(sender.lastIndexOf('@') + 1))
                .filter(EhloName::isQualified)
                .findFirst()
                .orElse(LOOPBACK);
    }

    private static boolean isQualified(String name) {
        return QUALIFIED_NAME.matcher(name).matches()
                && !LOCAL_NAME.matcher(name).matches();
    }

    private static String machineName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "";
        }
    }
}
