package dlsms.cli;

import com.google.gson.JsonObject;
import com.google.protobuf.util.Durations;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.SetTimeBackRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code clock} command: corrects the cluster's time. */
@Command(
        description = "Corrects the cluster's time. 'status' shows the clock offset of each server.",
        subcommands = ClockCommand.SetBack.class)
final class ClockCommand {

    /**
     * The {@code clock set-back} command. Use it after a faulty clock has moved the cluster's time into the future;
     * otherwise the cluster's time stays frozen until real time catches up.
     */
    @Command(
            name = "set-back",
            description = "Resets the state's time to the time of a majority of the clocks, after a"
                    + " wrong clock has moved it into the future. Seats that were released in the"
                    + " meantime stay released.")
    static final class SetBack implements Callable<Integer> {

        @Mixin
        private ClusterOptions cluster;

        @Mixin
        private Output output;

        @Override
        public Integer call() {
            try (LibraryClient client = cluster.open()) {
                var response = client.call(
                        OperatorServiceGrpc.getSetTimeBackMethod(), SetTimeBackRequest.getDefaultInstance());
                String time = TimeText.format(response.getTime());
                long aheadMillis = Durations.toMillis(response.getAhead());
                var json = new JsonObject();
                json.addProperty("time", time);
                json.addProperty("ahead_millis", aheadMillis);
                output.print(
                        () -> "the time is " + time + " UTC; it was " + aheadMillis / 1_000 + " s ahead", () -> json);
                return ExitCode.OK.number();
            }
        }
    }
}
