package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code transfer} command: transfers leadership to another node. */
@Command(description = "Transfers leadership and waits until the other node is the leader.")
final class TransferCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Option(
            names = "--to",
            paramLabel = "ID",
            defaultValue = "",
            description = "the new leader; by default the most up-to-date other node")
    private String newLeaderId;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            String leader = client.transfer(newLeaderId).getLeaderId();
            var json = new JsonObject();
            json.addProperty("leader", leader);
            output.print(() -> "leader " + leader, () -> json);
            return ExitCode.OK.number();
        }
    }
}
