package dlsms.server;

import dlsms.feature.account.Access;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.SignInCheck;
import dlsms.integration.ldap.UniversityDirectory;
import dlsms.integration.ldap.WrongPasswordCounter;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.server.config.Environment;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.FatalCondition;
import dlsms.threads.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the sign-in methods, and checks their settings at startup or at an operator's request. */
public final class SignInSettings {

    private static final Logger LOG = LoggerFactory.getLogger(SignInSettings.class);

    /** A placeholder for the node id, which the configuration requires. */
    private static final String PLACEHOLDER_NODE_ID = "test";

    private SignInSettings() {}

    /**
     * The result of checking one sign-in service.
     *
     * @param problems errors that keep people from signing in
     */
    public record Report(String subject, List<String> problems, List<String> notes) {}

    /**
     * Runs all checks.
     *
     * @param environment the node's environment variables
     * @throws FatalCondition if an option is invalid, or no service is configured
     */
    public static List<Report> test(Map<NodeOption, String> options, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent(NodeOption.ID.environmentVariable(), PLACEHOLDER_NODE_ID);
        ServerConfig config = ServerConfig.read(options, all);
        config.externalServices().outgoingProxy().ifPresent(OutgoingProxy::install);
        List<SignInCheck> checks = config.access().signInChecks();
        if (checks.isEmpty()) {
            throw FatalCondition.usage("no service is configured: see --oidc, --cas, --sso-proxy and --ldap");
        }
        return checks.stream().map(SignInSettings::runCheck).toList();
    }

    private static Report runCheck(SignInCheck check) {
        SignInCheck.Findings findings = check.run();
        return new Report(check.description(), findings.problems(), findings.notes());
    }

    static Access.SignInConfig createSignInMethods(ServerConfig.Access config, WrongPasswordCounter wrongPasswords) {
        return new Access.SignInConfig(
                config.oidc().map(OidcAuthenticator::new),
                config.directory().map(settings -> new UniversityDirectory(settings, wrongPasswords)),
                config.cas(),
                config.proxy(),
                config.passwordScope(),
                config.strictness());
    }

    /** Logs a warning for each problem found in a sign-in service. The node starts even if nobody can sign in. */
    static void logProblems(ServerConfig config) {
        for (SignInCheck check : config.access().signInChecks()) {
            Threads.named("sign-in-check")
                    .start(() -> check.run()
                            .problems()
                            .forEach(problem -> LOG.warn(
                                    "event=sign-in-broken with=\"{}\" why=\"{}\"", check.description(), problem)));
        }
    }

    /**
     * Reads environment variables from a file such as the package's {@code /etc/dlsms/dlsms.conf}.
     *
     * @throws FatalCondition if the file can't be read
     */
    public static Map<String, String> readVariables(Path file) {
        Map<String, String> variables = new TreeMap<>();
        try {
            // Unlike Files.readAllLines, this accepts other encodings, such as a comment in Latin-1.
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            for (String line : text.lines().toList()) {
                String[] parts = line.strip().split("=", 2);
                if (parts.length == 2 && parts[0].startsWith(Environment.PREFIX)) {
                    variables.put(parts[0], parts[1].strip().replaceAll("^(['\"])(.*)\\1$", "$2"));
                }
            }
            return variables;
        } catch (IOException e) {
            throw FatalCondition.usage("can't read " + file);
        }
    }
}
