package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.library.OperationResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code submit} command: tests the cluster by sending a string through the whole write path. */
@Command(description = "Replicates a text as a log entry and shows its position in the log.")
final class SubmitCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TEXT", arity = "1", description = "the text to replicate")
    private String text;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            OperationResponse answer = client.submit(text);
            var json = new JsonObject();
            json.addProperty("success", answer.getSuccess());
            json.addProperty("result", answer.getResult());
            json.addProperty("leader", answer.getLeaderId());
            output.print(
                    () -> answer.getResult() + (answer.getSuccess() ? ", leader " + answer.getLeaderId() : ""),
                    () -> json);
            return (answer.getSuccess() ? ExitCode.OK : ExitCode.CLUSTER_REFUSED).number();
        }
    }
}
