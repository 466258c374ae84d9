package dlsms.integration.projection;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.postgresql.PGProperty;

/**
 * What stands after the question mark of a URL. PostgreSQL's own tools and its driver have different names for the same
 * thing, and the driver drops a name that it doesn't know without a word: a connection that was to be encrypted in one
 * way would be made in another.
 */
final class PostgresParameters {

    private static final Map<String, String> NAMES = Map.of(
            "application_name", "ApplicationName",
            "fallback_application_name", "ApplicationName",
            "channel_binding", "channelBinding",
            "connect_timeout", "connectTimeout",
            "gssencmode", "gssEncMode",
            "krbsrvname", "kerberosServerName",
            "require_auth", "requireAuth",
            "sslnegotiation", "sslNegotiation");

    private PostgresParameters() {}

    /** {@code name=value} as the driver takes it; one that only it knows stays as it is. */
    static String ofDriver(String name, String value) {
        return switch (name) {
            case "keepalives" -> "tcpKeepAlive=" + !value.equals("0");
            case "load_balance_hosts" -> "loadBalanceHosts=" + value.equals("random");
            // Rows are written: no other server would do, whatever the URL says.
            case "target_session_attrs" -> "targetServerType=primary";
            default -> NAMES.getOrDefault(name, name) + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
        };
    }

    /** @throws IllegalArgumentException with the first name that the driver would drop */
    static void requireKnown(Collection<String> names) {
        names.stream()
                .filter(name -> PGProperty.forName(name) == null)
                .sorted()
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "PostgreSQL's driver has no parameter '" + name + "' and would ignore it");
                });
    }
}
