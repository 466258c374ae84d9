package dlsms.integration.projection;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.postgresql.PGProperty;

/**
 * Translates and validates the query parameters of a PostgreSQL URL. libpq and the JDBC driver use different names, and
 * the driver silently ignores unknown ones, which could weaken a connection's encryption.
 */
final class PostgresParameters {

    private static final Map<String, String> JDBC_NAMES = Map.of(
            "application_name", "ApplicationName",
            "fallback_application_name", "ApplicationName",
            "channel_binding", "channelBinding",
            "connect_timeout", "connectTimeout",
            "gssencmode", "gssEncMode",
            "krbsrvname", "kerberosServerName",
            "require_auth", "requireAuth",
            "sslnegotiation", "sslNegotiation");

    private PostgresParameters() {}

    /** Returns {@code name=value} for the JDBC driver. Names that need no translation are passed through. */
    static String toJdbcParameter(String name, String value) {
        return switch (name) {
            case "keepalives" -> "tcpKeepAlive=" + !value.equals("0");
            case "load_balance_hosts" -> "loadBalanceHosts=" + value.equals("random");
            // The projector writes, so it needs the primary whatever the URL says.
            case "target_session_attrs" -> "targetServerType=primary";
            default -> JDBC_NAMES.getOrDefault(name, name) + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
        };
    }

    /** @throws IllegalArgumentException if the driver would ignore one of the parameters */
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
