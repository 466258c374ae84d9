package dlsms.integration.projection;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/**
 * The connection settings for PostgreSQL. {@link #toString} never includes a password.
 *
 * @param jdbcUrl a URL that begins with {@code jdbc:postgresql:}
 * @param user if empty, the user in the URL or else the process's user
 * @param password if empty, the password in the URL, if any
 */
public record PostgresUrl(String jdbcUrl, Optional<String> user, Optional<String> password) {

    private static final String JDBC_PREFIX = "jdbc:postgresql:";
    private static final Pattern LIBPQ_URI =
            Pattern.compile("postgres(?:ql)?://(?:([^@/?]*)@)?([^/?@]*)(?:/([^?]*))?(?:\\?(.*))?", Pattern.DOTALL);

    /**
     * Parses {@code jdbc:postgresql://…}, or the libpq form {@code
     * postgresql://user:password@host:port,host2:port2/database?…}.
     *
     * @throws IllegalArgumentException if the URL is invalid. The message omits the URL, which may contain a password
     */
    public static PostgresUrl parse(String text) {
        PostgresUrl url =
                text.startsWith(JDBC_PREFIX) ? new PostgresUrl(text, Optional.empty(), Optional.empty()) : ofUri(text);
        Properties properties = Driver.parseURL(url.jdbcUrl, new Properties());
        if (properties == null) {
            throw new IllegalArgumentException("hosts, ports, database or parameters can't be read");
        }
        if (properties.getProperty("PGDBNAME", "").isEmpty()) {
            throw new IllegalArgumentException("it names no database");
        }
        PostgresParameters.requireKnown(properties.stringPropertyNames());
        return url;
    }

    private static PostgresUrl ofUri(String text) {
        Matcher matcher = LIBPQ_URI.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("postgresql://user:password@host:port/database or " + JDBC_PREFIX
                    + "//host:port/database expected");
        }
        String[] credentials = groupOrEmpty(matcher, 1).split(":", 2);
        String hosts = groupOrEmpty(matcher, 2).isEmpty() ? "localhost" : groupOrEmpty(matcher, 2);
        String database = URLEncoder.encode(urlDecode(groupOrEmpty(matcher, 3)), StandardCharsets.UTF_8);
        return new PostgresUrl(
                JDBC_PREFIX + "//" + hosts + "/" + database + translateParameters(groupOrEmpty(matcher, 4)),
                Optional.of(urlDecode(credentials[0])).filter(user -> !user.isEmpty()),
                Optional.of(credentials.length > 1 ? urlDecode(credentials[1]) : "")
                        .filter(password -> !password.isEmpty()));
    }

    private static String groupOrEmpty(Matcher matcher, int number) {
        return Optional.ofNullable(matcher.group(number)).orElse("");
    }

    private static String translateParameters(String query) {
        List<String> parameters = new ArrayList<>();
        for (String parameter : query.split("&")) {
            String[] parts = parameter.split("=", 2);
            if (parts.length == 2) {
                parameters.add(PostgresParameters.toJdbcParameter(parts[0], urlDecode(parts[1])));
            } else if (!parameter.isEmpty()) {
                throw new IllegalArgumentException("a parameter after the question mark has no value");
            }
        }
        return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
    }

    private static String urlDecode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a % stands before no two hexadecimal digits");
        }
    }

    public PostgresUrl withPassword(String newPassword) {
        return new PostgresUrl(jdbcUrl, user, Optional.of(newPassword));
    }

    /** Returns whether the URL lists several hosts, in which case the driver must find the primary. */
    boolean hasMultipleHosts() {
        return Driver.parseURL(jdbcUrl, new Properties())
                .getProperty("PGHOST", "")
                .contains(",");
    }

    /** Returns the URL without its parameters, which may contain a password. */
    @Override
    public String toString() {
        int queryStart = jdbcUrl.indexOf('?');
        return queryStart < 0 ? jdbcUrl : jdbcUrl.substring(0, queryStart);
    }
}
