package dlsms.server.config;

import dlsms.engine.raft.NodeId;
import dlsms.feature.messages.push.PushServices;
import dlsms.feature.messages.webhook.WebhookSettings;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.Strictness;
import dlsms.integration.auth.StrongPasswords;
import dlsms.integration.cache.RedisAddress;
import dlsms.integration.projection.PostgresUrl;
import dlsms.net.gate.TrustedProxies;
import dlsms.net.proxy.DirectHosts;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.net.tls.FrontCertificate;
import dlsms.net.tls.ServerTrust;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Merges the configuration sources and validates every value. */
public final class ConfigReader {

    static final int MEMBERS_MAX = 9;
    static final int PASSWORD_BYTES_MIN = 8;
    static final int PASSWORD_BYTES_MAX = 72;
    private static final int MEBIBYTES_MAX = 1 << 20;
    private static final int LOG_ENTRIES_OPTION_MIN = 100;
    private static final int LOG_ENTRIES_OPTION_MAX = 100_000_000;
    private static final int STOP_DELAY_SECONDS_MAX = 60;
    private static final int STAY_SIGNED_IN_DAYS_MAX = 400;
    private static final int SMALL_FILE_BYTES_MAX = 65_536;
    private static final Pattern ORIGIN_PATTERN = Pattern.compile("https?://[^/ ]+");

    private final Map<NodeOption, String> values = new EnumMap<>(NodeOption.class);
    private final Map<String, String> environment;

    ConfigReader(Map<NodeOption, String> commandLine, Map<String, String> environment) {
        this.environment = environment;
        values.putAll(Environment.readOptions(environment));
        values.putAll(commandLine);
        value(NodeOption.CONFIG)
                .ifPresent(file -> ConfigFile.readOptions(parsePath(NodeOption.CONFIG, file))
                        .forEach(values::putIfAbsent));
    }

    ServerConfig read() {
        NodeId id = readNodeId();
        return new ServerConfig(
                id,
                parsePeers(id),
                parsePath(NodeOption.DATA, value(NodeOption.DATA).orElse("data/" + id)),
                readListenAddresses(),
                readPort(NodeOption.GRPC_PORT),
                readPort(NodeOption.HTTP_PORT),
                readTlsSettings(),
                Duration.ofSeconds(number(NodeOption.STOP_DELAY, 0, STOP_DELAY_SECONDS_MAX)),
                readLimits(),
                isEnabled(NodeOption.SAMPLE_DATA),
                readAccessSettings(),
                new ServerConfig.ExternalServices(
                        readPostgresUrl(),
                        readRedisAddress(),
                        SignInOptions.readSiteUrl(this),
                        new MailOptions(this).read(),
                        parse(NodeOption.PUSH_SERVICES, PushServices::parse).orElseThrow(),
                        readWebhookSettings(),
                        value(NodeOption.BACKUPS).map(text -> parsePath(NodeOption.BACKUPS, text)),
                        readFrontCertificatePath(),
                        readOutgoingProxy()));
    }

    private Optional<OutgoingProxy> readOutgoingProxy() {
        if (value(NodeOption.NO_PROXY).isPresent()
                && value(NodeOption.OUTGOING_PROXY).isEmpty()) {
            throw FatalCondition.usage(NodeOption.NO_PROXY.flag() + " needs " + NodeOption.OUTGOING_PROXY.flag());
        }
        Optional<String> password = readPassword(NodeOption.OUTGOING_PROXY_PASSWORD_FILE, NodeOption.OUTGOING_PROXY);
        DirectHosts directHosts = parse(NodeOption.NO_PROXY, DirectHosts::parse).orElseThrow();
        return parse(NodeOption.OUTGOING_PROXY, url -> OutgoingProxy.parse(url, password, directHosts));
    }

    private Optional<Path> readFrontCertificatePath() {
        return value(NodeOption.FRONT_CERTIFICATE)
                .map(text -> parsePath(NodeOption.FRONT_CERTIFICATE, text))
                .or(() -> readTlsSettings().map(keys -> keys.folder().resolve(FrontCertificate.DEFAULT_FILE_NAME)));
    }

    private Optional<WebhookSettings> readWebhookSettings() {
        Optional<SSLContext> authority =
                parse(NodeOption.WEBHOOK_CA, file -> ServerTrust.fromFile(parsePath(NodeOption.WEBHOOK_CA, file)));
        return value(NodeOption.WEBHOOK_HOSTS)
                .map(hosts -> new WebhookSettings(
                        Set.copyOf(List.of(hosts.toLowerCase(Locale.ROOT).split(" *, *"))), authority));
    }

