package dlsms.cli;

import dlsms.server.SignInSettings;
import dlsms.server.config.NodeOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** Finds the local node's settings for the {@code test} subcommands. */
final class NodeVariables {

    static final Path PACKAGE_CONFIG = Path.of("/etc/dlsms/dlsms.conf");

    @Option(
            names = "--variables",
            paramLabel = "FILE",
            description = "file with the node's environment variables (/etc/dlsms/dlsms.conf, if it exists and no"
                    + " option is given)")
    private Path variablesFile;

    /**
     * Returns the node's environment variables.
     *
     * @param options the node options given on the command line
     */
    Map<String, String> read(Map<NodeOption, String> options) {
        Map<String, String> environment = new HashMap<>();
        if (variablesFile != null || options.isEmpty() && Files.exists(PACKAGE_CONFIG)) {
            environment.putAll(SignInSettings.readVariables(variablesFile == null ? PACKAGE_CONFIG : variablesFile));
        }
        environment.putAll(System.getenv());
        return environment;
    }
}
