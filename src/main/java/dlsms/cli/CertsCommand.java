package dlsms.cli;

import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code certs} command: creates the cluster's certificate authority and the keys of its nodes. */
@Command(
        name = "certs",
        description = "Creates a certificate authority for a cluster, and a folder of keys for each"
                + " node's --tls. Later runs renew the keys and keep the authority.")
final class CertsCommand implements Callable<Integer> {

    /** The host names that local programs use to reach a node. */
    private static final String LOCAL_HOSTS = "localhost,127.0.0.1,::1";

    @Option(
            names = "--peers",
            paramLabel = "ID@HOST:PORT,...",
            required = true,
            description = "the nodes, as in their --peers option")
    private String peers = "";

    @Option(
            names = "--names",
            paramLabel = "HOST,...",
            defaultValue = "",
            description = "additional host names and addresses under which clients reach the nodes,"
                    + " such as seats.example.org")
    private String extraHostNames = "";

    @Option(
            names = "--to",
            paramLabel = "DIR",
            defaultValue = "tls",
            description = "folder of the certificate authority; keep its ca.key, which renewals"
                    + " and new nodes need (${DEFAULT-VALUE})")
    private Path folder;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        Instant now = Instant.now();
        List<String> folders = new ArrayList<>();
        try {
            var authority = CertificateAuthority.openOrCreate(folder, now);
            authority.outdatedCopiesWarning(now).ifPresent(output::printNote);
            for (var node : ServerConfig.parsePeerHosts(peers).entrySet()) {
                var hosts = Stream.concat(
                                Stream.of(node.getValue()), Stream.of((extraHostNames + "," + LOCAL_HOSTS).split(",")))
                        .map(String::strip)
                        .filter(host -> !host.isEmpty())
                        .toList();
                folders.add(authority.issue(node.getKey(), hosts, now).toString());
            }
        } catch (IllegalArgumentException e) {
            throw new FatalCondition(ExitCode.USAGE, "--to: " + e.getMessage());
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "--to: can't write in " + folder + ": " + e.getMessage());
        }
        folders.forEach(output::printLine);
        output.end();
        return ExitCode.OK.number();
    }
}