    /** Reads the listen addresses. With TLS, other machines can reach plain HTTP only if {@code --http-bind} is set. */
    private ListenAddresses readListenAddresses() {
        Optional<String> http = value(NodeOption.HTTP_BIND)
                .or(() -> value(NodeOption.TLS).map(tlsFolder -> NodeOption.BIND.defaultValue()));
        return new ListenAddresses(value(NodeOption.BIND), value(NodeOption.PEER_BIND), http);
    }

    private Optional<ServerConfig.Tls> readTlsSettings() {
        Optional<String> folder = value(NodeOption.TLS);
        for (NodeOption option : List.of(NodeOption.HTTPS_PORT, NodeOption.ALLOW_PLAIN_TEXT)) {
            if (value(option).isPresent() && folder.isEmpty()) {
                throw FatalCondition.usage(option.flag() + " needs " + NodeOption.TLS.flag());
            }
        }
        return folder.map(text -> new ServerConfig.Tls(
                parsePath(NodeOption.TLS, text),
                readPort(NodeOption.HTTPS_PORT),
                isEnabled(NodeOption.ALLOW_PLAIN_TEXT)));
    }

    private ServerConfig.Access readAccessSettings() {
        return new ServerConfig.Access(
                isEnabled(NodeOption.ALLOW_UNAUTHENTICATED),
                readTokenSecrets(),
                readFirstStaff(),
                readTrustedProxies(),
                readCorsOrigins(),
                readOidcConfig(),
                new DirectoryOptions(this).read(),
                new SignInOptions(this).readCasServer(),
                new SignInOptions(this).readSignInProxy(),
                readPasswordScope(),
                readStrictness(),
                Duration.ofDays(number(NodeOption.STAY_SIGNED_IN_DAYS, 0, STAY_SIGNED_IN_DAYS_MAX)));
    }

    private Optional<OidcClientConfig> readOidcConfig() {
        Optional<String> secret = readPassword(NodeOption.OIDC_SECRET_FILE, NodeOption.OIDC);
        var issuer = parse(NodeOption.OIDC, URI::create);
        var claims = parse(NodeOption.OIDC_CLAIMS, ClaimMapping::parse);
        var scopes = parse(NodeOption.OIDC_SCOPES, OidcClientConfig::parseScopes);
        var authority = parse(NodeOption.OIDC_CA, file -> ServerTrust.fromFile(parsePath(NodeOption.OIDC_CA, file)));
        return issuer.map(url -> new OidcClientConfig(
                url,
                value(NodeOption.OIDC_CLIENT).orElse(NodeOption.OIDC_CLIENT.defaultValue()),
                secret,
                scopes.orElseThrow(),
                claims.orElseThrow(),
                authority.map(SSLContext::getSocketFactory)));
    }

    /** Parses an option's value, falling back to its default. Returns empty if neither exists. */
    <T> Optional<T> parse(NodeOption option, Function<String, T> parser) {
        try {
            return value(option)
                    .or(() -> Optional.of(option.defaultValue()).filter(text -> !text.isEmpty()))
                    .map(parser);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(option.flag() + ": " + e.getMessage());
        }
    }

    private Strictness readStrictness() {
        if (!isEnabled(NodeOption.STRICT)) {
            return isEnabled(NodeOption.SAMPLE_DATA) ? Strictness.TRIAL : Strictness.DEFAULT;
        }
        if (isEnabled(NodeOption.ALLOW_UNAUTHENTICATED) || readPasswordScope() == PasswordSignInScope.EVERYBODY) {
            throw FatalCondition.usage("--strict excludes --allow-unauthenticated and --passwords everybody");
        }
        return Strictness.STRICT;
    }

    private boolean allowsRegistrationByDefault() {
        return (isEnabled(NodeOption.SAMPLE_DATA) || isEnabled(NodeOption.ALLOW_UNAUTHENTICATED))
                && !isEnabled(NodeOption.STRICT)
                && Stream.of(NodeOption.OIDC, NodeOption.LDAP, NodeOption.CAS, NodeOption.SSO_PROXY)
                        .allMatch(service -> value(service).isEmpty());
    }

