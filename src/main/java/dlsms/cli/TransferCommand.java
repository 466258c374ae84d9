package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code transfer} command: transfers leadership to another node. */
@Command(description = "Hands leadership over and waits until the other node leads.")
final class TransferCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Option(
            names = "--to",
            paramLabel = "ID",
            defaultValue = "",
            description = "the node that is to lead; without it, the most up-to-date other one")
    private String to;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            String leader = client.transfer(to).getLeaderId();
            var json = new JsonObject();
            json.addProperty("leader", leader);
            output.print(() -> "leader " + leader, () -> json);
            return ExitCode.OK.number();
        }
    }
}
