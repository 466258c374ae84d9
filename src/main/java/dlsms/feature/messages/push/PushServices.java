package dlsms.feature.messages.push;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The allowlist of push services. It is needed because a browser can name any address as its endpoint.
 *
 * @param names host names, in which a leading {@code *.} matches any subdomain, or origins such as {@code
 *     http://127.0.0.1:8090}
 */
public record PushServices(List<String> names) {

    /** The push services of Chrome and Edge, Firefox, Edge on Windows, and Safari. */
    public static final String DEFAULT = "fcm.googleapis.com,jmt17.google.com,updates.push.services.mozilla.com,"
            + "*.notify.windows.com,*.push.apple.com";

    public static final String NONE = "none";

    private static final String WILDCARD_PREFIX = "*.";
    private static final Pattern NAME =
            Pattern.compile("(\\*\\.)?[a-z0-9-]+(\\.[a-z0-9-]+)+|https?://[a-z0-9.-]+(:[0-9]{1,5})?");

    public PushServices {
        names = List.copyOf(names);
    }

    /** @throws IllegalArgumentException if a name is invalid */
    public static PushServices parse(String text) {
        if (text.equals(NONE)) {
            return new PushServices(List.of());
        }
        List<String> names = Arrays.stream(text.split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .toList();
        names.stream().filter(name -> !NAME.matcher(name).matches()).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("'" + name + "' is no host name, such as fcm.googleapis.com");
        });
        return new PushServices(names);
    }

    boolean allows(URI endpoint) {
        if (endpoint.getHost() == null || endpoint.getRawUserInfo() != null) {
            return false;
        }
        String host = endpoint.getHost().toLowerCase(Locale.ROOT);
        String origin = origin(endpoint);
        return names.stream()
                .anyMatch(name -> name.contains("://")
                        ? name.equals(origin)
                        : origin.equals("https://" + host) && matchesHost(name, host));
    }

    private static boolean matchesHost(String name, String host) {
        return name.startsWith(WILDCARD_PREFIX) ? host.endsWith(name.substring(1)) : name.equals(host);
    }

    /** Returns a URL's origin (scheme, host and non-default port), as browsers write it. */
    static String origin(URI address) {
        String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
        int port = address.getPort();
        boolean isDefaultPort = port < 0 || port == (scheme.equals("https") ? 443 : 80);
        return scheme + "://" + address.getHost().toLowerCase(Locale.ROOT) + (isDefaultPort ? "" : ":" + port);
    }
}