    private PasswordSignInScope readPasswordScope() {
        String scopeName = value(NodeOption.PASSWORDS).orElse(allowsRegistrationByDefault() ? "everybody" : "known");
        return Stream.of(PasswordSignInScope.values())
                .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(scopeName))
                .findFirst()
                .orElseThrow(() -> FatalCondition.usage(NodeOption.PASSWORDS.flag()
                        + " must be everybody, known, staff or nobody, not '" + scopeName + "'"));
    }

    private TrustedProxies readTrustedProxies() {
        var option = NodeOption.TRUSTED_PROXIES;
        try {
            return TrustedProxies.parse(value(option).orElse(option.defaultValue()));
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(option.flag() + ": " + e.getMessage());
        }
    }

    private List<String> readCorsOrigins() {
        List<String> origins = value(NodeOption.CORS_ORIGINS)
                .map(text -> Stream.of(text.split(",")).map(String::strip).toList())
                .orElse(List.of());
        origins.stream()
                .filter(origin -> !ORIGIN_PATTERN.matcher(origin).matches())
                .findFirst()
                .ifPresent(origin -> {
                    throw FatalCondition.usage(NodeOption.CORS_ORIGINS.flag() + ": '" + origin
                            + "' is no origin, such as https://app.example.org");
                });
        return origins;
    }

    private Optional<PostgresUrl> readPostgresUrl() {
        Optional<String> password = readPassword(NodeOption.POSTGRES_PASSWORD_FILE, NodeOption.POSTGRES);
        try {
            Optional<PostgresUrl> parsedUrl = value(NodeOption.POSTGRES).map(PostgresUrl::parse);
            return password.isPresent()
                    ? parsedUrl.map(postgresUrl -> postgresUrl.withPassword(password.get()))
                    : parsedUrl;
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(NodeOption.POSTGRES.flag() + ": " + e.getMessage());
        }
    }

    private Optional<RedisAddress> readRedisAddress() {
        Optional<String> password = readPassword(NodeOption.REDIS_PASSWORD_FILE, NodeOption.REDIS);
        try {
            Optional<RedisAddress> address = value(NodeOption.REDIS).map(text -> RedisAddress.of(text, password));
            Optional<Path> authority =
                    value(NodeOption.REDIS_CA).map(file -> requireReadablePath(NodeOption.REDIS_CA, file));
            return address.map(each -> authority.map(each::withCaFile).orElse(each));
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(NodeOption.REDIS.flag() + ": " + e.getMessage());
        }
    }

    Optional<String> readPassword(NodeOption file, NodeOption url) {
        Optional<String> password = value(file).map(path -> readFirstLine(file, path));
        if (password.isPresent() && value(url).isEmpty()) {
            throw FatalCondition.usage(file.flag() + " needs " + url.flag());
        }
        if (password.filter(String::isEmpty).isPresent()) {
            throw FatalCondition.usage(file.flag() + ": the file is empty");
        }
        return password;
    }

    private ServerConfig.Limits readLimits() {
        return new ServerConfig.Limits(
                readSizeInBytes(NodeOption.DISK_RESERVE, 0),
                number(NodeOption.LOG_ENTRIES_MAX, LOG_ENTRIES_OPTION_MIN, LOG_ENTRIES_OPTION_MAX),
                readSizeInBytes(NodeOption.LOG_BYTES_MAX, 1),
                readSizeInBytes(NodeOption.SNAPSHOT_RATE, 1));
    }

    private NodeId readNodeId() {
        String text = value(NodeOption.ID)
                .orElseThrow(() -> FatalCondition.usage(NodeOption.ID.flag() + " is missing: this node's name"));
        return parseNodeId(NodeOption.ID.flag(), text);
    }

    private SortedMap<NodeId, HostPort> parsePeers(NodeId self) {
        SortedMap<NodeId, HostPort> peers =
                value(NodeOption.PEERS).map(ConfigReader::parsePeers).orElseGet(Collections::emptySortedMap);
        if (!peers.isEmpty() && !peers.containsKey(self)) {
            throw FatalCondition.usage("--peers must name this node too, and has no '" + self + "'");
        }
        return peers;
    }

    public static SortedMap<NodeId, HostPort> parsePeers(String list) {
        SortedMap<NodeId, HostPort> peers = new TreeMap<>();
        Set<String> addresses = new HashSet<>();
        for (String member : list.split(",", -1)) {
            addPeer(member.strip(), peers, addresses);
        }
        if (peers.size() > MEMBERS_MAX) {
            throw FatalCondition.usage("--peers names " + peers.size() + " members, at most " + MEMBERS_MAX);
        }
        return Collections.unmodifiableSortedMap(peers);
    }

    private static void addPeer(String member, SortedMap<NodeId, HostPort> peers, Set<String> addresses) {
        int atSignIndex = member.indexOf('@');
        if (atSignIndex < 0) {
            throw FatalCondition.usage("--peers must be ID@HOST:PORT,ID@HOST:PORT,..., not '" + member + "'");
        }
        NodeId id = parseNodeId("--peers", member.substring(0, atSignIndex));
        HostPort address = HostPort.parse("the address of " + id + " in --peers", member.substring(atSignIndex + 1));
        if (peers.put(id, address) != null) {
            throw FatalCondition.usage("--peers names '" + id + "' twice");
        }
        if (!addresses.add(address.toString())) {
            throw FatalCondition.usage("--peers names " + address + " twice");
        }
    }

    TokenSecrets readTokenSecrets() {
        Optional<TokenSecrets> fromFile = value(NodeOption.JWT_SECRET_FILE)
                .map(file -> TokenSecrets.parse(readLines(NodeOption.JWT_SECRET_FILE, file)));
        return fromFile.or(() -> Optional.ofNullable(environment.get(Environment.JWT_SECRET))
                        .filter(value -> !value.isEmpty())
                        .map(TokenSecrets::of))
                .orElse(TokenSecrets.DEFAULT);
    }

    private Optional<ServerConfig.FirstStaff> readFirstStaff() {
        Optional<String> id = value(NodeOption.FIRST_STAFF);
        Optional<String> file = value(NodeOption.FIRST_STAFF_PASSWORD_FILE);
        if (id.isPresent() != file.isPresent()) {
            throw FatalCondition.usage("--first-staff and --first-staff-password-file belong together");
        }
        return id.map(studentId -> new ServerConfig.FirstStaff(studentId, readPassword(studentId, file.orElseThrow())));
    }

    private String readPassword(String studentId, String file) {
        String password = readFirstLine(NodeOption.FIRST_STAFF_PASSWORD_FILE, file);
        int byteCount = password.getBytes(StandardCharsets.UTF_8).length;
        if (byteCount < PASSWORD_BYTES_MIN || byteCount > PASSWORD_BYTES_MAX) {
            throw FatalCondition.usage("the first staff's password must have " + PASSWORD_BYTES_MIN + " to "
                    + PASSWORD_BYTES_MAX + " bytes");
        }
        if (isEnabled(NodeOption.STRICT) && !StrongPasswords.isStrong(password, studentId)) {
            throw FatalCondition.usage(
                    "with --strict, the first staff's password must have " + StrongPasswords.CHARS_MIN
                            + " characters or more, and must not be easy to guess. If the account exists already,"
                            + " remove --first-staff and --first-staff-password-file");
        }
        return password;
    }

    boolean isEnabled(NodeOption option) {
        String text = value(option).orElse(option.defaultValue());
        if (!text.equals("true") && !text.equals("false")) {
            throw FatalCondition.usage(option.flag() + " must be true or false, not '" + text + "'");
        }
        return text.equals("true");
    }

    private int readPort(NodeOption option) {
        return HostPort.parsePort(option.flag(), value(option).orElse(option.defaultValue()), 0);
    }

    /** Parses an option that is given in MiB, and returns it in bytes. */
    private long readSizeInBytes(NodeOption option, int min) {
        return (long) number(option, min, MEBIBYTES_MAX) << 20;
    }

    int number(NodeOption option, int min, int max) {
        String text = value(option).orElse(option.defaultValue());
        if (text.matches("[0-9]{1,9}")) {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        }
        throw FatalCondition.usage(option.flag() + " must be " + min + " to " + max + ", not '" + text + "'");
    }

    Optional<String> value(NodeOption option) {
        Optional<String> value = Optional.ofNullable(values.get(option));
        if (value.isPresent() && value.get().isBlank()) {
            throw FatalCondition.usage(option.flag() + " is empty");
        }
        return value;
    }

    private static NodeId parseNodeId(String optionName, String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(optionName + ": " + e.getMessage());
        }
    }

    static Path parsePath(NodeOption option, String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw FatalCondition.usage(option.flag() + " is no path: " + e.getMessage());
        }
    }

    static Path requireReadablePath(NodeOption option, String file) {
        readLines(option, file);
        return parsePath(option, file);
    }

    private static String readFirstLine(NodeOption option, String file) {
        return readLines(option, file).stream().findFirst().orElse("").strip();
    }

    static List<String> readLines(NodeOption option, String file) {
        try {
            Path path = parsePath(option, file);
            if (Files.size(path) > SMALL_FILE_BYTES_MAX) {
                throw FatalCondition.usage(
                        option.flag() + ": " + file + " is larger than " + SMALL_FILE_BYTES_MAX + " bytes");
            }
            return Files.readString(path).lines().toList();
        } catch (IOException e) {
            throw FatalCondition.usage(option.flag() + ": can't read " + file);
        }
    }
}
